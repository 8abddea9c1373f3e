package io.swarmdns.admin.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.raft.log.LogMember;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how a cluster member enrols or replaces nodes that have authenticated with the bootstrap
/// secret.
class BootstrapEnrolmentTest {
  private static final String KEY = "ab".repeat(16);

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    node.enrol("n2", Role.PRIMARY, true);
    node.enrol("n3", Role.PRIMARY, true);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private EnrolmentHandler.Verdict admit(String name) {
    var plan = new BootstrapPlan(List.of(), List.of(), directory, true, Optional.empty());
    return new BootstrapEnrolment(node.context, plan, node.service.enrolment())
        .admit(name, Role.WITNESS, KEY);
  }

  private void assertDeferred(String reason, EnrolmentHandler.Verdict verdict) {
    assertTrue(
        assertInstanceOf(EnrolmentHandler.Deferred.class, verdict).reason().contains(reason),
        verdict::toString);
  }

  private static LogMember member(String name, LogMember.Vote vote) {
    return new LogMember(name + ".1", "127.0.0.1", 3, vote);
  }

  private static LogMember voter(String name) {
    return member(name, LogMember.Vote.VOTER);
  }

  @Test
  void aMemberIsReplacedOnlyIfItIsDeadAndTheOthersAreAMajority() {
    node.log.members(voter("n1"), voter("n2"), voter("n3"));
    var old = HexFormat.of().formatHex(node.enrolled("n2").getEnrolment().toByteArray());
    assertDeferred("alive", admit("n2"));
    node.setGossipState("n2", Role.PRIMARY, false);
    node.setGossipState("n3", Role.PRIMARY, false);
    assertDeferred("its vote is needed", admit("n2"));
    assertFalse(node.state.settings().isRevoked(old));

    node.setGossipState("n3", Role.PRIMARY, true);
    var granted = assertInstanceOf(EnrolmentHandler.Granted.class, admit("n2"));
    assertEquals(1, granted.predecessors());
    assertTrue(node.state.settings().isRevoked(old));
    assertEquals(Role.WITNESS, node.enrolled("n2").getRole());
    assertEquals(granted, admit("n2"), "a retry after a lost reply");
  }

  @Test
  void aNewClusterOnlyEnrolsNodesUntilItsFoundersVote() throws Exception {
    var awaiting =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SWARM, Settings.SINGLETON))
            .setSwarm(SwarmPolicy.newBuilder().setAwaitedFounders(3));
    node.context
        .settings()
        .change("test", _ -> Optional.of(SettingsChange.newBuilder().addSet(awaiting)));
    node.log.members(voter("n1"), voter("n2"), member("n3", LogMember.Vote.LISTENER));

    var refused = node.admin().edit(creation()).next().getRefused();
    assertTrue(
        refused.toString().contains("until 3 founding nodes have joined"), refused::toString);
    assertInstanceOf(
        SettingsWriter.Outcome.Failed.class,
        node.context
            .settings()
            .tryChange("test", _ -> Optional.of(SettingsChange.newBuilder().addSet(awaiting))));
    assertInstanceOf(EnrolmentHandler.Granted.class, admit("n4"));

    node.log.members(voter("n1"), voter("n2"), voter("n3"));
    assertTrue(node.admin().edit(creation()).next().hasCommitted());
  }

  private EditRequest creation() {
    var text =
        ZoneText.newBuilder()
            .setText(
                "@ 300 SOA ns.example.net. hostmaster 1 7200 3600 1209600 300\n@ 300 NS ns.example.net.\n");
    var zone = ZoneEdit.newBuilder().setOrigin("example.org").setCreate(text);
    return EditRequest.newBuilder()
        .setChangeset(Changeset.newBuilder().setRequestId(node.requestId()).addZones(zone))
        .build();
  }

  @Test
  void underAnOrchestratorOnlyFoundersAreEnrolledWithAVote() throws Exception {
    var peers = List.of(BootstrapPeer.parse("founder", 1), BootstrapPeer.parse("extra", 1));
    var plan =
        new BootstrapPlan(peers, peers.subList(0, 1), directory, true, Optional.of(directory));
    var enrolment = new BootstrapEnrolment(node.context, plan, node.service.enrolment());

    assertInstanceOf(EnrolmentHandler.Granted.class, enrolment.admit("founder", Role.PRIMARY, KEY));
    assertInstanceOf(
        EnrolmentHandler.Granted.class, enrolment.admit("extra", Role.PRIMARY, "cd".repeat(16)));
    assertFalse(node.enrolled("founder").getNonVoting());
    assertTrue(node.enrolled("extra").getNonVoting());
  }
}

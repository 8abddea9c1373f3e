package io.swarmdns.admin;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.node.ClusterMonitor;
import io.swarmdns.cluster.status.GossipedWarnings;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.DoctorCheck;
import io.swarmdns.proto.DoctorRequest;
import io.swarmdns.proto.DrillRequest;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeTrouble;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Sockets;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.VaultInfo;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.WriteDelay;
import io.swarmdns.testkit.junit.RaisedProblems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Raises the problems that a node derives from the settings, its log and gossip.
class ProblemsTest {
  private TestNode node;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    node = new TestNode(directory);
    node.enrol("n2", Role.PRIMARY, true);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private List<ClusterProblem> problems() {
    return node.admin().getStatus(StatusRequest.getDefaultInstance()).getProblemsList();
  }

  private void set(Kind kind, String name, Consumer<Setting.Builder> content) throws Exception {
    var setting = Setting.newBuilder().setKey(Settings.key(kind, name));
    content.accept(setting);
    node.set(setting.build());
  }

  private void gossip(String name, UnaryOperator<NodeMetadata.Builder> change) {
    node.updateMetadata(name, change);
  }

  private void voters(String... names) {
    node.log.members(
        Stream.of(names)
            .map(name -> new LogMember(name + ".1", "127.0.0.1", 3, LogMember.Vote.VOTER))
            .toArray(LogMember[]::new));
  }

  @Test
  void aReleasedNodesFullDiskFailsTheDoctorAndKeepsItsCode() {
    gossip(
        "n2",
        metadata ->
            metadata.addTroubles(
                NodeTrouble.newBuilder()
                    .setCode("full")
                    .setText("the disk is full")
                    .setSinceMillis(7)));
    var first = problems().getFirst();
    assertRaised("disk-full", first);
    assertEquals("node n2", first.getSubject());
    assertEquals(7, first.getSinceMillis());
    assertTrue(
        node.admin().getStatus(StatusRequest.getDefaultInstance()).getWarningDetailsList().stream()
            .anyMatch(warning -> warning.getCode().equals("full")));
    var check = node.admin().doctor(DoctorRequest.getDefaultInstance()).getChecks(0);
    assertEquals(DoctorCheck.State.FAILED, check.getState());
    assertTrue(check.getFindings(0).getText().startsWith("at n2: the disk is full"));
  }

  @Test
  void aDerivedProblemKeepsItsStartTimeUntilItEnds() {
    node.setGossipState("n2", Role.PRIMARY, false);
    var first = problems().getFirst();
    assertRaised("node-unreachable", first);
    node.clockAheadMillis.set(60_000);
    assertEquals(first, problems().getFirst());
    node.setGossipState("n2", Role.PRIMARY, true);
    assertFalse(problems().contains(first));
    node.setGossipState("n2", Role.PRIMARY, false);
    assertTrue(problems().getFirst().getSinceMillis() >= first.getSinceMillis() + 60_000);
  }

  @Test
  void warningsThatDoNotFitIntoGossipAreNotLostSilently() {
    var many =
        Collections.nCopies(100, new Problem(ProblemKind.TASK_FAILING, "a failure").since(1));
    gossip("n2", metadata -> GossipedWarnings.replace(metadata.build(), many).toBuilder());
    assertRaised("more-problems", problems());
  }

  @Test
  void weakSetsOfVotersAreReported() throws Exception {
    voters("n1", "n2");
    assertRaised("few-voters", problems());
    assertRaised("even-voters", problems());
    assertRaised("one-region", problems());
    for (var name : List.of("n3", "n4", "n5")) {
      node.enrol(name, Role.PRIMARY, true);
    }
    voters("n1", "n2", "n3", "n4", "n5");
    gossip("n5", metadata -> metadata.setRegion("us"));
    assertRaised("region-majority", problems());
    set(Kind.SWARM, Settings.SINGLETON, setting -> setting.getSwarmBuilder().setWantedVoters(5));
    set(Kind.PLACED_GROUP, "1", setting -> setting.getPlacedGroupBuilder().addNodes("n2"));
    assertRaised("small-groups", problems());
    assertRaised("placement-group", problems());
    set(
        Kind.NODE,
        "n5",
        setting -> setting.setNode(node.enrolled("n5").toBuilder().setNonVoting(true)));
    assertRaised("vote-handover", problems());
  }

  @Test
  void differencesBetweenNodesAreReported() {
    gossip("n1", metadata -> metadata.setGeoDatabase("June").addDeviceGroups(0));
    gossip(
        "n2",
        metadata ->
            metadata.setGeoDatabase("May").setNoBackupRoom(true).setPhase(Phase.INITIALIZE));
    assertRaised("geo-databases", problems());
    assertRaised("hsm", problems());
    assertRaised("backup-space", problems());
    assertRaised("catching-up", problems());
    var report = AppliedReport.newBuilder().setIndex(1_000);
    node.board.recordLocal(report.setNode("n1").setDigest(ByteString.copyFromUtf8("a")).build());
    node.board.recordPeer(report.setNode("n2").setDigest(ByteString.copyFromUtf8("b")).build());
    assertRaised("diverged", problems());
    node.clocks = new ClockSkew(Map.of("n1", Duration.ZERO, "n2", Duration.ofDays(1)));
    assertRaised("clock-skew", problems());
  }

  @Test
  void aNodeThatCannotFollowTheLogIsReported() {
    node.log.leader(false);
    assertRaised("no-leader", problems());
    node.store.silentFor(600);
    assertRaised("not-in-sync", problems());
    node.state.apply(1, 1_000, LogEntry.newBuilder().setFormat(FeatureLevel.CURRENT + 1).build());
    assertRaised("upgrade-needed", problems());
    node.log.health(new LogHealth.Removed());
    assertRaised("removed", problems());
  }

  private void setLevel(int level) throws Exception {
    set(Kind.FEATURE_LEVEL, Settings.SINGLETON, setting -> setting.setFeatureLevel(level));
  }

  @Test
  void theNodesThatDelayAnUpgradeAreNamed() throws Exception {
    setLevel(FeatureLevel.FLOOR);
    node.updateMetadata("n2", it -> it.setFeatureLevel(FeatureLevel.FLOOR));
    node.enrol("n3", Role.PRIMARY, false);
    assertRaised("upgrade-pending", problems());
    assertTrue(problems().toString().contains("the current version: n2, n3"));

    setLevel(FeatureLevel.FLOOR - 1);
    node.updateMetadata("n2", it -> it.setFeatureLevel(FeatureLevel.FLOOR - 1).setVersion("0.3.0"));
    assertRaised("upgrade-needed", problems());
    assertTrue(problems().toString().contains("n2 runs version 0.3.0"));
    var status = node.admin().getStatus(StatusRequest.getDefaultInstance());
    assertFalse(status.getVerdict().getEditable());
  }

  @Test
  void openSocketsAreReportedAndCannotBeChosen() throws Exception {
    node.enrol("n3", Role.WITNESS, true);
    assertRaised("open-sockets", problems());
    var _ = node.admin().setSockets(Sockets.newBuilder().setGuarded(true).build());
    assertThrows(
        StatusRuntimeException.class, () -> node.admin().setSockets(Sockets.getDefaultInstance()));
    assertFalse(RaisedProblems.isRaised("open-sockets", problems()));
  }

  @Test
  void everyDelayOfChangesIsReported() {
    var root = node.context.rootGroup();
    assertEquals(List.of(), ClusterMonitor.delays(root));
    node.log.delays = Set.of(WriteDelay.values());
    var delays =
        ClusterMonitor.delays(
            new GroupContext(
                0,
                root.store(),
                root.state(),
                root.log(),
                root.leader(),
                root.waits(),
                root.progress(),
                root.preview(),
                () -> true,
                root.reportedLeader(),
                () -> true));
    assertRaised("slow-disk", delays);
    assertRaised("no-commits", delays);
    assertRaised("editor-stalled", delays);
    assertRaised("leader-link", delays);
    assertEquals(
        "changes cannot be forwarded to the leader (n1) of placement group 0",
        delays.getLast().message());
  }

  @Test
  void certificatesAreReportedBeforeTheyExpire() throws Exception {
    set(Kind.ADMIN, "alice", setting -> setting.getAdminBuilder().setCreatedMillis(1));
    assertRaised("administrator-expiry", problems());
    set(
        Kind.TLS_CERTIFICATE,
        Settings.SINGLETON,
        setting -> setting.getTlsCertificateBuilder().setFailures(1));
    assertRaised("tls-certificate", problems());
    node.clockAheadMillis.set(
        Duration.between(Instant.now(), node.context.rootCertificate().getNotAfter().toInstant())
            .minusDays(30)
            .toMillis());
    assertRaised("issuer-expiry", problems());
    assertRaised("root-expiry", problems());
  }

  @Test
  void doubtfulBackupsAreReported() throws Exception {
    assertRaised("no-backups", problems());
    set(
        Kind.BACKUP_RECIPIENT,
        "alice",
        setting -> setting.getBackupRecipientBuilder().setAddedMillis(1));
    assertRaised("backup-overdue", problems());
    set(
        Kind.UNSAVED_GROUP,
        "0",
        setting -> setting.getUnsavedGroupBuilder().setNode("n1").setWhy("no space"));
    assertRaised("backup-failed", problems());
    set(
        Kind.SAVED_GROUP,
        "0",
        setting -> setting.getSavedGroupBuilder().getForkBuilder().setSupersedes(true));
    assertRaised("backup-fork", problems());
    set(
        Kind.BACKUP_SIGNER,
        Settings.SINGLETON,
        setting -> setting.getBackupSignerBuilder().addOtherSigners(node.requestId()));
    assertRaised("backup-signer-untested", problems());
    set(
        Kind.BACKUP_DRILL,
        Settings.SINGLETON,
        setting -> setting.getBackupDrillBuilder().addDiffering(1));
    assertRaised("drill-failed", problems());
  }

  @Test
  void theDoctorReportsARootKeyOnce() throws Exception {
    for (var name : List.of("n1", "n2")) {
      gossip(
          name,
          metadata ->
              metadata.addTroubles(
                  NodeTrouble.newBuilder()
                      .setCode("root key")
                      .setText("the root key is on " + name)));
    }
    Files.createFile(node.context.nodeInfo().dataDirectory().resolve("swarm-root.key"));
    var findings = new ArrayList<String>();
    for (var check : node.admin().doctor(DoctorRequest.getDefaultInstance()).getChecksList()) {
      check.getFindingsList().stream()
          .filter(finding -> finding.getText().contains("root key"))
          .forEach(finding -> findings.add(check.getCode() + ": " + finding.getText()));
    }
    assertEquals(2, findings.size(), findings::toString);
    assertTrue(
        findings.get(0).startsWith("root-key: a root key is still on n1"), findings::toString);
    assertTrue(findings.get(1).startsWith("root-key: at n2:"), findings::toString);
  }

  private List<String> backupFindings() {
    var findings = new ArrayList<String>();
    for (var check : node.admin().doctor(DoctorRequest.getDefaultInstance()).getChecksList()) {
      if (check.getCode().equals("backup")) {
        check.getFindingsList().forEach(finding -> findings.add(finding.getText()));
      }
    }
    return findings;
  }

  private void setUpBackups() throws Exception {
    set(
        Kind.BACKUP_RECIPIENT,
        "alice",
        setting -> setting.getBackupRecipientBuilder().setAddedMillis(1));
    set(Kind.SAVED_GROUP, "0", setting -> setting.getSavedGroupBuilder().addNodes("/mnt/dns"));
    assertEquals(List.of(), backupFindings());
  }

  @Test
  void aDrillThatFailedInTheClientIsRecorded() throws Exception {
    setUpBackups();
    set(
        Kind.BACKUP_DRILL,
        Settings.SINGLETON,
        setting -> setting.getBackupDrillBuilder().setGoodMillis(7));
    var drill =
        node.admin()
            .drillBackups(DrillRequest.newBuilder().setFailure("the key\nis wrong").build());
    assertEquals("the key is wrong", drill.getFailure());
    assertEquals(7, drill.getGoodMillis());
    assertRaised("drill-failed", problems());
    assertEquals(1, backupFindings().size());
  }

  @Test
  void theVaultsAreListedWithTheirLostBackups() throws Exception {
    setUpBackups();
    node.enrol("witness", Role.WITNESS, true);
    set(
        Kind.VAULT_STATE,
        "n2",
        setting -> setting.getVaultStateBuilder().setHolder("n2").addLost("a").setCause("bit rot"));
    var vaults = node.admin().getBackups(BackupsRequest.getDefaultInstance()).getVaultsList();
    assertEquals(List.of("n1", "n2"), vaults.stream().map(VaultInfo::getName).toList());
    assertEquals(List.of(false, true), vaults.stream().map(VaultInfo::hasState).toList());
    assertEquals("bit rot", vaults.getLast().getState().getCause());
  }

  @Test
  void zonesThatWaitForAnOperatorAreReported() throws Exception {
    set(
        Kind.CATALOG_STANDING,
        "catalog.test.",
        setting -> setting.getCatalogStandingBuilder().setRemovalsWaiting(5));
    assertRaised("catalog", problems());
    set(
        Kind.PRIMARY_CONTACT,
        "held.test.",
        setting -> setting.getPrimaryContactBuilder().setHeld(true));
    assertRaised("transfer-held", problems());
    set(
        Kind.SIGNED_ZONE,
        "signed.test.",
        setting -> setting.getSignedZoneBuilder().setRefusal("the zone would be bogus"));
    assertRaised("dnssec", problems());
  }
}

package io.swarmdns.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.swarmdns.admin.TestNode;
import io.swarmdns.peer.enrolment.BootstrapPeer;
import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.proto.Role;
import io.swarmdns.raft.log.LogMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ScaleDownJobTest {
  private static final List<BootstrapPeer> PEERS =
      Stream.of(
              "n1=127.0.0.1",
              "wanted=127.0.0.2",
              "alive=127.0.0.3",
              "crashed=localhost",
              "gone=127.0.0.5")
          .map(entry -> BootstrapPeer.parse(entry, 7530))
          .toList();

  @TempDir Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    node = new TestNode(directory);
    for (var name : List.of("wanted", "alive", "crashed", "gone", "unlisted")) {
      node.enrol(name, Role.PRIMARY, name.equals("alive"));
    }
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private BootstrapPlan plan(String size) throws IOException {
    var file = Files.writeString(directory.resolve("size"), size);
    return new BootstrapPlan(PEERS, PEERS.subList(0, 1), directory, true, Optional.of(file));
  }

  private Set<String> removedAfter(int polls, String size) throws IOException {
    var removed = new HashSet<>(node.state.settings().nodes().keySet());
    var job = new ScaleDownJob(node.context, plan(size));
    for (int i = 0; i < polls; i++) {
      job.poll();
    }
    removed.removeAll(node.state.settings().nodes().keySet());
    return removed;
  }

  @Test
  void onlyASurplusMemberThatIsGoneIsRemoved() throws IOException {
    assertEquals(Set.of(), removedAfter(1, "2"));
    assertEquals(Set.of("gone"), removedAfter(2, " 2\r\n"));
    assertEquals(1, node.state.settings().revocationCount("gone"));
  }

  @Test
  void anInvalidSizeRemovesNoMember() throws IOException {
    for (var size : List.of("", "0", "6", "-1", "two", "2 3")) {
      assertEquals(Set.of(), removedAfter(2, size));
      assertThrows(IOException.class, plan(size)::surplusPeers);
    }
  }

  @Test
  void aVoterThatTheQuorumNeedsIsKept() throws IOException {
    node.log.members(
        new LogMember("n1.1", "127.0.0.1", 3, LogMember.Vote.VOTER),
        new LogMember("gone.1", "127.0.0.5", 3, LogMember.Vote.VOTER));
    assertEquals(Set.of(), removedAfter(2, "2"));
  }

  private List<String> nonVotingWith(String voters) throws IOException {
    Files.writeString(directory.resolve("size.voters"), voters);
    new ScaleDownJob(node.context, plan("5")).poll();
    return node.state.settings().nodes().keySet().stream()
        .filter(name -> node.enrolled(name).getNonVoting())
        .sorted()
        .toList();
  }

  @Test
  void theVotersFileSelectsTheFirstPeers() throws Exception {
    assertEquals(List.of("crashed", "gone"), nonVotingWith("3"));
    assertEquals(List.of(), nonVotingWith("5\n"));
    assertEquals(5, node.state.settings().wantedVoters());
    assertThrows(IOException.class, plan("4")::voters);
    assertEquals(List.of(), nonVotingWith("4"));
    assertEquals(List.of("crashed", "gone"), nonVotingWith("3"));
    assertEquals(3, node.state.settings().wantedVoters());
  }
}

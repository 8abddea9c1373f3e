package io.swarmdns.cluster.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.storage.FoundingNode.LogKind;
import io.swarmdns.cluster.storage.LogSupervisorTest.Machine;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.system.FileTrees;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Interrupts the creation of a log at each step, and starts the node again.
@Tag("slow")
final class LogOpenerTest {
  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void aCreationThatStoppedBeforeTheLogWasCompleteIsRepeated(LogKind kind) throws Exception {
    var node = new FoundingNode(directory, List.of(), kind);
    var log = node.location.directory().resolve("raft/" + node.location.id());
    var obstacle = Files.createFile(Files.createDirectories(log).resolve("current"));
    assertTheStartFails(node);
    Files.delete(obstacle);
    assertTheNextStartCommits(node);
  }

  @ParameterizedTest
  @EnumSource
  void aLogWithoutTheIncarnationFileIsContinued(LogKind kind) throws Exception {
    var node = new FoundingNode(directory, List.of(), kind);
    node.opener(new Machine()).open().close();
    Files.delete(node.location.incarnationFile());
    assertTheNextStartCommits(node);
  }

  @ParameterizedTest
  @EnumSource(names = {"CLUSTER", "PLACEMENT_GROUP"}) // a standalone node needs no election
  void aLogThatHasNeverHadALeaderIsContinued(LogKind kind) throws Exception {
    var node = new FoundingNode(directory, List.of(), kind);
    try (var _ = new ServerSocket(node.location.port(), 1, InetAddress.ofLiteral("127.0.0.1"))) {
      assertTheStartFails(node);
    }
    assertTheNextStartCommits(node);
  }

  @ParameterizedTest
  @EnumSource(names = {"CLUSTER", "STANDALONE"}) // a new group has no entries to lose
  void aLostLogIsNotCreatedAgain(LogKind kind) throws Exception {
    var node = new FoundingNode(directory, List.of(), kind);
    assertTheNextStartCommits(node);
    FileTrees.delete(node.location.directory());
    var message = assertTheStartFails(node).toString();
    assertTrue(message.contains("No other node is known to have the log"), message);
  }

  private static IOException assertTheStartFails(FoundingNode node) throws Exception {
    var opener = node.opener(new Machine());
    return assertThrows(IOException.class, () -> opener.open().close());
  }

  private static void assertTheNextStartCommits(FoundingNode node) throws Exception {
    var machine = new Machine();
    try (var log = node.opener(machine).open()) {
      Poll.until("the node is the leader", () -> log.status().role() == LogRole.LEADER);
      log.propose("one".getBytes(UTF_8)).get(90, TimeUnit.SECONDS);
    }
    assertEquals(List.of("one"), machine.applied);
    assertEquals(1, IncarnationFile.readFile(node.location.incarnationFile()));
  }
}

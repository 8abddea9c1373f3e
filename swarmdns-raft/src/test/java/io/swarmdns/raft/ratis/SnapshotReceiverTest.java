package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.MemberChange;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServerDelegate;
import javax.management.NotificationListener;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class SnapshotReceiverTest {
  /// The point at which Ratis receives a chunk of a snapshot.
  private static final String INSTALL_SNAPSHOT = "RaftServerImpl.installSnapshot";

  private RatisCluster cluster;
  private Path directory;

  @BeforeEach
  void startLeaderWithSnapshot(@TempDir Path directory) throws Exception {
    this.directory = directory;
    cluster = new RatisCluster(directory, options -> options);
    var leader = cluster.log(cluster.start(1).getFirst());
    cluster.propose("in the snapshot");
    leader.requestSnapshot();
    cluster.await("the leader has a snapshot", () -> leader.status().snapshotIndex() > 0);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /// The leader repeats a join request that has timed out, finds that the Raft group exists, and
  /// sends its snapshot.
  @Test
  void aNodeThatStartsItsRaftGroupSlowlyCatchesUp() throws Exception {
    String joiner = "slow-joiner";
    long delayMillis = RatisCluster.TIMING.requestTimeout().plusSeconds(2).toMillis();
    var delay = new CompletableFuture<Boolean>();
    // Ratis registers an MBean after opening the log, and before starting the apply thread.
    NotificationListener delayStart =
        (notification, _) -> {
          if (notification.toString().contains(joiner)) {
            delay.completeOnTimeout(true, delayMillis, TimeUnit.MILLISECONDS).join();
          }
        };
    var beans = ManagementFactory.getPlatformMBeanServer();
    beans.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, delayStart, null, null);
    try {
      cluster.change(new MemberChange.Add(cluster.join(joiner)));
      assertCatchesUp(joiner);
      assertTrue(delay.isDone(), "the start was delayed");
    } finally {
      beans.removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, delayStart);
    }
  }

  @Test
  void aFailedInstallationStopsTheLogUntilItIsReopened() throws Exception {
    String joiner = "failing-joiner";
    var member = cluster.join(joiner);
    var received = new CompletableFuture<Boolean>();
    var renamed = new CompletableFuture<Boolean>();
    CodeInjectionForTesting.put(
        INSTALL_SNAPSHOT,
        (peer, _, _) ->
            joiner.equals(String.valueOf(peer)) && received.complete(true) && renamed.join());
    try {
      var _ = cluster.log(cluster.leader()).changeMembers(new MemberChange.Add(member));
      received.get(1, TimeUnit.MINUTES);
      // Ratis pauses the state machine before renaming the snapshot's temporary directory.
      cluster.engine(joiner).division().orElseThrow().getStateMachine().pause();
    } finally {
      renamed.completeExceptionally(new IOException("cannot rename"));
      CodeInjectionForTesting.remove(INSTALL_SNAPSHOT);
    }

    var log = cluster.node(joiner).log;
    cluster.await(
        "the log reports the failure",
        () -> log.status().health().text().contains("cannot install the snapshot"));
    log.reopen();
    assertCatchesUp(joiner);
  }

  @Test
  void onlyADivergedLogIsCopiedBeforeASnapshotReplacesIt() throws Exception {
    var member = cluster.join("diverged");
    cluster.machine("diverged").diverge();
    cluster.change(new MemberChange.Add(member));
    cluster.change(new MemberChange.Add(cluster.join("intact")));
    assertCatchesUp("diverged");
    try (var own = Files.list(directory.resolve("diverged"))) {
      assertEquals(
          1, own.filter(path -> path.getFileName().toString().startsWith("lost-")).count());
    }
    assertFalse(Files.exists(directory.resolve("intact/lost-1")));
  }

  @Test
  void aSnapshotIsSyncedBeforeItIsRenamedAndTheRenamingIsSyncedToo() throws Exception {
    var member = cluster.join("joiner");
    var events = directory.resolve("syncs.jfr");
    try (var recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      cluster.change(new MemberChange.Add(member));
      assertCatchesUp("joiner");
      recording.dump(events);
    }
    var synced =
        RecordingFile.readAllEvents(events).stream()
            .sorted(Comparator.comparing(RecordedEvent::getStartTime))
            .map(event -> Path.of(event.getString("path")))
            .toList();
    var log = cluster.directory("joiner");
    var snapshot =
        synced.stream()
            .filter(path ->
                path.startsWith(log.temporary())
                    && path.getFileName().toString().matches("snapshot\\.[0-9_]+"))
            .findFirst()
            .orElseThrow();
    // The log's directory is also synced when the temporary directory is created.
    var beforeLastSync = synced.subList(0, synced.lastIndexOf(log.log()));
    assertTrue(
        beforeLastSync.containsAll(List.of(snapshot, Objects.requireNonNull(snapshot.getParent()))),
        synced::toString);
  }

  private void assertCatchesUp(String joiner) throws Exception {
    cluster.propose("after the snapshot");
    cluster.await("the new node catches up", () -> cluster.machine(joiner).texts().size() == 2);
    assertEquals(List.of("in the snapshot", "after the snapshot"), cluster.machine(joiner).texts());
  }
}

package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.raft.log.FollowerProgress;
import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.ReplicatedLog;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DiskFullMonitorTest {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final LeadingLog log = new LeadingLog();

  /// A log that is the leader of three voters, all of which have every entry.
  private static final class LeadingLog implements ForwardingLog {
    private final LinkedBlockingQueue<String> successors = new LinkedBlockingQueue<>();
    private volatile LogRole role = LogRole.LEADER;
    private volatile LogHealth health = new LogHealth.Ok();

    @Override
    public ReplicatedLog log() {
      throw new UnsupportedOperationException();
    }

    @Override
    public LogStatus status() {
      return new LogStatus(
          role,
          Optional.of("n1.1"),
          OptionalLong.of(0),
          1,
          9,
          9,
          -1,
          Set.of(member(1), member(2), member(3)),
          Map.of("n2.1", new FollowerProgress(9, 0), "n3.1", new FollowerProgress(9, 0)),
          health);
    }

    private static LogMember member(int number) {
      return new LogMember("n" + number + ".1", "127.0.0.1", 7000 + number, Vote.VOTER);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(String peerId) {
      role = LogRole.FOLLOWER;
      successors.add(peerId);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {}
  }

  @AfterEach
  void close() {
    timer.shutdownNow();
  }

  private @Nullable String successor(String full, long millis) throws InterruptedException {
    var room =
        new DiskFullMonitor(log, () -> "n1.1", node -> !full.contains(node), timer, Runnable::run);
    room.healthChanged(log.health);
    return log.successors.poll(millis, TimeUnit.MILLISECONDS);
  }

  @Test
  void aLeaderWithAFullDiskTransfersToAVoterWithSpace() throws Exception {
    log.health = new LogHealth.DiskLow(1, 2);
    assertEquals("n3.1", successor("n2", 20_000));
  }

  @Test
  void theLeaderStaysIfAllDisksAreFull() throws Exception {
    log.health = new LogHealth.DiskLow(1, 2);
    assertEquals(null, successor("n2 n3", 300));
  }

  @Test
  void aLeaderWithFreeSpaceStays() throws Exception {
    assertEquals(null, successor("", 300));
  }
}

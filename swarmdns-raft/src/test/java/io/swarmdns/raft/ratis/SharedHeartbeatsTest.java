package io.swarmdns.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.EventLoop;
import io.swarmdns.raft.log.MemberChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
final class SharedHeartbeatsTest {
  private final Map<String, SharedHeartbeats> nodes = new ConcurrentHashMap<>();

  @AfterEach
  void close() {
    nodes.values().forEach(SharedHeartbeats::close);
  }

  private RatisLogOptions sharing(RatisLogOptions options) {
    return options.sharing(
        Optional.of(
            nodes.computeIfAbsent(
                options.peerId(), _ -> new SharedHeartbeats(UnaryOperator.identity()))));
  }

  private static Set<?> replicators(RatisCluster cluster, String leader) throws Exception {
    var session = RatisCluster.field(cluster.log(leader), "session");
    return (Set<?>) RatisCluster.field(RatisCluster.field(session, "quorum"), "replicators");
  }

  private static void awaitActiveLeases(RatisCluster cluster, int count) throws Exception {
    var field = Replicator.class.getDeclaredField("lease");
    field.setAccessible(true);
    cluster.await(
        count + " leases are active",
        () -> {
          int active = 0;
          for (var replicator : replicators(cluster, cluster.leader())) {
            active +=
                field.get(replicator) instanceof HeartbeatLease lease && lease.isActive() ? 1 : 0;
          }
          return active == count;
        });
  }

  @Test
  void aHungLogLosesItsLeaderWhileAnotherLogContinues(@TempDir Path directory) throws Exception {
    try (var hung = new RatisCluster(directory.resolve("a"), this::sharing);
        var healthy = new RatisCluster(directory.resolve("b"), this::sharing)) {
      var peers = hung.start(3);
      healthy.start(3);
      awaitActiveLeases(hung, 2);
      awaitActiveLeases(healthy, 2);
      var leader = hung.leader();
      var resumed = new CompletableFuture<Void>();
      try {
        for (var replicator : replicators(hung, leader)) {
          ((Executor) RatisCluster.field(replicator, "loop")).execute(resumed::join);
        }
        hung.await(
            "another node leads",
            () ->
                peers.stream()
                    .anyMatch(peer -> !peer.equals(leader) && hung.log(peer).status().isLeader()));
        awaitActiveLeases(healthy, 2);
        healthy.propose("after idling");
      } finally {
        resumed.complete(null);
      }
      healthy.stop(healthy.leader());
      healthy.propose("after a failover");
      assertEquals(
          List.of("after idling", "after a failover"), healthy.machine(healthy.leader()).texts());
    }
  }

  @Test
  void heartbeatsContinueWhileEarlierOnesAwaitTheirResponses(@TempDir Path directory)
      throws Exception {
    var timing = RatisLogOptions.Timing.FAR;
    var slack =
        new RatisLogOptions.Timing(
            Duration.ofMillis(100),
            timing.electionMin(),
            timing.electionMax(),
            timing.stepDownWait(),
            timing.requestTimeout(),
            timing.memberChangeTimeout(),
            timing.startTimeout());
    try (var cluster = new RatisCluster(directory, options -> sharing(options).with(slack))) {
      cluster.start(1);
      cluster.change(new MemberChange.Add(cluster.join("far")));
      awaitActiveLeases(cluster, 1);
      var shared = Objects.requireNonNull(nodes.get(cluster.leader()));
      var link = ((Map<?, ?>) RatisCluster.field(shared, "links")).values().iterator().next();
      var loop = (EventLoop) RatisCluster.field(link, "loop");
      delayResponses(RatisCluster.field(link, "stream"), loop, Duration.ofMillis(350));
      var sent = (Queue<?>) RatisCluster.field(link, "sent");
      cluster.await("three heartbeats are in flight", () -> loop.submit(sent::size).get() >= 3);
      awaitActiveLeases(cluster, 1);
    }
  }

  @SuppressWarnings("unchecked") // The field has this type.
  private static void delayResponses(Object stream, EventLoop loop, Duration delay)
      throws ReflectiveOperationException {
    var field = RaftStream.class.getDeclaredField("responses");
    field.setAccessible(true);
    var responses = (Consumer<Object>) field.get(stream);
    Consumer<Object> delayed =
        response -> {
          var _ =
              loop.schedule(
                  () -> responses.accept(response), delay.toMillis(), TimeUnit.MILLISECONDS);
        };
    field.set(stream, delayed);
  }

  @Test
  void aNodeOfAnEarlierReleaseGetsOrdinaryHeartbeats(@TempDir Path directory) throws Exception {
    try (var cluster =
        new RatisCluster(
            directory, options -> options.peerId().equals("old") ? options : sharing(options))) {
      cluster.start(1);
      cluster.change(new MemberChange.Add(cluster.join("old")));
      cluster.change(new MemberChange.Add(cluster.join("new")));
      awaitActiveLeases(cluster, 1);
      cluster.propose("entry");
      cluster.await(
          "the old node has the entry", () -> cluster.machine("old").texts().contains("entry"));
    }
  }
}

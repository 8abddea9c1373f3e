package io.swarmdns.cluster.stats;

import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.proto.NodeReport;
import io.swarmdns.proto.NodeReportRequest;
import io.swarmdns.proto.PeerStatisticsGrpc;
import io.swarmdns.proto.TargetCredits;
import io.swarmdns.proto.UsageHandOver;
import io.swarmdns.system.ExceptionText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls the [StatisticsService] of the other nodes in parallel. A node that fails is not called
/// again, so that it delays an operation only once. Blocks; not thread-safe.
public final class StatisticsPeers {
  private static final Logger LOG = LoggerFactory.getLogger(StatisticsPeers.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration DRAINED_HAND_OVER_TIMEOUT = Duration.ofSeconds(6);

  private final String node;
  private final NodeStatistics own;
  private final List<Channel> peers;

  public StatisticsPeers(String node, NodeStatistics own, List<Channel> peers) {
    this.node = node;
    this.own = own;
    this.peers = new ArrayList<>(peers);
  }

  /// Returns the reports of this node and of the nodes that reply.
  public List<NodeReport> read(NodeReportRequest request) throws InterruptedException {
    var reports = read(request, TIMEOUT);
    if (reports.isEmpty()) {
      throw GrpcError.of(
          Status.FAILED_PRECONDITION,
          "no reachable node has query statistics; check statistics.enabled in the nodes' configuration");
    }
    return reports;
  }

  /// Like [#read(NodeReportRequest)], but the result may be empty.
  public List<NodeReport> read(NodeReportRequest request, Duration timeout)
      throws InterruptedException {
    var calls = start(deadline(timeout), peer -> peer.read(request));
    var reports = new ArrayList<NodeReport>();
    if (own.isAvailable()) {
      reports.add(own.report(request).setNode(node).build());
    }
    reports.addAll(await(calls));
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return reports;
  }

  /// The circumstances of a hand-over.
  public enum Departure {
    STOPPED,
    DRAINED,
    /// No other live node holds some of the zones, so the hand-over does not count as complete.
    LAST_HOLDER
  }

  /// Sends this node's last-query times to all peers. Each peer keeps the times for the zones that
  /// it holds.
  public void handOver(Departure departure) {
    if (peers.isEmpty() || !own.isAvailable()) {
      return;
    }
    var deadline =
        deadline(departure == Departure.DRAINED ? DRAINED_HAND_OVER_TIMEOUT : HAND_OVER_TIMEOUT);
    int before = peers.size();
    var message = UsageHandOver.newBuilder().setSeed(own.sink().keys.seed());
    own.times.export(
        chunk -> await(start(deadline, peer -> peer.handOver(message.setChunk(chunk).build()))));
    message.clearChunk();
    if (departure != Departure.LAST_HOLDER) {
      message.setObservation(
          own.observation.get().toBuilder().setDrained(departure == Departure.DRAINED));
    }
    await(start(deadline, peer -> peer.handOver(message.build())));
    LOG.info("handed the last-query times over to {} of {} live nodes", peers.size(), before);
  }

  /// Sends the credits for ALIAS targets in other placement groups.
  public static void sendCredits(NodeStatistics own, IntFunction<List<Channel>> holders) {
    own.aliases.send((group, credits) ->
        holders.apply(group).stream().anyMatch(holder -> deliver(holder, credits)));
  }

  private static boolean deliver(Channel holder, TargetCredits credits) {
    try {
      var _ =
          PeerStatisticsGrpc.newBlockingStub(holder)
              .withDeadline(deadline(TIMEOUT))
              .credit(credits);
      return true;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  private static Deadline deadline(Duration timeout) {
    return Deadline.after(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private <R> Map<Channel, Future<R>> start(
      Deadline deadline, Function<PeerStatisticsGrpc.PeerStatisticsFutureStub, Future<R>> call) {
    var calls = new LinkedHashMap<Channel, Future<R>>();
    peers.forEach(peer ->
        calls.put(peer, call.apply(PeerStatisticsGrpc.newFutureStub(peer).withDeadline(deadline))));
    return calls;
  }

  private <R> List<R> await(Map<Channel, Future<R>> calls) {
    var replies = new ArrayList<R>();
    calls.forEach((peer, reply) -> {
      try {
        replies.add(reply.get());
      } catch (ExecutionException e) {
        LOG.debug("a statistics call to {} failed: {}", peer.authority(), ExceptionText.of(e));
        peers.remove(peer);
      } catch (InterruptedException _) {
        peers.remove(peer);
        Thread.currentThread().interrupt();
      }
    });
    return replies;
  }
}

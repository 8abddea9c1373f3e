package io.swarmdns.bench.availability;

import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Measures the effect of one fault on streams of requests, in the same way for SwarmDNS and etcd.
///
/// @param roundTrip the round-trip time between the nodes
/// @param random selects the moment of each fault
record FaultTimer(Duration roundTrip, Random random) {
  /// The time after which a request has failed. It exceeds the timeouts of real clients, so that
  /// the figures show how late a response was.
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration WARM_UP = Duration.ofSeconds(8);
  private static final Duration FAULT_MIN = Duration.ofMillis(2_500);
  private static final Duration NORMAL_FLOW_TIMEOUT = Duration.ofMinutes(1);

  /// The range of the random delay before a fault, which covers any heartbeat interval.
  private static final int DELAY_MILLIS_MAX = 600;

  private static final Duration NORMAL_LATENCY = Duration.ofMillis(500);

  /// An update may travel to a holder, to the leader, to a majority, and to the other holders.
  private static final int ROUND_TRIPS_PER_REQUEST = 4;

  /// Runs one fault, and returns its effect on each stream.
  ///
  /// @param senders the request of each stream
  /// @param lose kills or freezes the node
  /// @param restore starts or thaws the node, and waits until the cluster is whole again
  List<FaultEffect> measure(List<IoAction> senders, IoAction lose, IoAction restore)
      throws IOException, InterruptedException {
    List<RequestStream> streams = senders.stream().map(RequestStream::start).toList();
    try {
      awaitNormalFlow(streams, "before the fault");
      Thread.sleep(random.nextInt(DELAY_MILLIS_MAX));
      long faultNanos = System.nanoTime();
      lose.run();
      Thread.sleep(FAULT_MIN);
      awaitNormalFlow(streams, "without the lost node");
      long returnNanos = System.nanoTime();
      restore.run();
      awaitNormalFlow(streams, "after the node's return");
      streams.forEach(RequestStream::close);
      var effects = new ArrayList<FaultEffect>();
      for (RequestStream stream : streams) {
        effects.add(FaultEffect.of(stream.end(), faultNanos, returnNanos));
      }
      return effects;
    } finally {
      streams.forEach(RequestStream::close);
    }
  }

  /// Sends requests for a while, and then until they flow normally. Their latency is not reported.
  void warmUp(IoAction sender) throws IOException, InterruptedException {
    try (var stream = RequestStream.start(sender)) {
      Thread.sleep(WARM_UP);
      awaitNormalFlow(List.of(stream), "after the warm-up");
    }
  }

  private void awaitNormalFlow(List<RequestStream> streams, String phase)
      throws IOException, InterruptedException {
    var limit = NORMAL_LATENCY.plus(roundTrip.multipliedBy(ROUND_TRIPS_PER_REQUEST));
    Await.until(
        "requests are acknowledged within " + limit.toMillis() + " ms " + phase,
        NORMAL_FLOW_TIMEOUT,
        () -> streams.stream().allMatch(stream -> stream.flowsNormally(limit)));
  }
}

package io.swarmdns.routing.relay;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import io.swarmdns.routing.pheromone.RetryBudget;
import io.swarmdns.routing.pheromone.RouterConstants;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// A [RelayDispatcher] with a simulated clock and with peers that the test controls.
final class DispatcherFixture {
  static final long MS = 1_000_000;
  static final int GROUP = 3;

  final FakeLinks links = new FakeLinks();
  final RelayCounters counters = new RelayCounters();
  final AtomicLong pendingBytes = new AtomicLong();
  private long now = 5_000 * MS;
  final UnverifiedLimiter limiter = new UnverifiedLimiter(20_000, now);
  final FakeCopies local = new FakeCopies();
  final SeenEdits seen = new SeenEdits(local, this::now);
  final RelayDispatcher dispatcher;
  ClientQuery.Transport transport = ClientQuery.Transport.UDP;

  /// Creates a dispatcher without peers.
  ///
  /// @param retries the total retry budget; some retries do not count against the budget
  DispatcherFixture(long seed, int retries) {
    dispatcher =
        new RelayDispatcher(
            new PheromoneRouter(
                RouterConstants.STANDARD, new SplittableRandom(seed), new RetryBudget(0, retries)),
            links,
            limiter,
            counters,
            seen,
            this::now,
            new SplittableRandom(seed));
  }

  long now() {
    return now;
  }

  void peers(Collection<String> names) {
    dispatcher.peers(names.stream().map(DispatcherFixture::peer).toList());
  }

  static RelayPeer peer(String name) {
    return new RelayPeer(name, new HostPort("127.0.0.1", 7001), 4, Set.of(0, GROUP));
  }

  /// Queues a query. The dispatcher does not send the query before the next flush.
  RecordingReply enqueue(int id) {
    var outcomes = new RecordingReply();
    enqueue(id, outcomes);
    return outcomes;
  }

  void enqueue(int id, RelayReply reply) {
    byte[] message = {(byte) (id >> 8), (byte) id, 1, 2, 3};
    var query =
        new ClientQuery(
            message,
            0,
            0,
            53,
            transport,
            /* isProven= */ transport != ClientQuery.Transport.UDP,
            "",
            0,
            0,
            Optional.empty(),
            Optional.empty());
    pendingBytes.addAndGet(PendingQuery.bytesOf(query));
    dispatcher.relay(
        new PendingQuery(
            GROUP, query, reply, pendingBytes, now + RelayDispatcher.QUERY_TIMEOUT_NANOS));
  }

  RecordingReply relay() {
    var outcomes = enqueue(7);
    dispatcher.flush();
    return outcomes;
  }

  /// Advances the clock, polling the dispatcher every 10 ms.
  void advance(long millis) {
    for (long end = now + millis * MS; now < end; ) {
      now += 10 * MS;
      dispatcher.poll();
    }
  }
}

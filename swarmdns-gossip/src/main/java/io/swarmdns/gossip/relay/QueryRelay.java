package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.channel.ChannelLoop;
import io.swarmdns.gossip.channel.PeerChannels;
import io.swarmdns.gossip.identity.ClusterTrust;
import io.swarmdns.gossip.route.PheromoneRouter;
import io.swarmdns.gossip.route.RetryBudget;
import io.swarmdns.gossip.route.RouterConstants;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLException;

/// Relays queries that this node cannot answer to peers that can. All of it happens on one thread
/// with connections of its own, because waking a thread costs more than relaying a query: frontends
/// put their queries into a queue and wake it once for many, and what has come meanwhile goes to a
/// peer in one message. Thread-safe.
public final class QueryRelay implements AutoCloseable {
  /// What the name of its thread begins with.
  public static final String THREAD_NAME = "swarm-relay";

  /// What queries without an outcome hold at most, with their clients: 60,000 short ones.
  private static final long PENDING_MAX_BYTES = 32 << 20;

  /// Queries taken from the queue in one go: then answers have their turn.
  private static final int DRAIN_MAX = 1_024;

  /// Queries that may be sent a second time: a tenth. A peer that dies has thousands of them at a
  /// time, where in the simulation that the router's own constants come from it has a few.
  private static final double RETRY_SHARE = 0.1;

  private static final double RETRIES_SAVED_MAX = 1_000;

  /// Between two looks for what is overdue, while answers are awaited and else.
  private static final long POLL_NANOS = 10_000_000;

  private static final long IDLE_POLL_NANOS = 250_000_000;

  /// The same once nobody has wanted anything for a while, and all peers are linked.
  private static final long QUIET_POLL_NANOS = 2_000_000_000;

  private static final long QUIET_AFTER_NANOS = 10_000_000_000L;

  private final ChannelLoop loop;
  private final RelayDispatcher dispatcher;
  private final UnverifiedLimiter limiter;
  private final RelayCounters counters = new RelayCounters();
  private final SeenEdits seen;

  private final Queue<PendingQuery> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong pendingBytes = new AtomicLong();
  private final AtomicBoolean woken = new AtomicBoolean();
  private volatile boolean closed;

  // Of the relaying thread.
  private int pollGeneration;
  private boolean idle;
  private long relayedNanos = System.nanoTime();

  /// @param trust proves this node, and the peers to it
  /// @param unverifiedPerSecond see [#unverifiedAllowance]
  /// @param comparedPeers how many peers are compared for each query; 1 chooses at random
  /// @param random the source of all choices
  public QueryRelay(
      ClusterTrust trust,
      LocalCopies local,
      int unverifiedPerSecond,
      int comparedPeers,
      RandomGenerator random)
      throws SSLException {
    seen = new SeenEdits(local, System::nanoTime);
    loop = new ChannelLoop(THREAD_NAME, trust);
    limiter = new UnverifiedLimiter(unverifiedPerSecond, System.nanoTime());
    var retries = new RetryBudget(RETRY_SHARE, RETRIES_SAVED_MAX);
    dispatcher =
        new RelayDispatcher(
            new PheromoneRouter(
                RouterConstants.STANDARD.withSampleSize(comparedPeers), random, retries),
            (peer, events) -> GrpcRelayLink.open(loop, peer, events),
            limiter,
            counters,
            seen,
            System::nanoTime,
            random);
    loop.run(this::poll);
  }

  private void poll() {
    if (closed) {
      return;
    }
    try {
      dispatcher.poll();
    } finally {
      idle = !dispatcher.awaitsAnswers();
      schedulePoll(!idle ? POLL_NANOS : isQuiet() ? QUIET_POLL_NANOS : IDLE_POLL_NANOS);
    }
  }

  private boolean isQuiet() {
    return System.nanoTime() - relayedNanos > QUIET_AFTER_NANOS && dispatcher.isLinked();
  }

  /// Plans the next look, in place of the one that was planned before.
  private void schedulePoll(long nanos) {
    int number = ++pollGeneration;
    loop.schedule(
        nanos,
        () -> {
          if (number == pollGeneration) {
            poll();
          }
        });
  }

  /// The peers that queries can go to from now on, without this node. To be told whenever one comes
  /// or goes, or changes. That a peer drains it says itself.
  public void peers(Collection<RelayPeer> peers) {
    var copy = peers.stream().limit(PeerChannels.CHANNELS_MAX).toList();
    run(() -> dispatcher.peers(closed ? List.of() : copy));
  }

  /// Relays a query to a peer that has the placement group. Never blocks.
  ///
  /// @param reply gets the outcome within 1.5 seconds, or 3 where there is no link yet (2 if it has
  ///   a local answer)
  public void relay(int group, ClientQuery query, RelayReply reply) {
    long bytes = PendingQuery.bytesOf(query);
    if (pendingBytes.addAndGet(bytes) > PENDING_MAX_BYTES) {
      pendingBytes.addAndGet(-bytes);
      counters.refused().increment();
      counters.failed().increment();
      reply.failed();
      return;
    }
    long now = System.nanoTime();
    if (query.transport() == ClientQuery.Transport.UDP) {
      limiter.acquire(now);
    }
    queue.add(
        new PendingQuery(
            group, query, reply, pendingBytes, now + RelayDispatcher.QUERY_TIMEOUT_NANOS));
    wake();
    if (closed) {
      failQueue(); // nobody else may look there any more
    }
  }

  private void wake() {
    if (!woken.get() && woken.compareAndSet(false, true)) {
      run(this::drainQueue);
    }
  }

  private void drainQueue() {
    woken.set(false);
    int taken = 0;
    for (var query = queue.poll(); query != null; query = queue.poll()) {
      dispatcher.relay(query);
      if (++taken == DRAIN_MAX) {
        wake();
        break;
      }
    }
    dispatcher.flush();
    relayedNanos = System.nanoTime();
    if (idle && !closed) {
      idle = false;
      schedulePoll(RelayDispatcher.OVERDUE_MIN_NANOS);
    }
  }

  private void failQueue() {
    for (var query = queue.poll(); query != null; query = queue.poll()) {
      counters.failed().increment();
      query.failed();
    }
  }

  /// How many queries of clients whose address is not proven may be relayed now: a flood with
  /// forged addresses stays here. All that come by UDP are counted, proven by a cookie or not.
  /// Those that find no room are best answered with TC=1: real clients then come by TCP.
  public int unverifiedAllowance() {
    return limiter.available(System.nanoTime());
  }

  /// The last edit of a placement group that other nodes have answered with lately; -1 when nothing
  /// is known.
  public long seenEdit(int group) {
    return seen.recent(group);
  }

  /// What is known of the way to each peer. Waits for the relaying thread.
  public List<PeerPheromone> pheromones() {
    var pheromones = new CompletableFuture<List<PeerPheromone>>();
    return run(() -> pheromones.complete(dispatcher.pheromones())) ? pheromones.join() : List.of();
  }

  /// @return whether it will run: not after closing
  private boolean run(Runnable task) {
    try {
      loop.run(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  public RelayCounters counters() {
    return counters;
  }

  /// Ends all links. Queries without an outcome fail, soon after this returns.
  @Override
  public void close() {
    closed = true;
    run(() -> {
      dispatcher.peers(List.of());
      failQueue();
      loop.close();
    });
  }
}

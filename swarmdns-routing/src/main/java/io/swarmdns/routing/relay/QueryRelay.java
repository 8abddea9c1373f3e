package io.swarmdns.routing.relay;

import io.swarmdns.peer.channel.ChannelLoop;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import io.swarmdns.routing.pheromone.RetryBudget;
import io.swarmdns.routing.pheromone.RouterConstants;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLException;

/// Relays a query to a peer when this node cannot answer the query itself.
///
/// All relaying runs on one thread with dedicated connections, because waking a thread costs more
/// than relaying a query. Frontends enqueue their queries and wake the thread once for many
/// queries. The accumulated queries for a peer are sent in one message. Thread-safe.
public final class QueryRelay implements PeerRoutes, AutoCloseable {
  /// The name prefix of the relay thread.
  public static final String THREAD_NAME = "swarm-relay";

  /// The memory limit for pending queries, including their client state: about 60,000 short
  /// queries.
  private static final long PENDING_MAX_BYTES = 32 << 20;

  /// The maximum number of queries to dequeue in one task, so that incoming answers are not
  /// starved.
  private static final int DRAIN_MAX = 1_024;

  /// The retry budget: one retry per ten queries. Up to 1,000 unused retries accumulate, far more
  /// than in [RouterConstants]. Those constants were tuned in a simulation with few queries in
  /// flight, but the crash of a real peer can fail thousands of queries at once.
  private static final double RETRY_SHARE = 0.1;

  private static final double RETRIES_SAVED_MAX = 1_000;

  /// The interval between checks for overdue queries while answers are outstanding.
  /// [#IDLE_POLL_NANOS] applies while none are outstanding.
  private static final long POLL_NANOS = 10_000_000;

  private static final long IDLE_POLL_NANOS = 250_000_000;

  /// The poll interval when no query has been relayed for a while and all peers are connected.
  private static final long QUIET_POLL_NANOS = 2_000_000_000;

  private static final long QUIET_AFTER_NANOS = 10_000_000_000L;

  /// While the polls are frequent, only one in this many updates [#ranking].
  private static final int POLLS_PER_RANKING = 10;

  private final LongSupplier nanoClock;
  private final ChannelLoop loop;
  private final RelayDispatcher dispatcher;
  private final UnverifiedLimiter limiter;
  private final RelayCounters counters = new RelayCounters();
  private final SeenEdits seen;

  private final Queue<PendingQuery> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong pendingBytes = new AtomicLong();
  private final AtomicBoolean woken = new AtomicBoolean();
  private volatile boolean closed;
  private volatile List<PeerRoute> ranking = List.of();

  // Confined to the relay thread.
  private int pollGeneration;
  private boolean idle;
  private long relayedNanos;

  /// @param trust authenticates this node and its peers
  /// @param unverifiedPerSecond the rate limit behind [#unverifiedAllowance]
  /// @param comparedPeers the number of peers to compare for each query; 1 selects a peer at random
  /// @param random the source of all random choices
  public QueryRelay(
      ClusterTrust trust,
      LocalCopies local,
      int unverifiedPerSecond,
      int comparedPeers,
      RandomGenerator random)
      throws SSLException {
    this(trust, local, unverifiedPerSecond, comparedPeers, random, System::nanoTime);
  }

  QueryRelay(
      ClusterTrust trust,
      LocalCopies local,
      int unverifiedPerSecond,
      int comparedPeers,
      RandomGenerator random,
      LongSupplier nanoClock)
      throws SSLException {
    this.nanoClock = nanoClock;
    relayedNanos = nanoClock.getAsLong();
    seen = new SeenEdits(local, nanoClock);
    loop = new ChannelLoop(THREAD_NAME, trust);
    limiter = new UnverifiedLimiter(unverifiedPerSecond, nanoClock.getAsLong());
    var retries = new RetryBudget(RETRY_SHARE, RETRIES_SAVED_MAX);
    dispatcher =
        new RelayDispatcher(
            new PheromoneRouter(
                RouterConstants.STANDARD.withSampleSize(comparedPeers), random, retries),
            (peer, events) -> GrpcRelayLink.open(loop, peer, events),
            limiter,
            counters,
            seen,
            nanoClock,
            random);
    loop.run(this::poll);
  }

  private void poll() {
    if (closed) {
      return;
    }
    try {
      dispatcher.poll();
      if (pollGeneration % POLLS_PER_RANKING == 0 || !dispatcher.awaitsAnswers()) {
        ranking = dispatcher.peerTable().ranking();
      }
    } finally {
      idle = !dispatcher.awaitsAnswers();
      schedulePoll(!idle ? POLL_NANOS : isQuiet() ? QUIET_POLL_NANOS : IDLE_POLL_NANOS);
    }
  }

  private boolean isQuiet() {
    return nanoClock.getAsLong() - relayedNanos > QUIET_AFTER_NANOS && dispatcher.isLinked();
  }

  /// Schedules the next poll, and supersedes any poll that was scheduled earlier.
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

  /// Sets the peers to which queries can be relayed, excluding this node. Call this method whenever
  /// a peer joins, leaves or changes. No call is needed when a peer starts draining, because the
  /// peer reports that on its link.
  public void peers(Collection<RelayPeer> peers) {
    var copy = peers.stream().limit(PeerChannels.CHANNELS_MAX).toList();
    run(() -> {
      dispatcher.peers(closed ? List.of() : copy);
      ranking = dispatcher.peerTable().ranking();
    });
  }

  /// Relays a query to a peer that holds the placement group. Never blocks.
  ///
  /// @param reply receives the outcome within 1.5 seconds. If no link to a peer is open yet, the
  ///   limit is 3 seconds, or 2 seconds if [RelayReply#hasLocalAnswer] is true
  public void relay(int group, ClientQuery query, RelayReply reply) {
    long bytes = PendingQuery.bytesOf(query);
    if (pendingBytes.addAndGet(bytes) > PENDING_MAX_BYTES) {
      pendingBytes.addAndGet(-bytes);
      counters.refused().increment();
      counters.failed().increment();
      if (PendingQuery.isSheddable(query, reply)) {
        reply.shed();
      } else {
        reply.failed();
      }
      return;
    }
    long now = nanoClock.getAsLong();
    if (query.transport() == ClientQuery.Transport.UDP) {
      limiter.acquire(now);
    }
    queue.add(
        new PendingQuery(
            group, query, reply, pendingBytes, now + RelayDispatcher.QUERY_TIMEOUT_NANOS));
    wake();
    if (closed) {
      failQueue(); // The relay thread may have stopped.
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
    markActive();
  }

  private void markActive() {
    relayedNanos = nanoClock.getAsLong();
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

  /// Returns how many more queries from unverified source addresses are allowed to be relayed now.
  /// The limit keeps a spoofed flood from spreading to other nodes. Every relayed UDP query counts
  /// against the limit, even one with a valid DNS cookie. Queries over the limit should be answered
  /// with TC=1, so that real clients retry over TCP.
  public int unverifiedAllowance() {
    return limiter.available(nanoClock.getAsLong());
  }

  /// Returns the last edit of a placement group that a client has seen recently, or -1 if there is
  /// none.
  public long seenEdit(int group) {
    return seen.recent(group);
  }

  @Override
  public void acknowledged(int group, long edit) {
    seen.acknowledged(group, edit);
    run(this::markActive); // A poll notices when the local copy has caught up.
  }

  @Override
  public List<PeerRoute> ranking() {
    return ranking;
  }

  @Override
  public CompletableFuture<?> probe(String peer) {
    var reply = new CompletableFuture<String>();
    run(() -> {
      dispatcher.peerTable().probe(peer, () -> reply.complete(peer));
      markActive();
    });
    return reply;
  }

  /// Returns the routing statistics of each peer. Blocks until the relay thread has collected them.
  public List<PeerPheromone> pheromones() {
    var pheromones = new CompletableFuture<List<PeerPheromone>>();
    return run(() -> pheromones.complete(dispatcher.pheromones())) ? pheromones.join() : List.of();
  }

  /// Submits a task to the relay thread.
  ///
  /// @return false if the thread has stopped and the task will not run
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

  /// Closes all links. Pending queries fail shortly after this method returns.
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

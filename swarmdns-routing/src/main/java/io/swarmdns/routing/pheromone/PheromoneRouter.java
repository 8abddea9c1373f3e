package io.swarmdns.routing.pheromone;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Selects the peer for a relayed query, in the style of ant colony routing. Every answer updates
/// the peer's pheromone weight, and old information decays over time. Scouts, which are requests
/// for only a peer's load, refresh the weights of peers that receive no queries.
///
/// The router picks the highest weight in a sample of the candidates. The weight is 1/D, where D is
/// the expected delay:
///
/// D = max(N + S·(1 + l²/(1 + l)), w) + f·C, l = q/k
///
/// - N is the network delay, S the peer's service time, and k its number of workers.
/// - q is the estimated queue length: the peer's last report, decaying towards its long-term mean,
///   plus the queries sent since that the report cannot include.
/// - w is the time for which the peer has been silent with a query of this node outstanding.
/// - f is the failure rate, and C the cost of a failure.
///
/// The term l²/(1 + l) is nearly flat while the peer has idle workers, so a queue shorter than the
/// number of workers costs little. The alternative (1 + l)² would almost double the delay with a
/// third of the workers busy, and send queries to slow peers while fast ones are idle.
///
/// Weights are kept per peer, not per placement group. Queue length and service time are the same
/// for all zones, and estimates converge faster when all answers contribute.
///
/// Peers are identified by slots, which are small integers that [#add] assigns. Times are in
/// nanoseconds of any monotonic clock. Routing a query allocates no memory. Not thread-safe: each
/// router is confined to one thread.
public final class PheromoneRouter {
  /// The result of [#choose] and [#nextScout] when there is no suitable peer.
  public static final int NO_PEER = -1;

  /// The interval between scouts to an ejected peer that must reply to a scout before it receives
  /// queries again.
  private static final long REVISIT_NANOS = 50_000_000;

  /// The minimum interval between two scouts if no query is sent in between, so that scouts add
  /// little to an overload.
  private static final long SCOUT_PAUSE_NANOS = 250_000_000;

  /// The maximum backlog of scouts. Any further scouts would be too late to be useful.
  private static final double SCOUTS_DUE_MAX = 8;

  private final RouterConstants constants;
  private final RandomGenerator random;
  private final RetryBudget retries;

  private @Nullable PeerEstimate[] peers = new @Nullable PeerEstimate[0];
  private int count;

  /// The estimated number of queries that all relaying nodes together send to a peer for each query
  /// that this node sends. The factor applies to queries that the peer's last load report does not
  /// include.
  private double herd = 1;

  private double scoutsDue;
  private long scoutedNanos;
  private long revisitedNanos;
  private boolean hasQueriedSinceScout = true;

  /// @param random the source of all random choices; a seeded generator makes them reproducible
  public PheromoneRouter(RouterConstants constants, RandomGenerator random) {
    this(constants, random, new RetryBudget(constants.retryShare(), constants.retriesSavedMax()));
  }

  /// @param retries the budget for [#mayRetry], overriding the one that the constants define
  public PheromoneRouter(RouterConstants constants, RandomGenerator random, RetryBudget retries) {
    this.constants = constants;
    this.random = random;
    this.retries = retries;
  }

  /// Sets the number of nodes, including this one, that relay to the same peers. These nodes
  /// receive the same load reports and tend to choose the same peer.
  public void setRelayCount(int nodes) {
    herd = Math.max(1, Math.sqrt(constants.herdWeight() * nodes));
  }

  /// Adds a peer. Until its first load report, the peer is assumed to have the average network
  /// delay and service time of the other peers.
  ///
  /// @param workers the number of queries that the peer processes concurrently: its advertised CPU
  ///   cores
  /// @return the peer's slot, which is the lowest free one
  public int add(int workers, long nowNanos) {
    int slot = freeSlot();
    peers[slot] =
        new PeerEstimate(
            constants,
            Math.max(1, workers),
            initialNetworkNanos(),
            initialServiceNanos(),
            nowNanos);
    count++;
    return slot;
  }

  private int freeSlot() {
    for (int slot = 0; slot < peers.length; slot++) {
      if (peers[slot] == null) {
        return slot;
      }
    }
    peers = Arrays.copyOf(peers, Math.max(4, peers.length * 2));
    return count;
  }

  private double initialServiceNanos() {
    return mean(PeerEstimate::serviceNanos, constants.startServiceNanos());
  }

  private double initialNetworkNanos() {
    return mean(PeerEstimate::networkNanos, constants.startNetworkNanos());
  }

  private double mean(ToDoubleFunction<PeerEstimate> figure, double otherwise) {
    return Arrays.stream(peers)
        .filter(Objects::nonNull)
        .mapToDouble(figure)
        .average()
        .orElse(otherwise);
  }

  /// Removes a peer. The outcomes of its outstanding queries need not be reported.
  public void remove(int slot) {
    peer(slot);
    peers[slot] = null;
    count--;
  }

  /// Updates the number of queries that a peer processes concurrently.
  public void resize(int slot, int workers) {
    peer(slot).resize(Math.max(1, workers));
  }

  /// Marks a peer as draining, so that other peers are preferred.
  public void drain(int slot) {
    peer(slot).drain(true);
  }

  /// Lets a previously draining peer receive queries again.
  public void undrain(int slot) {
    peer(slot).drain(false);
  }

  /// Selects the peer for a query. A draining peer is selected only if all others are ejected, and
  /// an ejected peer only if there is no alternative.
  ///
  /// @param candidates the slots of the peers that can answer the query
  /// @param excluded a candidate that has already been tried, or [#NO_PEER]
  /// @return the selected slot, or [#NO_PEER] if every candidate is excluded or removed
  public int choose(int[] candidates, int excluded, long nowNanos) {
    if (candidates.length > constants.sampleSize()) {
      int sampled = best(candidates, constants.sampleSize(), excluded, nowNanos);
      if (sampled != NO_PEER && peer(sampled).rank(nowNanos) == 0) {
        return sampled;
      }
    }
    return candidates.length == 0
        ? NO_PEER
        : best(candidates, candidates.length, excluded, nowNanos);
  }

  private int best(int[] candidates, int sample, int excluded, long nowNanos) {
    int start = random.nextInt(candidates.length);
    int best = NO_PEER;
    int bestRank = Integer.MAX_VALUE;
    double bestNanos = Double.POSITIVE_INFINITY;
    for (int i = 0; i < sample; i++) {
      int index =
          sample == candidates.length ? (start + i) % sample : random.nextInt(candidates.length);
      int slot = candidates[index];
      var peer = slot == excluded ? null : known(slot);
      if (peer == null) {
        continue;
      }
      int rank = peer.rank(nowNanos);
      double nanos = peer.expectedNanos(nowNanos, herd);
      if (rank == bestRank ? nanos < bestNanos : rank < bestRank) {
        best = slot;
        bestRank = rank;
        bestNanos = nanos;
      }
    }
    return best;
  }

  /// Returns the slots of all peers in the order in which [#choose] prefers them. Allocates memory.
  public List<Integer> ranking(long nowNanos) {
    var order =
        Comparator.comparingInt((PeerEstimate peer) -> peer.rank(nowNanos))
            .thenComparingDouble(peer -> peer.expectedNanos(nowNanos, herd));
    return IntStream.range(0, peers.length)
        .filter(slot -> peers[slot] != null)
        .boxed()
        .sorted(Comparator.comparing(this::peer, order))
        .toList();
  }

  /// Records that a query was sent to a peer.
  public void sent(int slot, long nowNanos) {
    peer(slot).sent(nowNanos);
    retries.deposit();
    hasQueriedSinceScout = true;
    scoutsDue = Math.min(SCOUTS_DUE_MAX, scoutsDue + constants.scoutsPerQuery());
  }

  /// Records an answer and its load report. Ignored if the peer has been removed.
  ///
  /// @param roundTripNanos the time from sending the query to receiving its answer
  /// @param heldNanos the part of the round trip spent at the peer, as measured by the peer
  /// @param serviceNanos the peer's processing time per query, from its [LoadMeter]; 0 if unknown
  /// @param queue the peer's queue length when it answered, from its [LoadMeter]
  public void answered(
      int slot, long nowNanos, long roundTripNanos, long heldNanos, long serviceNanos, int queue) {
    var peer = known(slot);
    if (peer != null) {
      peer.answered(nowNanos);
      peer.report(nowNanos, roundTripNanos, heldNanos, serviceNanos, queue);
    }
  }

  /// Records a failed query. Ignored if the peer has been removed.
  public void failed(int slot, long nowNanos, RelayFailure reason) {
    var peer = known(slot);
    if (peer != null) {
      peer.cancelled();
      countFailure(peer, nowNanos, reason);
    }
  }

  private void countFailure(PeerEstimate peer, long nowNanos, RelayFailure reason) {
    if (peer.failed(nowNanos, reason) && !peer.isEjected(nowNanos) && mayEject(nowNanos)) {
      peer.eject(nowNanos, reason);
    }
  }

  private boolean mayEject(long nowNanos) {
    int ejected = 0;
    for (var peer : peers) {
      if (peer != null && peer.isEjected(nowNanos)) {
        ejected++;
      }
    }
    return count > 1 && ejected < Math.max(1, (int) (count * constants.ejectedShareMax()));
  }

  /// Returns the time at which to hedge a query, that is, to also send it to a second peer. By then
  /// the first peer has sent no message at all for several times its expected response time. Any
  /// message from the peer postpones this time, so call this method again when the time is reached.
  /// Hedging also requires [#mayRetry].
  ///
  /// Report each attempt separately, with [#sent] followed by [#answered] or [#failed], even if the
  /// other attempt finished first. Otherwise a dead peer would appear idle.
  ///
  /// @param sentNanos the time at which the query was sent to the peer
  public long lateNanos(int slot, long sentNanos, long nowNanos) {
    return peer(slot).lateNanos(sentNanos, nowNanos);
  }

  /// Returns whether a failed or late query may be sent to another peer, and if so charges the
  /// retry budget.
  public boolean mayRetry() {
    return retries.tryWithdraw();
  }

  /// Returns the peer that should receive a scout now, or [#NO_PEER]. A scout requests only the
  /// peer's load. Call this method after each query until it returns [#NO_PEER], and periodically
  /// when there are no queries.
  public int nextScout(long nowNanos) {
    if (!hasQueriedSinceScout && nowNanos - scoutedNanos < SCOUT_PAUSE_NANOS) {
      return NO_PEER;
    }
    int waiting = nextToRevisit(nowNanos);
    if (waiting != NO_PEER) {
      return sendScout(waiting, nowNanos);
    }
    boolean idle = nowNanos - scoutedNanos >= constants.scoutIdleNanos();
    if ((scoutsDue < 1 && !idle) || count == 0) {
      return NO_PEER;
    }
    scoutsDue = Math.max(0, scoutsDue - 1);
    int one = anyPeer(nowNanos);
    return one == NO_PEER ? NO_PEER : sendScout(staler(one, anyPeer(nowNanos)), nowNanos);
  }

  private int sendScout(int slot, long nowNanos) {
    scoutedNanos = nowNanos;
    hasQueriedSinceScout = false;
    peer(slot).scouted(nowNanos);
    return slot;
  }

  /// Returns an ejected peer that is due for another scout, or [#NO_PEER].
  private int nextToRevisit(long nowNanos) {
    if (nowNanos - revisitedNanos < REVISIT_NANOS) {
      return NO_PEER;
    }
    for (int slot = 0; slot < peers.length; slot++) {
      var peer = peers[slot];
      if (peer != null
          && peer.awaitsScout()
          && peer.acceptsScout(nowNanos)
          && nowNanos - peer.lastContactNanos() >= REVISIT_NANOS) {
        return slot;
      }
    }
    revisitedNanos = nowNanos;
    return NO_PEER;
  }

  /// Returns a random peer other than those that are ejected until they reply to a scout, or
  /// [#NO_PEER].
  private int anyPeer(long nowNanos) {
    int start = random.nextInt(peers.length);
    for (int i = 0; i < peers.length; i++) {
      int slot = (start + i) % peers.length;
      var peer = peers[slot];
      if (peer != null && !peer.awaitsScout() && peer.acceptsScout(nowNanos)) {
        return slot;
      }
    }
    return NO_PEER;
  }

  private int staler(int one, int other) {
    return peer(one).lastContactNanos() <= peer(other).lastContactNanos() ? one : other;
  }

  /// Records the reply to a scout. The parameters are as for [#answered].
  public void scouted(int slot, long nowNanos, long roundTripNanos, long serviceNanos, int queue) {
    var peer = known(slot);
    if (peer != null) {
      peer.report(nowNanos, roundTripNanos, 0, serviceNanos, queue);
    }
  }

  /// Records an unanswered scout as a failure of the peer.
  public void scoutFailed(int slot, long nowNanos, RelayFailure reason) {
    var peer = known(slot);
    if (peer != null) {
      countFailure(peer, nowNanos, reason);
    }
  }

  /// Returns the statistics of all peers in slot order. Allocates memory, so it is intended only
  /// for display.
  public List<Pheromone> pheromones(long nowNanos) {
    var pheromones = new ArrayList<Pheromone>();
    for (int slot = 0; slot < peers.length; slot++) {
      var peer = peers[slot];
      if (peer != null) {
        pheromones.add(peer.pheromone(slot, nowNanos, herd));
      }
    }
    return List.copyOf(pheromones);
  }

  private @Nullable PeerEstimate known(int slot) {
    return slot < peers.length ? peers[slot] : null;
  }

  private PeerEstimate peer(int slot) {
    var peer = known(slot);
    if (peer == null) {
      throw new NoSuchElementException("no peer in router slot " + slot);
    }
    return peer;
  }
}

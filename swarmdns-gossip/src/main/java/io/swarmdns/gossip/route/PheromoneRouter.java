package io.swarmdns.gossip.route;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Decides which peer a query is relayed to, by trails as ants lay them: every answer strengthens
/// or weakens the trail to the peer that gave it, time evaporates what it told, and scouts walk
/// where no query goes.
///
/// A trail is worth 1/D, where D is the delay to expect:
///
/// D = max(N + S·(1 + l²/(1 + l)), w) + f·C, l = q/k
///
/// with N the network's part, S the peer's service time, k its workers, q the queue expected there,
/// w how long the peer has been silent with a query of this node on its way, f the share of queries
/// that fail and C what a failure costs. The queue is what the peer reported, fading into its usual
/// queue as the report ages, plus what this node has sent that the report cannot know. The
/// strongest trail of a sample of the candidates is followed.
///
/// l²/(1 + l) is flat while the peer has idle workers: a queue shorter than there are workers costs
/// nothing. (1 + l)² would double the delay at a third of them, and send queries to slow peers
/// while fast ones have nothing to do. A trail belongs to a peer, not to a peer and a placement
/// group: its queue and service time are the same for all zones, and are learnt sooner from all
/// answers.
///
/// Peers are known by small numbers, slots, that [#add] gives out. Times are nanoseconds of any
/// clock that never goes back. Nothing is allocated per query. Confined to one thread: each event
/// loop that relays owns a router.
public final class PheromoneRouter {
  /// What [#choose] and [#nextScout] return where there is nobody.
  public static final int NO_PEER = -1;

  /// Time between two scouts to a peer that gets no queries until it has answered one. Nanoseconds.
  private static final long REVISIT_NANOS = 50_000_000;

  /// Scouts that wait to be sent at most. More are late anyhow.
  private static final double SCOUTS_DUE_MAX = 8;

  private final RouterConstants constants;
  private final RandomGenerator random;
  private final RetryBudget retries;

  private @Nullable PeerEstimate[] peers = new @Nullable PeerEstimate[0];
  private int count;

  /// How many queries of all relaying nodes one unreported query of this node stands for.
  private double herd = 1;

  private double scoutsDue;
  private long scoutedNanos;
  private long revisitedNanos;

  /// @param random the source of all choices: a seeded one makes them repeatable
  public PheromoneRouter(RouterConstants constants, RandomGenerator random) {
    this(constants, random, new RetryBudget(constants.retryShare(), constants.retriesSavedMax()));
  }

  /// @param retries what [#mayRetry] takes from, where that of the constants does not fit
  public PheromoneRouter(RouterConstants constants, RandomGenerator random, RetryBudget retries) {
    this.constants = constants;
    this.random = random;
    this.retries = retries;
  }

  /// How many nodes relay to the same peers, this one included: they see what this one sees, and go
  /// where it goes.
  public void setRelayCount(int nodes) {
    herd = Math.max(1, Math.sqrt(constants.herdWeight() * nodes));
  }

  /// A peer that queries can go to from now on. Until something is heard of it, it is taken for an
  /// average one with so many workers.
  ///
  /// @param workers queries that it works on at a time: the cores that it told on joining
  /// @return its slot, the smallest that is free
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

  /// A peer that is gone. What is still on its way there need not be told of any more.
  public void remove(int slot) {
    peer(slot);
    peers[slot] = null;
    count--;
  }

  /// Corrects the number of queries that a peer works on at a time.
  public void resize(int slot, int workers) {
    peer(slot).resize(Math.max(1, workers));
  }

  /// A peer has said that it is leaving: it gets no query from now on.
  public void drain(int slot) {
    peer(slot).drain(true);
  }

  /// A peer that was leaving stays.
  public void undrain(int slot) {
    peer(slot).drain(false);
  }

  /// The peer to send a query to. Where all candidates are ejected, the best of them: an answer is
  /// less likely, but there is nothing else to try.
  ///
  /// @param candidates slots of the peers that can answer
  /// @param excluded a candidate that has been asked already, or [#NO_PEER]
  /// @return the slot, or [#NO_PEER] where every candidate is leaving, excluded or gone
  public int choose(int[] candidates, int excluded, long nowNanos) {
    if (candidates.length == 0) {
      return NO_PEER;
    }
    boolean all = candidates.length <= constants.sampleSize();
    int sample = all ? candidates.length : constants.sampleSize();
    int start = random.nextInt(candidates.length);
    int best = NO_PEER;
    boolean bestEjected = true;
    double bestNanos = Double.POSITIVE_INFINITY;
    for (int i = 0; i < sample; i++) {
      int index = all ? (start + i) % candidates.length : random.nextInt(candidates.length);
      int slot = candidates[index];
      PeerEstimate peer = slot == excluded || slot >= peers.length ? null : peers[slot];
      if (peer == null || peer.isDraining()) {
        continue;
      }
      boolean ejected = peer.isEjected(nowNanos);
      double nanos = peer.expectedNanos(nowNanos, herd);
      if (ejected == bestEjected ? nanos < bestNanos : bestEjected) {
        best = slot;
        bestEjected = ejected;
        bestNanos = nanos;
      }
    }
    return best;
  }

  /// A query goes to the peer that was chosen.
  public void sent(int slot, long nowNanos) {
    peer(slot).sent(nowNanos);
    retries.deposit();
    scoutsDue = Math.min(SCOUTS_DUE_MAX, scoutsDue + constants.scoutsPerQuery());
  }

  /// An answer has come. Ignored where the peer is gone.
  ///
  /// @param roundTripNanos from the query to its answer
  /// @param heldNanos the part of it that the peer had the query, by the peer's clock
  /// @param serviceNanos the time that the peer works on a query, by [LoadMeter]; 0: unknown
  /// @param queue the queries that the peer had when it answered, by [LoadMeter]
  public void answered(
      int slot, long nowNanos, long roundTripNanos, long heldNanos, long serviceNanos, int queue) {
    var peer = known(slot);
    if (peer != null) {
      peer.answered(nowNanos);
      peer.report(nowNanos, roundTripNanos, heldNanos, serviceNanos, queue);
    }
  }

  /// A query has failed. Ignored where the peer is gone.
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

  /// When to send a query to another peer as well, without giving the first one up: the peer has
  /// then told nothing, on whatever matter, for several times as long as its answer should take. To
  /// be asked again at that time, because news moves it. [#mayRetry] is to be asked, too.
  ///
  /// Each sending is told of by itself: [#sent], and in the end [#answered] or [#failed], also when
  /// the other one was faster: else a dead peer would look idle.
  ///
  /// @param sentNanos when the query went there
  public long lateNanos(int slot, long sentNanos, long nowNanos) {
    return peer(slot).lateNanos(sentNanos, nowNanos);
  }

  /// Whether a query that has failed or is late may be sent to another peer; if so, that is
  /// counted.
  public boolean mayRetry() {
    return retries.tryWithdraw();
  }

  /// The peer to send a scout to now, or [#NO_PEER]. To be asked after each query until it says
  /// nobody, and at times without queries. A scout asks for the peer's load and nothing else.
  public int nextScout(long nowNanos) {
    int waiting = nextToRevisit(nowNanos);
    if (waiting != NO_PEER) {
      return sendScout(waiting, nowNanos);
    }
    boolean idle = nowNanos - scoutedNanos >= constants.scoutIdleNanos();
    if ((scoutsDue < 1 && !idle) || count == 0) {
      return NO_PEER;
    }
    scoutsDue = Math.max(0, scoutsDue - 1);
    int one = anyPeer();
    return one == NO_PEER ? NO_PEER : sendScout(staler(one, anyPeer()), nowNanos);
  }

  private int sendScout(int slot, long nowNanos) {
    scoutedNanos = nowNanos;
    peer(slot).scouted(nowNanos);
    return slot;
  }

  /// A peer that comes back once it answers a scout, if its turn is now.
  private int nextToRevisit(long nowNanos) {
    if (nowNanos - revisitedNanos < REVISIT_NANOS) {
      return NO_PEER;
    }
    for (int slot = 0; slot < peers.length; slot++) {
      var peer = peers[slot];
      if (peer != null
          && peer.awaitsScout()
          && nowNanos - peer.lastContactNanos() >= REVISIT_NANOS) {
        return slot;
      }
    }
    revisitedNanos = nowNanos;
    return NO_PEER;
  }

  /// A peer that is not waited for already, or [#NO_PEER].
  private int anyPeer() {
    int start = random.nextInt(peers.length);
    for (int i = 0; i < peers.length; i++) {
      int slot = (start + i) % peers.length;
      var peer = peers[slot];
      if (peer != null && !peer.awaitsScout()) {
        return slot;
      }
    }
    return NO_PEER;
  }

  private int staler(int one, int other) {
    return peer(one).lastContactNanos() <= peer(other).lastContactNanos() ? one : other;
  }

  /// A scout is back; as [#answered].
  public void scouted(int slot, long nowNanos, long roundTripNanos, long serviceNanos, int queue) {
    var peer = known(slot);
    if (peer != null) {
      peer.report(nowNanos, roundTripNanos, 0, serviceNanos, queue);
    }
  }

  /// A scout got no answer. Counts as a failure of the peer.
  public void scoutFailed(int slot, long nowNanos, RelayFailure reason) {
    var peer = known(slot);
    if (peer != null) {
      countFailure(peer, nowNanos, reason);
    }
  }

  /// All trails, in the order of their slots. Allocates: for display.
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
      throw new NoSuchElementException("no peer " + slot);
    }
    return peer;
  }
}

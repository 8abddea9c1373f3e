package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.route.Pheromone;
import io.swarmdns.gossip.route.PheromoneRouter;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A peer, over all links that there are to it in time. Confined to the relaying thread.
final class RelayPeerState {
  private static final long BACKOFF_MIN_NANOS = 250_000_000;
  private static final int BACKOFF_DOUBLINGS_MAX = 2;

  /// A link that lasts for this time was worth opening.
  private static final long STABLE_LINK_NANOS = 10_000_000_000L;

  /// From opening a link until the peer has answered once.
  static final long JOIN_TIMEOUT_NANOS = 10_000_000_000L;

  /// Of a peer that has answered before: longer than any query waits.
  static final long REPLY_TIMEOUT_NANOS = 2_000_000_000L;

  /// How long a first link, or the replacement of a working one, is awaited by queries that the
  /// local copy could answer.
  static final long LINK_AWAITED_NANOS = 2_000_000_000L;

  /// Messages and answers on one link that fit nothing which this node has asked.
  private static final int UNEXPECTED_MAX = 100;

  private static final double NANOS_PER_MICRO = 1_000;

  private RelayPeer peer;
  private @Nullable RelayConnection connection;
  private int slot = PheromoneRouter.NO_PEER;
  private boolean draining;
  private int unexpected;
  private int linksLost;
  private long openedNanos;
  private long reconnectNanos;
  private OptionalLong awaitedUntilNanos = OptionalLong.empty();
  private Map<Integer, Long> edits = Map.of();
  private long answers;
  private long failures;

  /// It is to be linked at once.
  RelayPeerState(RelayPeer peer, long nowNanos) {
    this.peer = peer;
    reconnectNanos = nowNanos;
  }

  RelayPeer peer() {
    return peer;
  }

  void update(RelayPeer changed) {
    peer = changed;
  }

  /// Records the last edit of each group that the peer holds.
  ///
  /// @return whether the set of groups has changed
  boolean reported(Map<Integer, Long> applied) {
    boolean changed = !applied.keySet().equals(edits.keySet());
    edits = applied;
    return changed;
  }

  /// The groups that the peer serves according to gossip, or else according to its own report.
  Set<Integer> groups() {
    return peer.groups().isEmpty() ? edits.keySet() : peer.groups();
  }

  /// Whether the peer may have a copy of the group, current or not.
  boolean mayHold(int group) {
    return edits.containsKey(group) || groups().contains(group) || groups().isEmpty();
  }

  /// Whether the peer has this edit, or may turn out to have it once it is reachable again.
  boolean mayHave(int group, long edit) {
    return slot == PheromoneRouter.NO_PEER
        ? mayHold(group)
        : edits.getOrDefault(group, SeenEdits.NONE) >= edit;
  }

  /// Whether a link is expected shortly: there is none, and no attempt has failed or timed out. The
  /// wait for the first link begins with the first call, because a starting node connects some time
  /// before it accepts queries.
  boolean isAwaited(long nowNanos) {
    if (awaitedUntilNanos.isEmpty()) {
      awaitedUntilNanos = OptionalLong.of(nowNanos + LINK_AWAITED_NANOS);
    }
    return slot == PheromoneRouter.NO_PEER && nowNanos - awaitedUntilNanos.getAsLong() < 0;
  }

  /// The messages on the link that there is; null where there is none.
  @Nullable RelayConnection connection() {
    return connection;
  }

  /// The router's number of it; [PheromoneRouter#NO_PEER] until it has answered on the link that
  /// there is.
  int slot() {
    return slot;
  }

  boolean mayOpen(long nowNanos) {
    return connection == null && nowNanos - reconnectNanos >= 0;
  }

  void opened(RelayConnection newConnection, long nowNanos) {
    connection = newConnection;
    openedNanos = nowNanos;
    unexpected = 0;
  }

  /// Whether the link is of no use: the peer has not answered once, or not for a while.
  boolean isUnresponsive(long nowNanos) {
    return connection != null
        && (slot == PheromoneRouter.NO_PEER
            ? nowNanos - openedNanos >= JOIN_TIMEOUT_NANOS
            : connection.isSilentFor(REPLY_TIMEOUT_NANOS, nowNanos));
  }

  void joined(int newSlot) {
    slot = newSlot;
    draining = false;
  }

  /// The link has ended. Another one follows after a pause, the longer the more have ended soon.
  void lost(long nowNanos, RandomGenerator random) {
    awaitedUntilNanos =
        OptionalLong.of(slot == PheromoneRouter.NO_PEER ? nowNanos : nowNanos + LINK_AWAITED_NANOS);
    connection = null;
    slot = PheromoneRouter.NO_PEER;
    linksLost = nowNanos - openedNanos >= STABLE_LINK_NANOS ? 0 : linksLost + 1;
    long pause = BACKOFF_MIN_NANOS << Math.min(linksLost, BACKOFF_DOUBLINGS_MAX);
    reconnectNanos = nowNanos + pause / 2 + random.nextLong(pause / 2);
  }

  /// @return whether that is news
  boolean updateDraining(boolean leaving) {
    boolean changed = leaving != draining;
    draining = leaving;
    return changed;
  }

  /// It has said something that fits nothing.
  ///
  /// @return whether that was once too often
  boolean countUnexpected() {
    return ++unexpected > UNEXPECTED_MAX;
  }

  void answered() {
    answers++;
  }

  void failed() {
    failures++;
  }

  /// @param pheromone what the router knows of it; null while it knows nothing
  PeerPheromone pheromone(@Nullable Pheromone pheromone, long nowNanos) {
    return pheromone == null
        ? new PeerPheromone(
            peer.name(), false, 0, 0, 0, 0, 0, 0, false, false, answers, failures, peer.groups())
        : new PeerPheromone(
            peer.name(),
            true,
            pheromone.expectedNanos() / NANOS_PER_MICRO,
            pheromone.networkNanos() / NANOS_PER_MICRO,
            pheromone.serviceNanos() / NANOS_PER_MICRO,
            pheromone.queue(),
            pheromone.outstanding(),
            pheromone.failureRate(),
            pheromone.ejectedUntilNanos() - nowNanos > 0,
            pheromone.draining(),
            answers,
            failures,
            peer.groups());
  }
}

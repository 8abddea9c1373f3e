package io.swarmdns.routing.relay;

import io.swarmdns.routing.pheromone.Pheromone;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state of one relay peer, which persists across successive links. Confined to the relay
/// thread.
final class RelayPeerState {
  private static final long BACKOFF_MIN_NANOS = 250_000_000;
  private static final int BACKOFF_DOUBLINGS_MAX = 2;

  /// A link that lasts this long resets the reconnection backoff.
  private static final long STABLE_LINK_NANOS = 10_000_000_000L;

  /// The timeout from opening a link to the peer's first reply.
  static final long JOIN_TIMEOUT_NANOS = 10_000_000_000L;

  /// The timeout for later replies on a link. It is longer than the query timeout.
  static final long REPLY_TIMEOUT_NANOS = 2_000_000_000L;

  /// The maximum time that a query waits for a link if this node could also answer from its own,
  /// possibly outdated copy. The wait applies to a peer's first link, and to the replacement of a
  /// link that had been working.
  static final long LINK_AWAITED_NANOS = 2_000_000_000L;

  /// The maximum number of messages per link that match no request from this node.
  private static final int UNEXPECTED_MAX = 100;

  private static final double NANOS_PER_MICRO = 1_000;

  private final PeerProgress progress;
  private RelayPeer peer;
  private @Nullable RelayConnection connection;
  private int slot = PheromoneRouter.NO_PEER;
  private boolean draining;
  private int unexpected;
  private int linksLost;
  private long openedNanos;
  private long reconnectNanos;

  /// The last time at which a link worked, or gossip reported a change of the peer.
  private long lastSignNanos;

  private OptionalLong awaitedUntilNanos = OptionalLong.empty();
  private Map<Integer, Long> edits = Map.of();
  private long answers;
  private long failures;

  /// Creates the state of a new peer. Its first link may be opened immediately.
  RelayPeerState(RelayPeer peer, long nowNanos) {
    this.peer = peer;
    progress = new PeerProgress(nowNanos);
    reconnectNanos = nowNanos;
    lastSignNanos = nowNanos;
  }

  RelayPeer peer() {
    return peer;
  }

  PeerProgress progress() {
    return progress;
  }

  void update(RelayPeer changed, long nowNanos) {
    if (!changed.equals(peer)) {
      lastSignNanos = nowNanos;
    }
    peer = changed;
  }

  /// Returns whether a missing link is worth waiting for. In a longer outage, clients should try
  /// another server at once.
  boolean isLinking(long nowNanos) {
    return slot == PheromoneRouter.NO_PEER && nowNanos - lastSignNanos < JOIN_TIMEOUT_NANOS;
  }

  /// Records the last edit of each group that the peer holds.
  ///
  /// @return whether the set of groups has changed
  boolean reported(Map<Integer, Long> applied) {
    boolean changed = !applied.keySet().equals(edits.keySet());
    edits = applied;
    return changed;
  }

  /// Returns the peer's placement groups according to gossip. If gossip lists none, returns the
  /// groups that the peer has reported on the link.
  Set<Integer> groups() {
    return peer.groups().isEmpty() && peer.unconfirmed().isEmpty() ? edits.keySet() : peer.groups();
  }

  /// Returns whether gossip reports that the peer has opened the group, and so has read the
  /// placement of the zones.
  boolean isListedHolder(int group) {
    return peer.groups().contains(group) || peer.unconfirmed().contains(group);
  }

  PeerRoute route(Set<Integer> lagging) {
    var loaded = new HashSet<>(peer.groups());
    for (int group : peer.unconfirmed()) {
      if (edits.getOrDefault(group, SeenEdits.NONE) != SeenEdits.NONE) {
        loaded.add(group);
      }
    }
    return new PeerRoute(peer.name(), peer.address(), loaded, peer.groups(), lagging);
  }

  /// Returns whether the peer may have a copy of the group, even an outdated one.
  boolean mayHold(int group) {
    return edits.containsKey(group)
        || isListedHolder(group)
        || (groups().isEmpty() && peer.unconfirmed().isEmpty());
  }

  /// For a connected peer, returns whether the peer has applied this edit of the group. For a
  /// disconnected peer, returns whether the peer might have a copy of the group.
  boolean mayHave(int group, long edit) {
    return slot == PheromoneRouter.NO_PEER
        ? mayHold(group)
        : edits.getOrDefault(group, SeenEdits.NONE) >= edit;
  }

  /// Returns whether a link to this peer is expected shortly: no link is established, and no
  /// connection attempt has failed or timed out. The timeout for the first link starts at the first
  /// call of this method, because a starting node begins to connect some time before it accepts
  /// queries.
  boolean isAwaited(long nowNanos) {
    if (awaitedUntilNanos.isEmpty()) {
      awaitedUntilNanos = OptionalLong.of(nowNanos + LINK_AWAITED_NANOS);
    }
    return slot == PheromoneRouter.NO_PEER && nowNanos - awaitedUntilNanos.getAsLong() < 0;
  }

  /// Returns the state of the current link, or null if there is no link.
  @Nullable RelayConnection connection() {
    return connection;
  }

  /// Returns the peer's router slot, or [PheromoneRouter#NO_PEER] until the peer has replied on the
  /// current link.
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

  /// Returns whether the link has timed out waiting for the peer's first reply or a later one. The
  /// caller then replaces the connection. After a network partition, reconnecting is faster than
  /// waiting, because TCP backoff can delay retransmission for as long as the partition lasted.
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

  /// Records that the link has closed, and schedules the reconnection. The backoff grows with each
  /// consecutive short-lived link.
  void lost(long nowNanos, RandomGenerator random) {
    awaitedUntilNanos =
        OptionalLong.of(slot == PheromoneRouter.NO_PEER ? nowNanos : nowNanos + LINK_AWAITED_NANOS);
    if (slot != PheromoneRouter.NO_PEER) {
      lastSignNanos = nowNanos;
    }
    connection = null;
    slot = PheromoneRouter.NO_PEER;
    linksLost = nowNanos - openedNanos >= STABLE_LINK_NANOS ? 0 : linksLost + 1;
    long pause = BACKOFF_MIN_NANOS << Math.min(linksLost, BACKOFF_DOUBLINGS_MAX);
    reconnectNanos = nowNanos + pause / 2 + random.nextLong(pause / 2);
  }

  /// @return whether the draining state has changed
  boolean updateDraining(boolean leaving) {
    boolean changed = leaving != draining;
    draining = leaving;
    return changed;
  }

  /// Counts a message that matches no request.
  ///
  /// @return whether the limit for such messages is exceeded
  boolean countUnexpected() {
    return ++unexpected > UNEXPECTED_MAX;
  }

  void answered() {
    answers++;
  }

  void failed() {
    failures++;
  }

  /// @param pheromone the router's statistics for this peer, or null if the peer has no slot
  PeerPheromone pheromone(@Nullable Pheromone pheromone, Set<Integer> lagging, long nowNanos) {
    return pheromone == null
        ? new PeerPheromone(
            peer.name(),
            false,
            0,
            0,
            0,
            0,
            0,
            0,
            false,
            false,
            answers,
            failures,
            peer.groups(),
            lagging)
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
            peer.groups(),
            lagging);
  }
}

package io.swarmdns.routing.relay;

import io.swarmdns.proto.RelayedAnswers;
import io.swarmdns.routing.pheromone.PheromoneRouter;
import io.swarmdns.routing.pheromone.RelayFailure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the relay peers and their links, and reopens links that have closed.
///
/// On a new link, the peer sends an unsolicited load report as a greeting. This node then sends a
/// scout, and the peer's reply provides the first round-trip time. The peer is then added to the
/// router, and remains there until the link closes. Confined to the relay thread.
final class RelayPeerTable {
  private static final Logger LOG = LoggerFactory.getLogger(RelayPeerTable.class);
  private static final int[] NONE = {};

  private final PheromoneRouter router;
  private final RelayLink.Opener opener;
  private final LongSupplier clock;
  private final RandomGenerator random;
  private final BiConsumer<RelayPeerState, RelayedAnswers> received;
  private final Consumer<List<PendingQuery>> lost;

  private final Map<String, RelayPeerState> byName = new TreeMap<>();
  private @Nullable RelayPeerState[] bySlot = new @Nullable RelayPeerState[0];
  private Map<Integer, int[]> candidates = Map.of();

  /// @param received receives the messages from peers
  /// @param lost receives the queries that were unanswered when a link closed
  RelayPeerTable(
      PheromoneRouter router,
      RelayLink.Opener opener,
      LongSupplier clock,
      RandomGenerator random,
      BiConsumer<RelayPeerState, RelayedAnswers> received,
      Consumer<List<PendingQuery>> lost) {
    this.router = router;
    this.opener = opener;
    this.clock = clock;
    this.random = random;
    this.received = received;
    this.lost = lost;
  }

  Collection<RelayPeerState> all() {
    return byName.values();
  }

  /// Returns the slots of the peers that serve a placement group, except the lagging ones.
  int[] candidates(int group) {
    return candidates.getOrDefault(group, NONE);
  }

  /// Returns whether another peer is more current in a placement group than this linked peer, which
  /// therefore lags or is unconfirmed.
  boolean isOutranked(RelayPeerState peerState, int group) {
    int[] preferred = candidates(group);
    for (int slot : preferred) {
      if (slot == peerState.slot()) {
        return false;
      }
    }
    return peerState.slot() != PheromoneRouter.NO_PEER && preferred.length > 0;
  }

  /// Returns the groups that a linked peer serves, but in which another peer is more current.
  Set<Integer> laggingGroups(RelayPeerState peerState) {
    return peerState.groups().stream()
        .filter(group -> isOutranked(peerState, group))
        .collect(Collectors.toSet());
  }

  /// Returns whether a peer that serves a placement group is waiting for its link to be
  /// established.
  boolean isLinking(int group) {
    return byName.values().stream()
        .anyMatch(
            each -> each.isLinking(clock.getAsLong()) && each.peer().groups().contains(group));
  }

  /// Returns the slots of the peers that may have a copy of a placement group, even an outdated
  /// one.
  int[] holders(int group) {
    return byName.values().stream()
        .filter(each -> each.slot() != PheromoneRouter.NO_PEER && each.mayHold(group))
        .mapToInt(RelayPeerState::slot)
        .toArray();
  }

  /// Returns whether a link is expected shortly to a peer that may have a copy of a placement
  /// group.
  boolean isAwaited(int group, long nowNanos) {
    boolean awaited = false;
    // Do not stop at the first match: isAwaited starts each peer's timeout, and all timeouts must
    // start together.
    for (var peerState : byName.values()) {
      awaited |= peerState.isAwaited(nowNanos) && peerState.mayHold(group);
    }
    return awaited;
  }

  /// Returns whether any peer may have this edit of a placement group.
  boolean mayHave(int group, long edit) {
    return byName.values().stream().anyMatch(each -> each.mayHave(group, edit));
  }

  List<PeerRoute> ranking() {
    return router.ranking(clock.getAsLong()).stream()
        .map(this::at)
        .map(peerState -> peerState.route(laggingGroups(peerState)))
        .toList();
  }

  /// Runs an action at the peer's next reply, if its link is established.
  void probe(String name, Runnable onReply) {
    var peerState = byName.get(name);
    if (peerState != null && peerState.slot() != PheromoneRouter.NO_PEER) {
      connectionTo(peerState.slot()).probe(onReply, clock.getAsLong());
    }
  }

  /// Returns the peer in a router slot.
  RelayPeerState at(int slot) {
    return Objects.requireNonNull(bySlot[slot]);
  }

  /// Returns the link of the peer in a router slot.
  RelayConnection connectionTo(int slot) {
    return Objects.requireNonNull(at(slot).connection());
  }

  /// Replaces the set of peers. Closes the links to removed peers, and opens links to new ones.
  void set(Collection<RelayPeer> peers) {
    var wanted =
        peers.stream().collect(Collectors.toMap(RelayPeer::name, peer -> peer, (one, _) -> one));
    var gone = new ArrayList<RelayPeerState>();
    for (var known : byName.values()) {
      var peer = wanted.get(known.peer().name());
      if (peer == null || !peer.address().equals(known.peer().address())) {
        gone.add(known);
      } else {
        known.update(peer, clock.getAsLong());
        if (known.slot() != PheromoneRouter.NO_PEER) {
          router.resize(known.slot(), peer.cores());
        }
      }
    }
    byName.values().removeAll(gone);
    // Rebuild the index before disconnecting, so that queries in flight are retried only at the
    // remaining peers.
    indexByGroup();
    gone.forEach(this::disconnect);
    long now = clock.getAsLong();
    wanted.forEach(
        (name, peer) -> byName.computeIfAbsent(name, _ -> new RelayPeerState(peer, now)));
    router.setRelayCount(byName.size() + 1);
    indexByGroup();
    openLinks(now);
  }

  private void indexByGroup() {
    var holders = new HashMap<Integer, List<RelayPeerState>>();
    for (var peerState : byName.values()) {
      if (peerState.slot() != PheromoneRouter.NO_PEER) {
        for (int group : peerState.groups()) {
          holders.computeIfAbsent(group, _ -> new ArrayList<>()).add(peerState);
        }
      }
    }
    var slots = new HashMap<Integer, int[]>();
    holders.forEach((group, all) -> slots.put(group, mostCurrent(group, all)));
    candidates = slots;
  }

  /// A leader counts for more than a log index, because the log that a recovery has replaced can
  /// have the higher index.
  private static int[] mostCurrent(int group, List<RelayPeerState> holders) {
    var withLeader = prefer(holders, each -> !each.peer().leaderless().contains(group));
    var withEdits = prefer(withLeader, each -> !each.progress().lacksEdit(group));
    return withEdits.stream().mapToInt(RelayPeerState::slot).toArray();
  }

  /// Returns the holders that meet a condition, or all holders if none does.
  private static List<RelayPeerState> prefer(
      List<RelayPeerState> holders, Predicate<RelayPeerState> condition) {
    var preferred = holders.stream().filter(condition).toList();
    return preferred.isEmpty() ? holders : preferred;
  }

  /// Records the last edit of each group in a peer's reply.
  private void reported(RelayPeerState peerState, Map<Integer, Long> edits) {
    long now = clock.getAsLong();
    boolean hasOtherGroups = peerState.reported(edits);
    boolean hasOtherLag =
        peerState.progress().reported(edits, group -> settledEdit(group, now), now);
    if (hasOtherGroups || hasOtherLag) {
      indexByGroup();
    }
  }

  /// Returns the newest edit of a group that a linked peer had five seconds ago.
  private long settledEdit(int group, long nowNanos) {
    return byName.values().stream()
        .filter(each -> each.slot() != PheromoneRouter.NO_PEER)
        .mapToLong(each -> each.progress().settledEdit(group, nowNanos))
        .max()
        .orElse(SeenEdits.NONE);
  }

  /// Closes unresponsive links, and opens links to disconnected peers after their backoff.
  void openLinks(long nowNanos) {
    for (var peerState : byName.values()) {
      if (peerState.isUnresponsive(nowNanos)) {
        disconnect(peerState);
      }
      if (peerState.mayOpen(nowNanos)) {
        var link = opener.open(peerState.peer(), new PeerListener(peerState));
        peerState.opened(new RelayConnection(link), nowNanos);
      }
    }
  }

  private final class PeerListener implements RelayLink.Listener {
    private final RelayPeerState peerState;

    PeerListener(RelayPeerState peerState) {
      this.peerState = peerState;
    }

    @Override
    public void received(RelayedAnswers answers) {
      Objects.requireNonNull(peerState.connection()).markReceived();
      if (peerState.slot() == PheromoneRouter.NO_PEER && answers.getNumber() == 0) {
        greeted(peerState);
        return;
      }
      if (answers.getEditsCount() > 0) {
        reported(peerState, answers.getEditsMap());
      }
      if (peerState.slot() == PheromoneRouter.NO_PEER) {
        join(peerState);
      }
      received.accept(peerState, answers);
    }

    @Override
    public void ended() {
      linkClosed(peerState);
    }
  }

  private void greeted(RelayPeerState by) {
    var connection = Objects.requireNonNull(by.connection());
    if (by.countUnexpected()) {
      disconnect(by);
    } else if (!connection.awaitsAnswers()) {
      connection.send(clock.getAsLong());
    }
  }

  private void join(RelayPeerState peerState) {
    int slot = router.add(peerState.peer().cores(), clock.getAsLong());
    if (slot >= bySlot.length) {
      bySlot = Arrays.copyOf(bySlot, Math.max(4, 2 * slot));
    }
    bySlot[slot] = peerState;
    peerState.joined(slot);
    indexByGroup();
  }

  /// Records the outcome of one query in the peer's statistics and in the router.
  ///
  /// @param failure null if the peer answered
  void countOutcome(
      RelayPeerState from, @Nullable RelayFailure failure, PeerLoad report, long now) {
    if (failure != null) {
      countFailure(from.slot(), failure, now);
      return;
    }
    from.answered();
    router.answered(
        from.slot(),
        now,
        report.roundTripNanos(),
        report.heldNanos(),
        report.serviceNanos(),
        report.queue());
  }

  void countFailure(int slot, RelayFailure reason, long now) {
    at(slot).failed();
    router.failed(slot, now, reason);
  }

  /// Counts a message that matches no request, and disconnects a peer that sends too many.
  void countUnexpected(RelayPeerState from) {
    if (from.countUnexpected()) {
      disconnect(from, "it sent too many messages that match no request");
    }
  }

  /// Closes the link to a peer that has violated the relay protocol, and logs the reason.
  void disconnect(RelayPeerState on, String reason) {
    LOG.warn("temporarily disconnecting relay peer {}: {}", on.peer().name(), reason);
    disconnect(on);
  }

  /// Closes the link to a peer, if one is open.
  void disconnect(RelayPeerState peerState) {
    var connection = peerState.connection();
    if (connection != null) {
      connection.close();
      linkClosed(peerState);
    }
  }

  private void linkClosed(RelayPeerState peerState) {
    var connection = peerState.connection();
    if (connection == null) {
      return;
    }
    if (peerState.slot() != PheromoneRouter.NO_PEER) {
      router.remove(peerState.slot());
      bySlot[peerState.slot()] = null;
    }
    peerState.lost(clock.getAsLong(), random);
    indexByGroup();
    lost.accept(connection.queries());
  }
}

package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.route.PheromoneRouter;
import io.swarmdns.proto.RelayedAnswers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The peers that queries can be relayed to, and the links to them, opened again when they end. A
/// peer greets first, and is then asked for its load. When it has answered, the router knows it,
/// and how far away it is, until the link ends. Confined to the relaying thread.
final class RelayPeerTable {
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

  /// @param received takes what a peer says
  /// @param lost takes the queries that had no answer when a link ended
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

  /// The slots of the peers that can answer for a placement group.
  int[] candidates(int group) {
    return candidates.getOrDefault(group, NONE);
  }

  /// Whether a link is being opened to a peer that can answer for a placement group.
  boolean isLinking(int group) {
    return byName.values().stream()
        .anyMatch(
            each -> each.slot() == PheromoneRouter.NO_PEER && each.peer().groups().contains(group));
  }

  /// The slots of the peers that may have a copy of a placement group, current or not.
  int[] holders(int group) {
    return byName.values().stream()
        .filter(each -> each.slot() != PheromoneRouter.NO_PEER && each.mayHold(group))
        .mapToInt(RelayPeerState::slot)
        .toArray();
  }

  /// Whether a link is expected shortly to a peer that may have a copy of a placement group.
  boolean isAwaited(int group, long nowNanos) {
    boolean awaited = false;
    for (var neighbour : byName.values()) { // all of them, so that their waits begin together
      awaited |= neighbour.isAwaited(nowNanos) && neighbour.mayHold(group);
    }
    return awaited;
  }

  /// Whether any peer may have this edit of a placement group.
  boolean mayHave(int group, long edit) {
    return byName.values().stream().anyMatch(each -> each.mayHave(group, edit));
  }

  /// The peer that the router knows by this number.
  RelayPeerState at(int slot) {
    return Objects.requireNonNull(bySlot[slot]);
  }

  /// The link to it.
  RelayConnection connectionTo(int slot) {
    return Objects.requireNonNull(at(slot).connection());
  }

  /// These are the peers from now on.
  void set(Collection<RelayPeer> peers) {
    var wanted =
        peers.stream().collect(Collectors.toMap(RelayPeer::name, peer -> peer, (one, _) -> one));
    var gone = new ArrayList<RelayPeerState>();
    for (var known : byName.values()) {
      var peer = wanted.get(known.peer().name());
      if (peer == null || !peer.address().equals(known.peer().address())) {
        gone.add(known);
      } else {
        known.update(peer);
        if (known.slot() != PheromoneRouter.NO_PEER) {
          router.resize(known.slot(), peer.cores());
        }
      }
    }
    byName.values().removeAll(gone);
    indexByGroup(); // what is on its way to them must go to one that stays
    gone.forEach(this::disconnect);
    long now = clock.getAsLong();
    wanted.forEach(
        (name, peer) -> byName.computeIfAbsent(name, _ -> new RelayPeerState(peer, now)));
    router.setRelayCount(byName.size() + 1);
    indexByGroup();
    openLinks(now);
  }

  private void indexByGroup() {
    var slots = new HashMap<Integer, List<Integer>>();
    for (var neighbour : byName.values()) {
      if (neighbour.slot() != PheromoneRouter.NO_PEER) {
        for (int group : neighbour.groups()) {
          slots.computeIfAbsent(group, _ -> new ArrayList<>()).add(neighbour.slot());
        }
      }
    }
    candidates =
        slots.entrySet().stream()
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey,
                    entry -> entry.getValue().stream().mapToInt(slot -> slot).toArray()));
  }

  /// Opens links where there are none, and gives up those on which nobody answers.
  void openLinks(long nowNanos) {
    for (var neighbour : byName.values()) {
      if (neighbour.isUnresponsive(nowNanos)) {
        disconnect(neighbour);
      }
      if (neighbour.mayOpen(nowNanos)) {
        var link = opener.open(neighbour.peer(), new PeerListener(neighbour));
        neighbour.opened(new RelayConnection(link), nowNanos);
      }
    }
  }

  private final class PeerListener implements RelayLink.Listener {
    private final RelayPeerState neighbour;

    PeerListener(RelayPeerState neighbour) {
      this.neighbour = neighbour;
    }

    @Override
    public void received(RelayedAnswers answers) {
      Objects.requireNonNull(neighbour.connection()).markReceived();
      if (neighbour.slot() == PheromoneRouter.NO_PEER && answers.getNumber() == 0) {
        greeted(neighbour);
        return;
      }
      if (answers.getEditsCount() > 0 && neighbour.reported(answers.getEditsMap())) {
        indexByGroup();
      }
      if (neighbour.slot() == PheromoneRouter.NO_PEER) {
        join(neighbour);
      }
      received.accept(neighbour, answers);
    }

    @Override
    public void ended() {
      linkClosed(neighbour);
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

  private void join(RelayPeerState neighbour) {
    int slot = router.add(neighbour.peer().cores(), clock.getAsLong());
    if (slot >= bySlot.length) {
      bySlot = Arrays.copyOf(bySlot, Math.max(4, 2 * slot));
    }
    bySlot[slot] = neighbour;
    neighbour.joined(slot);
    indexByGroup();
  }

  /// Ends the link to a peer, if there is one.
  void disconnect(RelayPeerState neighbour) {
    var connection = neighbour.connection();
    if (connection != null) {
      connection.close();
      linkClosed(neighbour);
    }
  }

  private void linkClosed(RelayPeerState neighbour) {
    var connection = neighbour.connection();
    if (connection == null) {
      return;
    }
    if (neighbour.slot() != PheromoneRouter.NO_PEER) {
      router.remove(neighbour.slot());
      bySlot[neighbour.slot()] = null;
    }
    neighbour.lost(clock.getAsLong(), random);
    indexByGroup();
    lost.accept(connection.queries());
  }
}

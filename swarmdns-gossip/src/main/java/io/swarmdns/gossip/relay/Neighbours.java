package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.route.Router;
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
final class Neighbours {
  private static final int[] NONE = {};

  private final Router router;
  private final Link.Opener opener;
  private final LongSupplier clock;
  private final RandomGenerator random;
  private final BiConsumer<Neighbour, RelayedAnswers> received;
  private final Consumer<List<OpenQuery>> lost;

  private final Map<String, Neighbour> byName = new TreeMap<>();
  private @Nullable Neighbour[] bySlot = new @Nullable Neighbour[0];
  private Map<Integer, int[]> candidates = Map.of();

  /// @param received takes what a peer says
  /// @param lost takes the queries that had no answer when a link ended
  Neighbours(
      Router router,
      Link.Opener opener,
      LongSupplier clock,
      RandomGenerator random,
      BiConsumer<Neighbour, RelayedAnswers> received,
      Consumer<List<OpenQuery>> lost) {
    this.router = router;
    this.opener = opener;
    this.clock = clock;
    this.random = random;
    this.received = received;
    this.lost = lost;
  }

  Collection<Neighbour> all() {
    return byName.values();
  }

  /// The slots of the peers that can answer for a placement group.
  int[] candidates(int group) {
    return candidates.getOrDefault(group, NONE);
  }

  /// Whether a link is being opened to a peer that can answer for a placement group.
  boolean isLinking(int group) {
    return byName.values().stream()
        .anyMatch(each -> each.slot() == Router.NOBODY && each.peer().groups().contains(group));
  }

  /// The slots of the peers that may have a copy of a placement group, current or not.
  int[] holders(int group) {
    return byName.values().stream()
        .filter(each -> each.slot() != Router.NOBODY && each.mayHold(group))
        .mapToInt(Neighbour::slot)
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
  Neighbour at(int slot) {
    return Objects.requireNonNull(bySlot[slot]);
  }

  /// The link to it.
  Line lineTo(int slot) {
    return Objects.requireNonNull(at(slot).line());
  }

  /// These are the peers from now on.
  void set(Collection<RelayPeer> peers) {
    var wanted =
        peers.stream().collect(Collectors.toMap(RelayPeer::name, peer -> peer, (one, _) -> one));
    var gone = new ArrayList<Neighbour>();
    for (var known : byName.values()) {
      var peer = wanted.get(known.peer().name());
      if (peer == null || !peer.address().equals(known.peer().address())) {
        gone.add(known);
      } else {
        known.become(peer);
        if (known.slot() != Router.NOBODY) {
          router.resize(known.slot(), peer.cores());
        }
      }
    }
    byName.values().removeAll(gone);
    sortIntoGroups(); // what is on its way to them must go to one that stays
    gone.forEach(this::end);
    long now = clock.getAsLong();
    wanted.forEach((name, peer) -> byName.computeIfAbsent(name, _ -> new Neighbour(peer, now)));
    router.relays(byName.size() + 1);
    sortIntoGroups();
    openLinks(now);
  }

  private void sortIntoGroups() {
    var slots = new HashMap<Integer, List<Integer>>();
    for (var neighbour : byName.values()) {
      if (neighbour.slot() != Router.NOBODY) {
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
      if (neighbour.isMute(nowNanos)) {
        end(neighbour);
      }
      if (neighbour.mayOpen(nowNanos)) {
        var link = opener.open(neighbour.peer(), new EventsOf(neighbour));
        neighbour.opened(new Line(link), nowNanos);
      }
    }
  }

  private final class EventsOf implements Link.Events {
    private final Neighbour neighbour;

    EventsOf(Neighbour neighbour) {
      this.neighbour = neighbour;
    }

    @Override
    public void received(RelayedAnswers answers) {
      Objects.requireNonNull(neighbour.line()).heard();
      if (neighbour.slot() == Router.NOBODY && answers.getNumber() == 0) {
        greeted(neighbour);
        return;
      }
      if (answers.getEditsCount() > 0 && neighbour.reported(answers.getEditsMap())) {
        sortIntoGroups();
      }
      if (neighbour.slot() == Router.NOBODY) {
        join(neighbour);
      }
      received.accept(neighbour, answers);
    }

    @Override
    public void ended() {
      forget(neighbour);
    }
  }

  private void greeted(Neighbour by) {
    var line = Objects.requireNonNull(by.line());
    if (by.saidUnfit()) {
      end(by);
    } else if (!line.awaitsAnswers()) {
      line.send(clock.getAsLong());
    }
  }

  private void join(Neighbour neighbour) {
    int slot = router.add(neighbour.peer().cores(), clock.getAsLong());
    if (slot >= bySlot.length) {
      bySlot = Arrays.copyOf(bySlot, Math.max(4, 2 * slot));
    }
    bySlot[slot] = neighbour;
    neighbour.joined(slot);
    sortIntoGroups();
  }

  /// Ends the link to a peer, if there is one.
  void end(Neighbour neighbour) {
    var line = neighbour.line();
    if (line != null) {
      line.end();
      forget(neighbour);
    }
  }

  private void forget(Neighbour neighbour) {
    var line = neighbour.line();
    if (line == null) {
      return;
    }
    if (neighbour.slot() != Router.NOBODY) {
      router.remove(neighbour.slot());
      bySlot[neighbour.slot()] = null;
    }
    neighbour.lost(clock.getAsLong(), random);
    sortIntoGroups();
    lost.accept(line.queries());
  }
}

package io.swarmdns.authority.submit;

import io.swarmdns.proto.PlacedZone;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What edits and moves have left in a placement group that were interrupted: known by being so for
/// longer than any of them takes. Belongs to one thread.
final class Strays {
  /// An upload may take five minutes, and be asked for again.
  static final Duration PATIENCE = Duration.ofMinutes(15);

  /// When each was seen first.
  private final Map<Stray, Long> sinceMillis = new HashMap<>();

  /// Something that does not belong together.
  sealed interface Stray {
    DomainName origin();
  }

  /// A name that was taken for a zone that was not made, or is gone.
  record Name(DomainName origin, PlacedZone placed) implements Stray {}

  /// A zone that was made, and nobody was told.
  record Untold(DomainName origin, PlacedZone placed) implements Stray {}

  /// A zone whose name is free, so that no node looks for it here.
  record Nameless(DomainName origin) implements Stray {}

  /// A copy of a zone that is elsewhere, of which no move knows any more.
  record Copy(DomainName origin, PlacedZone placed) implements Stray {}

  /// A move that nobody goes on with.
  record Move(DomainName origin, PlacedZone placed) implements Stray {}

  /// What keeps a zone for a move that is over.
  record Mark(DomainName origin, PlacedZone mark) implements Stray {}

  /// What does not belong together now; some of it is an edit under way.
  ///
  /// @param group its number, 0 for that which all nodes hold
  /// @param placed where the swarm has its zones
  /// @param zones that the group has
  /// @param marks of the group's own
  static Set<Stray> in(
      int group,
      Map<DomainName, PlacedZone> placed,
      Collection<DomainName> zones,
      Map<DomainName, PlacedZone> marks) {
    var strays = new HashSet<Stray>();
    var there = new HashSet<>(zones);
    placed.forEach((origin, place) -> {
      boolean isThere = there.remove(origin);
      if (place.getGroup() == group) {
        if (!place.getMove().isEmpty()) {
          strays.add(new Move(origin, place));
        } else if (!isThere) {
          strays.add(new Name(origin, place));
        } else if (!place.getMaker().isEmpty()) {
          strays.add(new Untold(origin, place));
        }
      } else if (isThere && place.getMove().isEmpty() && place.getMaker().isEmpty()) {
        strays.add(new Copy(origin, place));
      }
    });
    if (group != 0) {
      there.forEach(origin -> strays.add(new Nameless(origin)));
      marks.forEach((origin, mark) -> {
        var place = placed.getOrDefault(origin, PlacedZone.getDefaultInstance());
        if (!place.getMove().equals(mark.getMove())) {
          strays.add(new Mark(origin, mark));
        }
      });
    }
    return strays;
  }

  /// Those that have been there for long enough.
  List<Stray> due(Set<Stray> now, long nowMillis) {
    sinceMillis.keySet().retainAll(now);
    now.forEach(stray -> sinceMillis.putIfAbsent(stray, nowMillis));
    return now.stream()
        .filter(
            stray -> nowMillis - sinceMillis.getOrDefault(stray, nowMillis) >= PATIENCE.toMillis())
        .toList();
  }
}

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
final class Orphans {
  /// An upload may take five minutes, and be asked for again.
  static final Duration GRACE_PERIOD = Duration.ofMinutes(15);

  /// When each was seen first.
  private final Map<Orphan, Long> sinceMillis = new HashMap<>();

  /// Something that does not belong together.
  sealed interface Orphan {
    DomainName origin();
  }

  /// A name that was taken for a zone that was not made, or is gone.
  record UnusedName(DomainName origin, PlacedZone placed) implements Orphan {}

  /// A zone that was made, and nobody was told.
  record UnpublishedZone(DomainName origin, PlacedZone placed) implements Orphan {}

  /// A zone whose name is free, so that no node looks for it here.
  record UnregisteredZone(DomainName origin) implements Orphan {}

  /// A copy of a zone that is elsewhere, of which no move knows any more.
  record StaleCopy(DomainName origin, PlacedZone placed) implements Orphan {}

  /// A move that nobody goes on with.
  record StalledMove(DomainName origin, PlacedZone placed) implements Orphan {}

  /// What keeps a zone for a move that is over.
  record StaleMoveMark(DomainName origin, PlacedZone mark) implements Orphan {}

  /// What does not belong together now; some of it is an edit under way.
  ///
  /// @param group its number, 0 for that which all nodes hold
  /// @param placed where the swarm has its zones
  /// @param zones that the group has
  /// @param marks of the group's own
  static Set<Orphan> find(
      int group,
      Map<DomainName, PlacedZone> placed,
      Collection<DomainName> zones,
      Map<DomainName, PlacedZone> marks) {
    var orphans = new HashSet<Orphan>();
    var there = new HashSet<>(zones);
    placed.forEach((origin, place) -> {
      boolean isThere = there.remove(origin);
      if (place.getGroup() == group) {
        if (!place.getMove().isEmpty()) {
          orphans.add(new StalledMove(origin, place));
        } else if (!isThere) {
          orphans.add(new UnusedName(origin, place));
        } else if (!place.getMaker().isEmpty()) {
          orphans.add(new UnpublishedZone(origin, place));
        }
      } else if (isThere && place.getMove().isEmpty() && place.getMaker().isEmpty()) {
        orphans.add(new StaleCopy(origin, place));
      }
    });
    if (group != 0) {
      there.forEach(origin -> orphans.add(new UnregisteredZone(origin)));
      marks.forEach((origin, mark) -> {
        var place = placed.getOrDefault(origin, PlacedZone.getDefaultInstance());
        if (!place.getMove().equals(mark.getMove())) {
          orphans.add(new StaleMoveMark(origin, mark));
        }
      });
    }
    return orphans;
  }

  /// Those that have been there for long enough.
  List<Orphan> due(Set<Orphan> now, long nowMillis) {
    sinceMillis.keySet().retainAll(now);
    now.forEach(orphan -> sinceMillis.putIfAbsent(orphan, nowMillis));
    return now.stream()
        .filter(orphan ->
            nowMillis - sinceMillis.getOrDefault(orphan, nowMillis) >= GRACE_PERIOD.toMillis())
        .toList();
  }
}

package io.swarmdns.authority.submit;

import io.swarmdns.proto.PlacedZone;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the inconsistencies that interrupted edits and zone moves leave in a placement group. An
/// inconsistency counts as an orphan once it has lasted longer than any edit or move takes.
/// Confined to one thread.
final class Orphans {
  /// How long an inconsistency must last before it is repaired. The period allows for an upload
  /// that takes five minutes and is then retried.
  static final Duration GRACE_PERIOD = Duration.ofMinutes(15);

  /// The time at which each inconsistency was first seen.
  private final Map<Orphan, Long> sinceMillis = new HashMap<>();

  /// An inconsistency between the recorded placement of a zone and the content of a placement
  /// group.
  sealed interface Orphan {
    ZoneId zone();
  }

  /// A name that is reserved for a zone that was never created or has been deleted.
  record UnusedName(ZoneId zone, PlacedZone placed) implements Orphan {}

  /// A zone that was created, but is still marked as being created, so other nodes do not route
  /// queries to it.
  record UnpublishedZone(ZoneId zone, PlacedZone placed) implements Orphan {}

  /// A zone that is stored in this placement group but has no recorded placement, so other nodes
  /// cannot find the zone.
  record UnregisteredZone(ZoneId zone) implements Orphan {}

  /// A leftover copy of a zone that belongs to another placement group, with no move in progress
  /// that would remove the copy.
  record StaleCopy(ZoneId zone, PlacedZone placed) implements Orphan {}

  /// DNSSEC keys that are still assigned to the name of a deleted zone.
  record LeftoverKeys(ZoneId zone) implements Orphan {}

  /// Returns the current inconsistencies. Some of them might belong to operations that are still in
  /// progress.
  ///
  /// @param group the placement group's number; 0 for the group that all nodes hold
  /// @param placed the zone placements in the cluster-wide settings
  /// @param zones the zones that the group contains
  static Set<Orphan> find(int group, Map<ZoneId, PlacedZone> placed, Collection<ZoneId> zones) {
    var orphans = new HashSet<Orphan>();
    var there = new HashSet<>(zones);
    placed.forEach((zone, place) -> {
      boolean isThere = there.remove(zone);
      if (!place.getMove().isEmpty()) {
        return; // The leader is completing the move.
      }
      if (place.getGroup() == group) {
        if (!isThere) {
          orphans.add(new UnusedName(zone, place));
        } else if (!place.getMaker().isEmpty()) {
          orphans.add(new UnpublishedZone(zone, place));
        }
      } else if (isThere && place.getMaker().isEmpty()) {
        orphans.add(new StaleCopy(zone, place));
      }
    });
    if (group != 0) {
      there.forEach(zone -> orphans.add(new UnregisteredZone(zone)));
    }
    return orphans;
  }

  /// Returns the current inconsistencies that have outlasted the grace period.
  List<Orphan> due(Set<Orphan> now, long nowMillis) {
    sinceMillis.keySet().retainAll(now);
    now.forEach(orphan -> sinceMillis.putIfAbsent(orphan, nowMillis));
    return now.stream()
        .filter(orphan ->
            nowMillis - sinceMillis.getOrDefault(orphan, nowMillis) >= GRACE_PERIOD.toMillis())
        .toList();
  }
}

package io.swarmdns.cluster.health;

import io.swarmdns.zone.steer.Drains;
import io.swarmdns.zone.steer.Pool;
import io.swarmdns.zone.steer.Target;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A pool with its name in metrics and warnings.
///
/// @param label the pool's name; for a pool that exists only in a zone, followed by the first owner
///   name that uses the pool
/// @param isHidden whether only a private zone or a zone in a view has the pool, so that the
///   metrics must not name it
public record KnownPool(String label, Pool pool, boolean isHidden) {
  public KnownPool(String label, Pool pool) {
    this(label, pool, false);
  }

  KnownPool withDrains(Drains drains) {
    var targets =
        pool.targets().stream()
            .map(target ->
                drains.covers(pool, target, List.of())
                    ? new Target(target.host(), target.weight(), Target.State.DOWN)
                    : target)
            .toList();
    return new KnownPool(
        label,
        new Pool(pool.name(), targets, pool.check(), pool.minimum(), pool.mode(), pool.details()),
        isHidden);
  }

  private record Member(String label, String host) {}

  /// Returns the former ID of each check that has been edited, by its new ID. Pools of different
  /// zones can have the same label, so a check counts as edited only if its former ID is gone.
  static Map<Long, Long> predecessors(List<KnownPool> before, List<KnownPool> after) {
    var former = checkIds(before);
    var predecessors = new HashMap<Long, Long>();
    checkIds(after)
        .forEach((member, ids) -> {
          var formerIds = former.getOrDefault(member, Set.of());
          var gone = formerIds.stream().filter(id -> !ids.contains(id)).toList();
          var added = ids.stream().filter(id -> !formerIds.contains(id)).toList();
          if (gone.size() == 1 && added.size() == 1) {
            predecessors.put(added.getFirst(), gone.getFirst());
          }
        });
    return predecessors;
  }

  private static Map<Member, Set<Long>> checkIds(List<KnownPool> pools) {
    var ids = new HashMap<Member, Set<Long>>();
    for (var known : pools) {
      for (var target : known.pool.targets()) {
        var ofMember =
            ids.computeIfAbsent(new Member(known.label, target.host()), _ -> new HashSet<>());
        known.pool.checkOf(target).ifPresent(check -> ofMember.add(check.id()));
      }
    }
    return ids;
  }
}

package io.swarmdns.admin.guard;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.guard.ZoneNeighbours;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/// Looks up single names in any placement group, as the clients of one zone would. Blocks; not
/// thread-safe.
public final class ClusterNames implements Function<DomainName, TargetState> {
  private static final int CACHED_MAX = 10_000;

  private final AdminContext context;
  private final NameLookups lookups;
  private final ZoneId zone;
  private final Predicate<ZoneId> isVisible;
  private final Map<DomainName, TargetState> cache = new HashMap<>();
  private final Set<Integer> unavailableGroups = new TreeSet<>();

  /// @param isVisible the names in all other zones are unknown
  public ClusterNames(
      AdminContext context, NameLookups lookups, ZoneId zone, Predicate<ZoneId> isVisible) {
    this.context = context;
    this.lookups = lookups;
    this.zone = zone;
    this.isVisible = isVisible;
  }

  @Override
  public TargetState apply(DomainName name) {
    if (cache.size() >= CACHED_MAX) {
      cache.clear();
    }
    return cache.computeIfAbsent(
        name,
        _ ->
            ZoneNeighbours.closest(context.state(), zone, name)
                .filter(isVisible)
                .flatMap(holder -> lookUp(holder, name))
                .orElse(TargetState.getDefaultInstance()));
  }

  private Optional<TargetState> lookUp(ZoneId holder, DomainName name) {
    int group = context.locator().groupOf(holder).orElse(0);
    var request =
        NameLookup.newBuilder()
            .setOrigin(holder.toString())
            .setGroup(group)
            .addTargets(name.toString())
            .build();
    var reply =
        unavailableGroups.contains(group)
            ? Optional.<NameLookupReply>empty()
            : lookups.inAllZones(request);
    if (reply.isEmpty()) {
      unavailableGroups.add(group);
    }
    return reply.map(found -> found.getTargets(0));
  }

  /// Describes the lookups that have failed so far.
  public List<String> unavailable() {
    return unavailableGroups.stream()
        .map(
            "the targets in placement group %d were not checked, because it is unavailable"
                ::formatted)
        .toList();
  }
}

package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.Requesters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Makes up for the grants of a zone that would hold for all zones below it, too.
///
/// Whoever may do something to the upper one alone gets an exception for the lower one. But an
/// exception wins over every grant, so where it would refuse somebody who may, the upper zone's
/// grant is made smaller instead.
///
/// @param exceptions who may not, and for which zones
/// @param wanted what is left for grants, by zone
record SubzoneExceptions(
    Map<GrantCondition, List<String>> exceptions, Map<String, Requesters> wanted) {
  /// @param wanted who may, by zone
  /// @param others zones that the swarm has already: what holds for them stays as it is
  /// @param granted zones that need no new grant
  static SubzoneExceptions of(
      Map<String, Requesters> wanted,
      Set<String> others,
      Set<String> granted,
      AddressSet nodes,
      GrantPlan.Notes notes) {
    return new Search(wanted, others, granted, Requesters.from(nodes), notes).compute();
  }

  private static final class Search {
    private final Map<String, Requesters> wanted;
    private final Set<String> others;
    private final Set<String> granted;
    private final Requesters nodes;
    private final GrantPlan.Notes notes;
    private final Map<GrantCondition, List<String>> exceptions = new TreeMap<>();
    private final Map<String, Requesters> remaining;

    /// By zone all of them below it.
    private final Map<String, List<String>> below = new HashMap<>();

    Search(
        Map<String, Requesters> wanted,
        Set<String> others,
        Set<String> granted,
        Requesters nodes,
        GrantPlan.Notes notes) {
      this.wanted = wanted;
      this.others = others;
      this.granted = granted;
      this.nodes = nodes;
      this.notes = notes;
      remaining = new TreeMap<>(wanted);
      Stream.concat(wanted.keySet().stream(), others.stream())
          .forEach(zone ->
              ZoneHierarchy.ancestors(zone)
                  .forEach(
                      above -> below.computeIfAbsent(above, _ -> new ArrayList<>()).add(zone)));
    }

    SubzoneExceptions compute() {
      wanted.forEach((zone, requesters) ->
          ZoneHierarchy.ancestors(zone)
              .filter(wanted::containsKey)
              .forEach(above -> compare(above, zone, requesters)));
      for (var zone : others) {
        ZoneHierarchy.ancestors(zone)
            .filter(remaining::containsKey)
            .forEach(above -> narrow(above, zone));
      }
      return new SubzoneExceptions(exceptions, remaining);
    }

    private Requesters allowed(String zone) {
      return wanted.getOrDefault(zone, Requesters.NOBODY);
    }

    private void compare(String above, String zone, Requesters requesters) {
      var tooMany = allowed(above).minus(nodes).minus(requesters);
      if (tooMany.isNobody()) {
        return;
      }
      var conditions =
          isAllowed(zone, Requesters.ANYBODY)
              ? GrantCondition.of(tooMany, AddressSet.NONE)
              : List.of(GrantCondition.EVERYBODY);
      var refused =
          conditions.stream()
              .map(GrantCondition::toRequesters)
              .reduce(Requesters.NOBODY, Requesters::or);
      if (!tooMany.isWithin(refused) || isAllowed(zone, refused) || hasOthers(zone)) {
        narrow(above, zone);
        return;
      }
      for (var condition : conditions) {
        var zones = exceptions.computeIfAbsent(condition, _ -> new ArrayList<>());
        if (!zones.contains(zone)) {
          zones.add(zone);
        }
      }
    }

    /// Whether any of these may do it to the zone or one below it.
    private boolean isAllowed(String zone, Requesters these) {
      return Stream.concat(Stream.of(zone), below.getOrDefault(zone, List.of()).stream())
          .anyMatch(each -> !allowed(each).minus(nodes).and(these).isNobody());
    }

    private boolean hasOthers(String zone) {
      return below.getOrDefault(zone, List.of()).stream().anyMatch(others::contains);
    }

    private void narrow(String above, String zone) {
      var before = remaining.getOrDefault(above, Requesters.NOBODY);
      if (!granted.contains(above) && !before.minus(nodes).isWithin(allowed(zone))) {
        notes.add(above, "a grant would hold for " + zone + ", too");
        remaining.put(above, before.and(allowed(zone)));
      }
    }
  }
}

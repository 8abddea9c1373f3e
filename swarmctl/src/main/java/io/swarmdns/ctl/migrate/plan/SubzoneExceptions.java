package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.Requesters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Prevents imported grants from allowing too much. The risk arises because a grant for a zone also
/// applies to all public zones below that zone.
///
/// A client that is allowed for a parent zone but not for a child zone gets an exception, which
/// denies access to the child zone. An exception overrides every grant, however. If the exception
/// would also block a client that should have access, the parent zone's grant is narrowed instead.
///
/// An exception also expresses an ACL that rejects one TSIG key from otherwise allowed addresses.
///
/// @param exceptions the clients to deny, each with the zones for which they are denied
/// @param wanted for each zone, the clients that still get a grant
record SubzoneExceptions(
    Map<GrantCondition, List<String>> exceptions, Map<String, Requesters> wanted) {
  /// Computes the exceptions and the narrowed grants.
  ///
  /// @param granted the zones that need no new grant
  static SubzoneExceptions of(GrantPlan plan, Set<String> granted) {
    return new Search(plan, granted).compute();
  }

  private static final class Search {
    private final Map<String, Requesters> wanted;
    private final Map<String, Requesters> restricted;
    private final Set<String> others;
    private final Set<String> privateZones;
    private final Set<String> granted;
    private final Requesters nodes;
    private final GrantPlan.Notes notes;
    private final Map<GrantCondition, List<String>> exceptions = new TreeMap<>();
    private final Map<String, Requesters> remaining;

    /// For each name, all zones below that name.
    private final Map<String, List<String>> below = new HashMap<>();

    Search(GrantPlan plan, Set<String> granted) {
      wanted = plan.wanted();
      restricted = plan.restricted();
      others = plan.others();
      privateZones = plan.privateZones();
      this.granted = granted;
      nodes = Requesters.from(plan.nodes());
      notes = plan.notes();
      remaining = new TreeMap<>(wanted);
      Stream.concat(wanted.keySet().stream(), others.stream())
          .forEach(zone ->
              ZoneHierarchy.ancestors(zone)
                  .forEach(
                      above -> below.computeIfAbsent(above, _ -> new ArrayList<>()).add(zone)));
    }

    SubzoneExceptions compute() {
      wanted.forEach(this::exceptKeys);
      wanted.forEach((zone, requesters) ->
          covering(zone)
              .filter(wanted::containsKey)
              .forEach(above -> compare(above, zone, requesters)));
      for (var zone : others) {
        covering(zone).filter(remaining::containsKey).forEach(above -> narrow(above, zone));
      }
      return new SubzoneExceptions(exceptions, remaining);
    }

    /// Returns the other names whose grants would apply to a zone.
    private Stream<String> covering(String zone) {
      return privateZones.contains(zone) ? Stream.empty() : ZoneHierarchy.ancestors(zone);
    }

    private void exceptKeys(String zone, Requesters allowed) {
      var rejected = Requesters.from(allowed.others()).minus(allowed);
      if (!rejected.isNobody() && !isAllowed(zone, rejected) && !hasOthers(zone)) {
        except(GrantCondition.of(rejected, AddressSet.NONE), zone);
        remaining.put(zone, allowed.or(rejected));
      }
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
      } else {
        except(conditions, zone);
      }
    }

    private void except(List<GrantCondition> conditions, String zone) {
      for (var condition : conditions) {
        var zones = exceptions.computeIfAbsent(condition, _ -> new ArrayList<>());
        if (!zones.contains(zone)) {
          zones.add(zone);
        }
      }
    }

    /// Returns whether any of these clients is allowed for the zone or for a zone below it.
    private boolean isAllowed(String zone, Requesters these) {
      return Stream.concat(Stream.of(zone), below.getOrDefault(zone, List.of()).stream())
          .map(each -> allowed(each).or(restricted.getOrDefault(each, Requesters.NOBODY)))
          .anyMatch(clients -> !clients.minus(nodes).and(these).isNobody());
    }

    private boolean hasOthers(String zone) {
      return below.getOrDefault(zone, List.of()).stream().anyMatch(others::contains);
    }

    private void narrow(String above, String zone) {
      var before = remaining.getOrDefault(above, Requesters.NOBODY);
      if (!granted.contains(above) && !before.minus(nodes).isWithin(allowed(zone))) {
        notes.add(above, "a grant would also apply to " + zone);
        remaining.put(above, before.and(allowed(zone)));
      }
    }
  }
}

package io.swarmdns.admin.lookup;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.guard.TargetStates;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.proto.NameLookupReply.TargetState;
import io.swarmdns.proto.TemporaryName;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The zones of the cluster before or after a request: the planned zones, and the stored zones for
/// all other names. Names are looked up as if the hidden zones did not exist, so that no result
/// reveals them. Blocks; not thread-safe.
public final class ClusterView {
  /// The longest chain of aliases that is followed.
  public static final int HOPS_MAX = 16;

  private final AdminContext context;
  private final StoredNames stored;
  private final PlannedZones plan;
  private final Side side;
  private final Predicate<ZoneId> isReadable;
  private final Map<ZoneId, Optional<ZoneTargetLookup>> plannedNames = new HashMap<>();

  /// The result of a lookup.
  ///
  /// @param zone the zone that has decided; empty if the name is outside the cluster
  /// @param privateZone a private zone that has other data for the name, which the public cannot
  ///   query
  public record Result(Optional<ZoneId> zone, TargetState state, Optional<ZoneId> privateZone) {
    private static final Result OUTSIDE =
        new Result(Optional.empty(), TargetState.getDefaultInstance(), Optional.empty());
  }

  /// @param isReadable selects the zones that the caller may read; public zones are always visible
  public ClusterView(
      StoredNames stored, PlannedZones plan, Side side, Predicate<ZoneId> isReadable) {
    this.stored = stored;
    this.plan = plan;
    this.side = side;
    this.isReadable = isReadable;
    context = stored.context();
  }

  /// Looks up a name as the clients of a zone would.
  public Result lookUp(ZoneId from, DomainName name) {
    stored.recordLookup(name);
    var zone = closest(from, name, this::isVisible);
    if (zone.isEmpty()) {
      return Result.OUTSIDE;
    }
    var state = state(zone.get(), name);
    // Most clients of a public zone have no query grant for a private zone.
    var publicZone =
        isPublic(from) && !isPublic(zone.get())
            ? closest(from, name, this::isPublic)
            : Optional.<ZoneId>empty();
    if (publicZone.isPresent() && state.getKind() != Kind.NXDOMAIN) {
      var publicState = state(publicZone.get(), name);
      if (publicState.getKind() != Kind.DELEGATED) {
        return new Result(publicZone, publicState, zone);
      }
    }
    return new Result(zone, state, Optional.empty());
  }

  /// Returns the timed change until whose revert a name exists, unless it is in a planned zone.
  public Optional<TemporaryName> temporary(ZoneId from, DomainName name) {
    return closest(from, name, this::isVisible)
        .map(zone -> inheritsInPlan(zone, name) ? ZoneId.of(zone.origin()) : zone)
        .filter(zone -> plan.find(zone).isEmpty())
        .map(zone -> stored.state(zone, name))
        .filter(TargetState::hasTemporary)
        .map(TargetState::getTemporary);
  }

  private boolean inheritsInPlan(ZoneId zone, DomainName name) {
    return plan.find(zone)
        .flatMap(it -> it.version(side))
        .filter(it -> NameLookups.inheritsAll(it, name))
        .isPresent();
  }

  /// Returns the state at the end of a chain of the given kinds of aliases.
  public TargetState follow(ZoneId from, DomainName name, Set<Kind> aliases) {
    var state = lookUp(from, name).state();
    for (int hops = 1; hops < HOPS_MAX && aliases.contains(state.getKind()); hops++) {
      state = lookUp(from, DomainName.parse(state.getNext())).state();
    }
    return state;
  }

  /// Prepares the lookups of up to [NameLookups#NAMES_MAX] names, with one call for each zone.
  public void prefetch(ZoneId from, Collection<DomainName> names) {
    var byZone = new HashMap<ZoneId, List<DomainName>>();
    for (var name : names) {
      closest(from, name, this::isVisible)
          .filter(zone -> plan.find(zone).isEmpty())
          .ifPresent(zone -> byZone.computeIfAbsent(zone, _ -> new ArrayList<>()).add(name));
    }
    byZone.forEach(stored::prefetch);
  }

  /// Whether some clients of an internal zone get the name from a zone that [#lookUp] ignores.
  public boolean isInHiddenZone(ZoneId from, DomainName name) {
    return !isPublic(from)
        && closest(from, name, _ -> true).filter(it -> !isVisible(it)).isPresent();
  }

  public boolean isPublic(ZoneId zone) {
    if (!zone.isInDefaultView() || plan.isPrivate(zone)) {
      return false;
    }
    return !ZoneVisibility.isPrivate(context.clusterSettings(), zone)
        && !context.served().isPrivate(zone);
  }

  private boolean isVisible(ZoneId zone) {
    return isReadable.test(zone)
        || isPublic(zone)
        || plan.find(zone).filter(it -> it.kind() != PlannedZone.Kind.INHERITED).isPresent();
  }

  private Optional<ZoneId> closest(ZoneId from, DomainName name, Predicate<ZoneId> isEligible) {
    return ViewSettings.views(context.clusterSettings())
        .closest(from.view(), name, zone -> exists(zone) && isEligible.test(zone));
  }

  private boolean exists(ZoneId zone) {
    return plan.find(zone)
        .map(it -> it.exists(side))
        .orElseGet(() -> context.locator().isKnown(zone));
  }

  private TargetState state(ZoneId zone, DomainName name) {
    var planned = plan.find(zone);
    if (planned.isEmpty()) {
      return stored.state(zone, name);
    }
    return plannedNames
        .computeIfAbsent(
            zone,
            _ ->
                planned
                    .get()
                    .version(side)
                    .map(version -> new ZoneTargetLookup(version, context.state().hasher())))
        .map(names -> TargetStates.of(names, name))
        .orElse(TargetState.getDefaultInstance());
  }
}

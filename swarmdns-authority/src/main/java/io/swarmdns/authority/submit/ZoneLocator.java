package io.swarmdns.authority.submit;

import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the placement group of a zone, according to this node's current state. Thread-safe.
///
/// @param settings supplies the cluster-wide settings
/// @param rootStore the zone store of group 0
public record ZoneLocator(Supplier<Settings> settings, ZoneStore rootStore) {

  /// Parses a zone name from a client, or returns empty if the name is invalid.
  public static Optional<ZoneId> parseOrigin(String text) {
    try {
      return Optional.of(OwnerText.zone(text));
    } catch (TextRefused e) {
      return Optional.empty();
    }
  }

  /// Returns the placement group of a zone, or empty if the zone does not exist.
  public OptionalInt groupOf(ZoneId zone) {
    var placed = settings.get().placedZones().get(zone);
    if (placed != null) {
      return OptionalInt.of(placed.getGroup());
    }
    return rootStore.current().get(zone) == null ? OptionalInt.empty() : OptionalInt.of(0);
  }

  /// Returns the closest enclosing zone of a name in the default view. If the name is an apex, that
  /// zone is returned.
  public Optional<ZoneId> zoneOf(DomainName name) {
    return name.upwards().map(ZoneId::of).filter(above -> groupOf(above).isPresent()).findFirst();
  }

  /// Returns the IDs of all zones in the cluster.
  public Stream<ZoneId> names() {
    return Stream.concat(
        settings.get().placedZones().keySet().stream(),
        rootStore.current().zones().stream().map(Zone::id));
  }

  /// Returns whether a zone exists or awaits its first transfer.
  public boolean isKnown(ZoneId zone) {
    return groupOf(zone).isPresent() || settings.get().primarySource(zone).isPresent();
  }

  /// Returns the zone that a view serves under this ID, which it may inherit or refer to.
  public ZoneId served(ZoneId id) {
    return id.isInDefaultView()
        ? id
        : ViewSettings.views(settings.get())
            .resolve(id.view(), id.origin(), this::isKnown)
            .orElse(id);
  }

  /// Returns the other IDs for which [#served] returns this zone.
  public List<ZoneId> servedAs(ZoneId zone) {
    return ViewSettings.views(settings.get()).servedAs(zone, this::isKnown);
  }

  /// Returns the placement group that holds a zone, or in which the zone would be created.
  ///
  /// @param origin the zone name as the client wrote it
  /// @param wanted the group that the client requested, if the zone is new
  public int groupForNew(String origin, OptionalInt wanted) {
    var known = parseOrigin(origin).map(this::groupOf).orElse(OptionalInt.of(0));
    if (known.isPresent()) {
      return known.getAsInt();
    }
    // An overlay must be in the group of the default view's zone, and other zones may be.
    var zone = parseOrigin(origin).orElseThrow();
    var base = groupOf(ZoneId.of(zone.origin()));
    return wanted.orElseGet(
        () -> base.orElseGet(() -> GroupPlacement.groupFor(settings.get(), zone.toString())));
  }

  /// Returns the placement group of a zone. For an unknown zone, returns group 0, so that the
  /// request goes to group 0 and is rejected there.
  ///
  /// @param origin the zone name as the client wrote it
  public int groupOrRoot(String origin) {
    return parseOrigin(origin).map(this::groupOf).orElse(OptionalInt.empty()).orElse(0);
  }

  /// Returns a rejection if the changeset also involves zones of other placement groups. A group
  /// can commit changes only to its own zones.
  public Optional<Refused> rejection(Changeset changeset, int group) {
    if (changeset.getZonesCount() + changeset.getPreconditionsCount() < 2) {
      return Optional.empty();
    }
    var ofZones =
        changeset.getZonesList().stream()
            .flatMap(zone ->
                rejectOtherGroup(
                    zone.getOrigin(), zone.hasGroup() ? zone.getGroup() : group, group));
    var ofConditions =
        changeset.getPreconditionsList().stream()
            .flatMap(condition -> rejectOtherGroup(condition.getOrigin(), group, group));
    return Stream.concat(ofZones, ofConditions).findFirst();
  }

  /// Returns a rejection if the named zone is outside the given group.
  ///
  /// @param wanted the group in which the zone would be created if it does not exist
  private Stream<Refused> rejectOtherGroup(String text, int wanted, int group) {
    return parseOrigin(text).stream()
        .filter(zone -> groupOf(zone).orElse(wanted) != group)
        .map(zone ->
            Refusals.of(
                Refused.Kind.OTHER_GROUP,
                zone,
                "the zone is in placement group "
                    + groupOf(zone).orElse(wanted)
                    + ", but the first zone of the change is in group "
                    + group,
                "make a separate change for each group, or put the"
                    + " zones in one group with swarmctl zone move"));
  }
}

package io.swarmdns.authority.submit;

import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// In which placement group zones are, as far as this node knows. Thread-safe.
///
/// @param settings the swarm's
/// @param rootStore the zones of group 0
public record ZoneLocator(Supplier<Settings> settings, ZoneStore rootStore) {

  /// A zone's name as clients write it; empty when it is none.
  public static Optional<DomainName> parseOrigin(String text) {
    try {
      return Optional.of(OwnerText.parse(text, DomainName.ROOT));
    } catch (TextRefused e) {
      return Optional.empty();
    }
  }

  /// The group that a zone is in; empty when there is no such zone.
  public OptionalInt groupOf(DomainName origin) {
    var placed = settings.get().placedZones().get(origin);
    if (placed != null) {
      return OptionalInt.of(placed.getGroup());
    }
    return rootStore.current().get(origin) == null ? OptionalInt.empty() : OptionalInt.of(0);
  }

  /// The zone that a name is in: the closest one above it, or of that name.
  public Optional<DomainName> zoneOf(DomainName name) {
    return name.upwards().filter(above -> groupOf(above).isPresent()).findFirst();
  }

  /// All zones of the swarm.
  public Stream<DomainName> names() {
    return Stream.concat(
        settings.get().placedZones().keySet().stream(),
        rootStore.current().zones().stream().map(Zone::origin));
  }

  /// The group that a zone is in, or would be made in.
  ///
  /// @param origin as clients write it
  /// @param wanted the group that was asked for, should the zone be new
  public int groupForNew(String origin, OptionalInt wanted) {
    var known = parseOrigin(origin).map(this::groupOf).orElse(OptionalInt.of(0));
    if (known.isPresent()) {
      return known.getAsInt();
    }
    return wanted.orElseGet(() ->
        GroupPlacement.groupFor(settings.get(), parseOrigin(origin).orElseThrow().toString()));
  }

  /// The group that a zone is in, or 0: who asks there is told that there is no such zone.
  ///
  /// @param origin as clients write it
  public int groupOrRoot(String origin) {
    return parseOrigin(origin).map(this::groupOf).orElse(OptionalInt.empty()).orElse(0);
  }

  /// Why an edit cannot be made in a group: it is about zones of others, too. A group decides about
  /// its own zones alone.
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

  /// @param wanted the group that the zone would be made in
  private Stream<Refused> rejectOtherGroup(String text, int wanted, int group) {
    return parseOrigin(text).stream()
        .filter(origin -> groupOf(origin).orElse(wanted) != group)
        .map(origin ->
            Refusals.of(
                Refused.Kind.OTHER_GROUP,
                origin,
                "it is in placement group "
                    + groupOf(origin).orElse(wanted)
                    + ", and the edit's first zone in group "
                    + group,
                "make an edit for each group, or bring the zones together with swarmctl zone move"));
  }
}

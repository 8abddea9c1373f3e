package io.swarmdns.ctl.apply;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Orders the imports of `swarmctl apply`. A new internal zone precedes the new zones that it
/// shadows, which would otherwise receive its dynamic updates in between. Apart from that, each
/// zone follows the zones that its plan depends on. Not thread-safe.
final class ImportOrder {
  private enum Phase {
    /// A change of the base zone would raise an overlay's serial, and so invalidate its preview.
    BEFORE_BASE,
    NEW_PRIVATE_IN_VIEW,
    NEW_IN_VIEW,
    NEW_PRIVATE,
    OTHER,
    /// A new overlay needs its base zone.
    AFTER_BASE;

    static Phase of(ZoneFilePlan file) {
      var summary = file.plan().summary();
      if (!summary.getZoneIsNew()) {
        return file.header().getPlannedBase() ? BEFORE_BASE : OTHER;
      }
      if (summary.getOverlay() && file.header().getPlannedBase()) {
        return AFTER_BASE;
      }
      boolean isPrivate = file.createsPrivateZone();
      if (ZoneOrigins.view(summary.getOrigin()).isEmpty()) {
        return isPrivate ? NEW_PRIVATE : OTHER;
      }
      return isPrivate ? NEW_PRIVATE_IN_VIEW : NEW_IN_VIEW;
    }
  }

  private final Map<Phase, List<ZoneFilePlan>> phases;

  /// Maps a domain name to an internal zone at or below that name whose creation failed.
  private final Map<DomainName, ZoneId> missingZones = new HashMap<>();

  /// The zones that were rejected or skipped.
  private final Set<String> failed = new HashSet<>();

  ImportOrder(List<ZoneFilePlan> files) {
    phases =
        files.stream().collect(Collectors.groupingBy(Phase::of, TreeMap::new, Collectors.toList()));
  }

  /// The imports of one step may run concurrently.
  List<List<ZoneFilePlan>> steps() {
    var steps = new ArrayList<List<ZoneFilePlan>>();
    for (var phase : phases.values()) {
      var files = new HashMap<String, ZoneFilePlan>();
      phase.forEach(file -> files.put(file.plan().summary().getOrigin(), file));
      for (var layer : sorted(phase).layers) {
        steps.add(layer.stream().map(files::get).map(Objects::requireNonNull).toList());
      }
    }
    return steps;
  }

  private static DependencyLayers sorted(List<ZoneFilePlan> phase) {
    var dependencies = new LinkedHashMap<String, List<String>>();
    for (var file : phase) {
      dependencies.put(file.plan().summary().getOrigin(), file.plan().summary().getDependsOnList());
    }
    return new DependencyLayers(dependencies);
  }

  /// No order is safe for a cycle, such as a move to a new host together with the removal of the
  /// old one. New zones have no clients yet.
  void reportCycles(CommandSession session) {
    for (var phase : phases.values()) {
      for (var cycle : sorted(phase.stream().filter(file -> !isNew(file)).toList()).cycles) {
        session.note(
            "the changes of %s depend on each other, so some answers fail until all of them are committed; to avoid this, remove the old records in a later run"
                .formatted(String.join(", ", cycle)));
      }
    }
  }

  boolean hasFailure() {
    return !failed.isEmpty();
  }

  void recordFailure(ZoneFilePlan file) {
    failed.add(file.plan().summary().getOrigin());
    if (isNew(file) && Phase.of(file) != Phase.OTHER) {
      var zone = id(file);
      zone.origin().upwards().forEach(name -> missingZones.put(name, zone));
    }
  }

  /// Explains why an import must be skipped after the failure of an earlier one.
  Optional<String> obstacle(ZoneFilePlan file) {
    var zone = file.header().getOrigin();
    var missing =
        missingZones.isEmpty() || !isNew(file) ? null : missingZones.get(id(file).origin());
    if (missing != null) {
      return Optional.of(
          "%s was not created, because it could receive the updates for the missing zone %s"
              .formatted(zone, missing));
    }
    return file.plan().summary().getDependsOnList().stream()
        .filter(failed::contains)
        .findFirst()
        .map(earlier ->
            "%s was not changed, because it depends on the change of %s, which was not committed"
                .formatted(zone, earlier));
  }

  private static boolean isNew(ZoneFilePlan file) {
    return file.plan().summary().getZoneIsNew();
  }

  private static ZoneId id(ZoneFilePlan file) {
    return ZoneId.parse(file.plan().summary().getOrigin());
  }
}

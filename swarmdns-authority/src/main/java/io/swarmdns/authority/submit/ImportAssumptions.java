package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.ZoneCreationChecks;
import io.swarmdns.authority.settings.DelegationSettings;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The settings and zones that a client promises to create before it commits a previewed import.
/// The leader's checks cannot know them.
public record ImportAssumptions(GroupContext group, ImportHeader header, ImportBase base) {
  /// Whether the validity of the zone may depend on something that does not exist yet.
  boolean mayAffect(ZoneVersion zone) {
    var state = group.state();
    boolean awaitsView =
        header.getPlannedView()
            && ZoneCreationChecks.viewRejection(state.clusterSettings(), zone.id()).isPresent();
    boolean awaitsBase = header.getPlannedBase() && !state.has(ZoneId.of(zone.origin()));
    // The other zones of a plan can break a loop of ALIAS records.
    boolean awaitsTargets =
        header.getPlannedSteeringCount() > 0 || header.getInPlan() || isRestore();
    return awaitsView
        || awaitsBase
        || endsDelegation(zone)
        || (awaitsTargets && SourceRecord.anyIn(zone));
  }

  /// Until then, the records of the delegation cannot be changed.
  private boolean endsDelegation(ZoneVersion zone) {
    return new DelegationSettings(group.state().clusterSettings())
        .in(zone.id()).stream()
            .anyMatch(setting ->
                !header.getPlannedDelegationsOrDefault(setting.getKey().getName(), true));
  }

  /// The pools and policies of a deleted zone return only with the zone.
  private boolean isRestore() {
    return base.isNew() && header.getRestoreKeys();
  }

  /// Returns a rejection if a record names a pool or steering policy that will not exist.
  Optional<Refused> unknownSteering(ZoneVersion version) {
    if (isRestore()) {
      return Optional.empty();
    }
    var plans = new SourcePlans(group.state().clusterSettings(), version);
    return plans.unknownNames(version).entrySet().stream()
        .filter(error -> !isPlanned(error.getKey()))
        .map(error -> Refusals.of(Refused.Kind.INVALID, version.id(), error.getValue(), ""))
        .findFirst();
  }

  private boolean isPlanned(SourceRecord source) {
    return source.type() != RrType.LUA
        && header.getPlannedSteeringList().contains(steeringName(source));
  }

  private static String steeringName(SourceRecord source) {
    return RecordTypes.name(source.type()) + " " + source.name();
  }

  /// Returns the pools and policies that a zone names, in the form of `planned_steering`.
  public static Set<String> steeringNames(ZoneVersion zone) {
    var names = new TreeSet<String>();
    SourceRecord.ownIn(zone)
        .forEach(
            source -> SourcePlans.kind(source).ifPresent(_ -> names.add(steeringName(source))));
    return names;
  }
}

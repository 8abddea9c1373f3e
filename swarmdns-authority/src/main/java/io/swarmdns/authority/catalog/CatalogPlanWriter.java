package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogPlan.Step;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Writes the steps of a [CatalogPlan] to the cluster's settings, many steps per log entry. Blocks.
record CatalogPlanWriter(SettingsWriter settings) {
  /// The maximum number of zones in one settings change.
  static final int BATCH_MAX = 500;

  /// Applies the steps of a catalog plan. A step is skipped if the zone's `PrimarySource` setting
  /// has changed since the plan was made; the next plan covers that zone.
  ///
  /// @param isUndeleted whether a new member already exists, and keeps its placement and metadata
  /// @return whether all steps were applied
  boolean apply(String author, List<Step> steps, Predicate<ZoneId> isUndeleted)
      throws InterruptedException {
    for (int from = 0; from < steps.size(); from += BATCH_MAX) {
      var some = steps.subList(from, Math.min(steps.size(), from + BATCH_MAX));
      settings.change(author, now -> change(now, some, isUndeleted));
    }
    var now = settings.state().settings();
    return steps.stream()
        .allMatch(step -> now.primarySource(step.zone()).equals(Optional.of(step.after())));
  }

  /// Declares the members of a private catalog private. This precedes [#apply], so that no new
  /// member is transferred as a public zone.
  void makePrivate(String author, Stream<ZoneId> members) throws InterruptedException {
    var now = settings.state().settings();
    var missing = members.distinct().filter(zone -> !now.isPrivate(zone)).map(ZonePrivacy::setting);
    for (var some : missing.gather(Gatherers.windowFixed(BATCH_MAX)).toList()) {
      settings.change(author, _ -> Optional.of(SettingsChange.newBuilder().addAllSet(some)));
    }
  }

  private static Optional<SettingsChange.Builder> change(
      Settings now, List<Step> steps, Predicate<ZoneId> isUndeleted) {
    var change = SettingsChange.newBuilder();
    for (var step : steps) {
      if (now.primarySource(step.zone()).equals(step.before())) {
        add(change, step, isUndeleted);
      }
    }
    return change.getSetCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  private static void add(SettingsChange.Builder change, Step step, Predicate<ZoneId> isUndeleted) {
    var name = step.zone().toString();
    var key = Settings.key(Kind.PRIMARY_SOURCE, name);
    change.addSet(Setting.newBuilder().setKey(key).setPrimarySource(step.after()));
    if (step.before().isPresent()) {
      change.addExpected(Setting.newBuilder().setKey(key).setPrimarySource(step.before().get()));
    } else if (isUndeleted.test(step.zone())) {
      change.addAbsent(key).addAbsent(Settings.key(Kind.FOLLOWED_ZONE, name));
    } else {
      change
          .addAbsent(key)
          .addAbsent(Settings.key(Kind.PLACED_ZONE, name))
          .addAbsent(Settings.key(Kind.FOLLOWED_ZONE, name))
          .addRemove(Settings.key(Kind.ZONE_METADATA, name)); // A deleted zone may have left some.
    }
  }

  /// Clears the operator's confirmation of a bulk deletion after the confirmation has been used.
  void clearRemovalAllowance(ZoneId catalog) throws InterruptedException {
    settings.change(
        "catalog " + catalog,
        now ->
            now.get(Kind.FOLLOWED_CATALOG, catalog.toString())
                .map(followed -> {
                  var next = followed.toBuilder();
                  next.getFollowedCatalogBuilder().clearRemovalsAllowed();
                  return SettingsChange.newBuilder().addExpected(followed).addSet(next);
                }));
  }
}

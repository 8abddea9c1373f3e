package io.swarmdns.authority.timed.jobs;

import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedObstacles;
import io.swarmdns.authority.timed.forecast.RelatedChanges;
import io.swarmdns.authority.timed.forecast.StepForecast;
import io.swarmdns.authority.timed.forecast.StepJudge;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The timed changes of one zone that have stopped or will stop. Immutable.
///
/// @param texts a description for each of these changes
/// @param obstacles the reasons why running changes will stop, by their IDs
/// @param serial the version of the zone that was previewed
/// @param changesHash identifies the timed changes and the protection of that version
/// @param completeMillis the time at which all steps were last previewed
record ZoneProblems(
    List<String> texts,
    Map<String, String> obstacles,
    int serial,
    int changesHash,
    long completeMillis) {
  static final ZoneProblems NONE = new ZoneProblems(List.of(), Map.of(), 0, 0, 0);

  /// The steps also depend on other zones, on the statistics and on the settings.
  private static final Duration COMPLETE_EVERY = Duration.ofMinutes(5);

  /// Previews the steps that may have a new result. Blocks.
  ZoneProblems next(StepJudge judge, ZoneVersion zone, List<TimedChange> changes)
      throws InterruptedException {
    var related = new RelatedChanges(zone.origin(), changes);
    var cluster = judge.state().clusterSettings();
    int hash = Objects.hash(changes, Protection.of(cluster, zone.id()).own());
    boolean isRecent =
        hash == changesHash
            && Math.abs(judge.nowMillis() - completeMillis) < COMPLETE_EVERY.toMillis();
    Optional<List<RRsetChange>> edits = Optional.empty();
    if (isRecent) {
      edits =
          serial == zone.serial()
              ? Optional.of(List.of())
              : judge.state().changesBetween(zone.id(), serial, zone.serial());
    }
    var wanted = new HashSet<>(edits.map(related::affectedBy).orElseGet(() -> Set.copyOf(changes)));
    var ownRRsets = new TimedObstacles(cluster, zone, judge.state().hasher());
    changes.stream()
        .filter(it -> obstacles.containsKey(it.id()) || ownRRsets.of(it).isPresent())
        .forEach(wanted::add);
    try (var request = new PlannedZones(judge.state())) {
      var found = new StepForecast(judge, request, zone).obstacles(related, wanted);
      return new ZoneProblems(
          texts(zone.id(), changes, found),
          found,
          zone.serial(),
          hash,
          edits.isPresent() ? completeMillis : judge.nowMillis());
    }
  }

  /// Updates the texts without a preview.
  ZoneProblems with(ZoneId zone, List<TimedChange> changes) {
    return new ZoneProblems(
        texts(zone, changes, obstacles), obstacles, serial, changesHash, completeMillis);
  }

  private static List<String> texts(
      ZoneId zone, List<TimedChange> changes, Map<String, String> obstacles) {
    var texts = new ArrayList<String>();
    for (var change : changes) {
      var subject = "timed change %s of zone %s".formatted(change.id(), zone);
      if (change.isStopped()) {
        texts.add(subject + " has stopped: " + change.header().getStopReason());
      } else if (obstacles.containsKey(change.id())) {
        texts.add(subject + " will stop: " + obstacles.get(change.id()));
      }
    }
    return texts;
  }
}

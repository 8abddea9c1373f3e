package io.swarmdns.authority.timed.forecast;

import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.GuardedAuthors;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.guard.EffectText;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.guard.ImpactAnalysis;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.GuardServices.Assessment;
import io.swarmdns.authority.state.GuardServices.Review;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.authority.timed.RecordConflicts;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedRRset;
import io.swarmdns.authority.timed.TimedSteps;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Finds the reason why a step of a timed change cannot run. Blocks; not thread-safe.
///
/// @param reviews examines a plan with the statistics and the other zones
public record StepJudge(
    GroupContents state, Function<PlannedZones, Review> reviews, long nowMillis) {
  /// Returns why a revert would remove a name that a later record needs, if it would.
  ///
  /// @param zone a published version
  public Optional<String> neededName(ZoneVersion zone, TimedChange change) {
    var edit = new TimedSteps(zone, state.hasher()).cancel(change);
    try (var present = new PlannedZones(state);
        var plan = present.then(zone, edit)) {
      return neededName(plan, zone.id(), change, edit);
    }
  }

  /// Returns why the guards refuse the next step, without the records of other zones that the
  /// leader's text may name.
  ///
  /// @param zone a published version
  public Optional<String> refusal(ZoneVersion zone, TimedChange change)
      throws InterruptedException {
    var edit = new TimedSteps(zone, state.hasher()).advance(change);
    try (var present = new PlannedZones(state);
        var plan = present.then(zone, edit)) {
      return refusals(plan, zone, change, edit).stream()
          .findFirst()
          .map(it -> "guard %s: %s".formatted(it.getGuard(), it.getReason()));
    }
  }

  /// The reason is stored in the zone, so it must not reveal the records of another zone.
  Optional<String> neededName(
      PlannedZones plan, ZoneId zone, TimedChange change, List<RRsetChange> edit) {
    if (!change.isStarted() || !deletesRRset(change, edit)) {
      return Optional.empty();
    }
    var own = change.rrsets().stream().map(TimedRRset::toString).collect(Collectors.toSet());
    for (var user : reviews.apply(plan).lostTargets(zone, edit, change.header().getStartMillis())) {
      boolean isInZone = user.getZone().equals(zone.toString());
      if (!isInZone || !own.contains(user.getOwner() + " " + user.getType())) {
        return Optional.of(
            "the revert would remove %s, which %s now needs"
                .formatted(
                    user.getTarget(), isInZone ? EffectText.of(user) : "a record in another zone"));
      }
    }
    return Optional.empty();
  }

  private static boolean deletesRRset(TimedChange change, List<RRsetChange> edit) {
    var own = change.rrsets().stream().map(TimedRRset::key).collect(Collectors.toSet());
    return edit.stream()
        .anyMatch(
            it -> it.after() == null && own.contains(new UpdatedRRsets.Key(it.owner(), it.type())));
  }

  /// Returns why the leader would reject a step, according to the checks and the guards that it
  /// uses.
  ///
  /// @param plan ends with the step's edit
  Optional<String> rejection(
      PlannedZones plan, ZoneVersion zone, TimedChange change, List<RRsetChange> edit)
      throws InterruptedException {
    var error = new RecordConflicts(zone, edit, state.hasher()).first();
    if (error.isPresent()) {
      return error.map(text -> "the step would be refused: " + text);
    }
    return refusals(plan, zone, change, edit).stream()
        .findFirst()
        .map(it -> "guard %s would refuse the step: %s".formatted(it.getGuard(), it.getReason()));
  }

  /// The recent deletions are ignored, because they expire within minutes.
  private List<GuardRefusal> refusals(
      PlannedZones plan, ZoneVersion zone, TimedChange change, List<RRsetChange> edit)
      throws InterruptedException {
    var protection = Protection.of(state.clusterSettings(), zone.id());
    if (!protection.hasGuards()) {
      return List.of();
    }
    var check =
        new GuardCheck(
            protection, author(zone.id(), change), new RecentDeletions(List.of()), nowMillis);
    var after = plan.find(zone.id()).orElseThrow().version(Side.AFTER).orElseThrow();
    // By the time of the step, today's additions no longer count as recent ones.
    var atStep =
        new GuardCheck(
            protection, check.author(), check.earlier(), Math.max(nowMillis, change.dueMillis()));
    var impact = new ImpactAnalysis(state, plan, atStep, zone, after, 0).ofEdit(edit);
    var assessment =
        check.applies(Guard.IN_USE) && !check.openQuestions(impact).isEmpty()
            ? reviews
                .apply(plan)
                .assess(impact.inquiry(protection, zone.id(), check.neededUsage(impact)))
            : Assessment.NONE;
    return check.refusals(impact.with(assessment), assessment.usage());
  }

  private static GuardedAuthor author(ZoneId zone, TimedChange change) {
    try {
      return GuardedAuthors.of(new StepRequests(zone, change).ofNextStep().build());
    } catch (ChangesetRefused e) {
      throw new IllegalStateException(change + " has invalid overrides", e);
    }
  }
}

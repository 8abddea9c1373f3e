package io.swarmdns.authority.timed.jobs;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Submissions;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedChange.Step;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.authority.timed.TimedObstacles;
import io.swarmdns.authority.timed.TimedRequests;
import io.swarmdns.authority.timed.TimedSteps;
import io.swarmdns.authority.timed.forecast.RelatedChanges;
import io.swarmdns.authority.timed.forecast.StepForecast;
import io.swarmdns.authority.timed.forecast.StepJudge;
import io.swarmdns.authority.timed.forecast.StepRequests;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One round of the [TimedChangeJob] in one zone. Each due step is a separate edit in the name of
/// its author, so that it can fail and be undone alone. Not thread-safe.
final class DueSteps {
  private static final Logger LOG = LoggerFactory.getLogger(DueSteps.class);

  /// A switch that is later than this may come at an unexpected time.
  private static final Duration LATENESS_MAX = Duration.ofHours(1);

  private static final int STEPS_MAX = 16;

  private static final Set<Source> RESTORES =
      Set.of(Source.UNDELETE, Source.RESTORE, Source.RECOVERY);

  /// The rejections that a retry would repeat.
  private static final Set<Refused.Kind> FINAL =
      Set.of(
          Refused.Kind.GUARDED,
          Refused.Kind.INVALID,
          Refused.Kind.MALFORMED,
          Refused.Kind.NOT_ALLOWED,
          Refused.Kind.TOO_LARGE);

  private final JobContext context;
  private final GroupContext group;
  private final ZoneId id;
  private final StepJudge judge;
  private final long nowMillis;
  private final List<Attempt> attempts = new ArrayList<>();

  /// Each action is the fallback if the leader rejects the one before it.
  private enum Action {
    ADVANCE,
    /// Like STOP, but also removes the temporary additions of an author who was revoked.
    REVOKE,
    /// Stops the change, and restores its lowered TTL.
    STOP,
    /// Stops the change, and leaves all records unchanged.
    HOLD
  }

  private record Attempt(
      TimedChange change, Action action, String reason, CompletableFuture<EditOutcome> outcome) {}

  DueSteps(JobContext context, GroupContext group, ZoneId id, StepJudge judge) {
    this.context = context;
    this.group = group;
    this.id = id;
    this.judge = judge;
    nowMillis = judge.nowMillis();
  }

  /// Submits the steps that are due. Related changes take turns, so that each step is judged
  /// against the results of the earlier ones.
  void submit(ZoneVersion zone, List<TimedChange> running) {
    var due =
        running.stream()
            .filter(change -> change.dueMillis() <= nowMillis)
            .sorted(StepForecast.DUE_FIRST)
            .toList();
    long restoredMillis =
        lastRestoreMillis(due.stream().mapToLong(TimedChange::dueMillis).min().orElse(nowMillis));
    var related = new RelatedChanges(zone.origin(), due);
    var busy = new HashSet<TimedChange>();
    for (var change : due) {
      if (attempts.size() < STEPS_MAX && !busy.contains(change)) {
        busy.addAll(related.group(change));
        attempts.add(
            change.dueMillis() <= restoredMillis
                ? submit(zone, change, Action.HOLD, TimedChange.OVERDUE_AFTER_RESTORE)
                : advance(zone, change));
      }
    }
  }

  private Attempt advance(ZoneVersion zone, TimedChange change) {
    var obstacles = new TimedObstacles(context.cluster(), zone, group.store().hasher());
    var obstacle = lateness(change).or(() -> obstacles.of(change));
    boolean isRevert = change.nextStep() == Step.REVERT;
    boolean isRevoked = isRevert && obstacles.isRevoked(change);
    var neededName =
        isRevert && (obstacle.isEmpty() || isRevoked)
            ? judge.neededName(zone, change)
            : Optional.<String>empty();
    if (neededName.isPresent()) {
      return submit(zone, change, Action.STOP, obstacle.orElse(neededName.get()));
    }
    return obstacle.isEmpty()
        ? submit(zone, change, Action.ADVANCE, "")
        : submit(zone, change, isRevoked ? Action.REVOKE : Action.STOP, obstacle.get());
  }

  /// Returns the time of the zone's last restore, or 0 if there was none since the given time.
  private long lastRestoreMillis(long sinceMillis) {
    for (var record : group.state().history(id).orElse(List.of())) {
      if (record.getTimeMillis() < sinceMillis) {
        break;
      }
      if (RESTORES.contains(ChangeSources.of(record))) {
        return record.getTimeMillis();
      }
    }
    return 0;
  }

  private Optional<String> lateness(TimedChange change) {
    long startMillis = change.dueMillis(Step.SWITCH);
    boolean isMissed =
        nowMillis > startMillis + LATENESS_MAX.toMillis()
            || (change.isTemporary() && nowMillis >= change.dueMillis(Step.REVERT));
    return isMissed && !change.isStarted()
        ? Optional.of(
            "the switch was due at %s, but the cluster could not make it before %s"
                .formatted(TimedChange.time(startMillis), TimedChange.time(nowMillis)))
        : Optional.empty();
  }

  private Attempt submit(ZoneVersion zone, TimedChange change, Action action, String reason) {
    var steps = new TimedSteps(zone, group.store().hasher());
    var edit =
        switch (action) {
          case ADVANCE -> steps.advance(change);
          case REVOKE -> steps.stopWithoutAdditions(change, reason);
          case STOP -> steps.stop(change, reason);
          case HOLD -> steps.hold(change, reason);
        };
    var requests = new StepRequests(id, change);
    boolean advances = action == Action.ADVANCE;
    var request = advances ? requests.ofNextStep() : requests.ofRestoration();
    request.getChangesetBuilder().setRequestId(EditRequest.newId(context.random()));
    TimedRequests.complete(
        request, id, change, advances ? event(change.nextStep()) : "stopped", edit);
    return new Attempt(change, action, reason, group.leader().submit(request.build()));
  }

  private static String event(Step step) {
    return switch (step) {
      case LOWER_TTL -> "lowers the TTL";
      case SWITCH -> "switches the records";
      case REVERT -> "reverted";
      case RESTORE_TTL -> "restores the TTL";
    };
  }

  /// Waits for the outcomes, and stops the changes whose steps the leader has rejected.
  ///
  /// @return whether every edit was committed
  boolean await() throws InterruptedException {
    boolean isComplete = true;
    for (var attempt : attempts) {
      isComplete &= await(attempt);
    }
    return isComplete;
  }

  private boolean await(Attempt attempt) throws InterruptedException {
    var change = attempt.change();
    var outcome = Submissions.await(attempt.outcome());
    if (outcome instanceof EditOutcome.Committed) {
      if (attempt.action() != Action.ADVANCE) {
        LOG.warn("timed change {} of zone {} has stopped: {}", change.id(), id, attempt.reason());
      }
      return true;
    }
    var kind = outcome instanceof EditOutcome.Rejected(var refused) ? refused.getKind() : null;
    if (kind != null && FINAL.contains(kind) && attempt.action() != Action.HOLD) {
      var fallback = fallback(attempt, outcome);
      return fallback.isPresent() && await(fallback.get());
    }
    TaskMonitor.failRun(
        "cannot continue timed change %s: %s".formatted(change.id(), outcome.text()));
    return false;
  }

  /// All readers of the zone see the reason, but the text of the guard in-use can name the records
  /// of any zone that the author may read.
  private String reason(ZoneVersion zone, TimedChange change, EditOutcome outcome)
      throws InterruptedException {
    boolean isInUse =
        outcome instanceof EditOutcome.Rejected(var refused)
            && refused.getProblemsList().stream()
                .anyMatch(it -> it.getCode().equals("guard-" + Guard.IN_USE));
    return isInUse
        ? judge.refusal(zone, change).orElse("guard " + Guard.IN_USE + "; see swarmctl status")
        : outcome.text();
  }

  /// Returns empty if a user has changed or ended the timed change in the meantime.
  private Optional<Attempt> fallback(Attempt rejected, EditOutcome outcome)
      throws InterruptedException {
    var change = rejected.change();
    try (var zone = group.store().lease(id).orElse(null)) {
      if (zone == null
          || TimedNotes.find(zone.get().notes(), change.id()).filter(change::equals).isEmpty()) {
        return Optional.empty();
      }
      if (rejected.action() == Action.ADVANCE) {
        return Optional.of(
            submit(
                zone.get(),
                change,
                Action.STOP,
                "the step was refused: " + reason(zone.get(), change, outcome)));
      }
      var next = rejected.action() == Action.REVOKE ? Action.STOP : Action.HOLD;
      return Optional.of(submit(zone.get(), change, next, rejected.reason()));
    }
  }
}

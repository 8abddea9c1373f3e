package io.swarmdns.admin.timed;

import io.swarmdns.admin.finding.guard.PlanReview;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.authority.state.Resigning;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.timed.NewTimedChange;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedChangeRefused;
import io.swarmdns.authority.timed.TimedChangeReport;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.authority.timed.TimedRequests;
import io.swarmdns.authority.timed.TimedSteps;
import io.swarmdns.authority.timed.forecast.StepJudge;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// One attempt to confirm, cancel or extend a timed change. The edit is the caller's own.
record TimedChangeEnd(
    AdminContext context, GroupHandlers handlers, ZoneId zone, EndTimedChangeRequest request) {
  private GroupContext group() {
    return handlers.group();
  }

  TimedChangeHandler.Edit edit(Actor actor) throws TimedChangeRefused {
    var changeset = request.getEdit().getChangeset();
    if (changeset.getZonesCount() > 0) {
      throw Arguments.invalid("the changeset must have no zones");
    }
    if (request.getExtendSeconds() != 0
        && request.getAction() != EndTimedChangeRequest.Action.EXTEND) {
      throw Arguments.invalid("a period applies only to the action EXTEND");
    }
    var submission =
        TimedRequests.keepingMarks(actor.submission(changeset, request.getEdit().getWait()))
            .setRestoresRecords(true);
    try (var held =
        group()
            .store()
            .lease(zone)
            .orElseThrow(() -> ZoneNotFound.failure(context.locator(), zone))) {
      if (!actor.scope().allows(zone, _ -> held.get().isPrivate())) {
        throw ZoneNotFound.failure(context.locator(), zone);
      }
      requireSerial(held.get());
      var id = request.getId().strip().toLowerCase(Locale.ROOT);
      var change = TimedNotes.find(held.get().notes(), id).orElseThrow(this::notFound);
      var steps = new TimedSteps(held.get(), group().store().hasher());
      return switch (request.getAction()) {
        case CONFIRM -> ending(submission, change, "confirmed", confirm(steps, change));
        case CANCEL -> {
          var edit = cancel(steps, change);
          yield ending(
              submission.setRestoresRecords(!takesMore(held.get(), change)),
              change,
              "cancelled",
              edit);
        }
        case EXTEND -> {
          var extended = extended(change);
          var info = new TimedChangeReport(zone, steps.withPresentTtls(extended)).info();
          var event =
              "extended until " + TimedChange.time(extended.dueMillis(TimedChange.Step.REVERT));
          yield new TimedChangeHandler.Edit(
              TimedRequests.complete(submission, zone, change, event, steps.store(extended))
                  .build(),
              List.of(EditProgress.newBuilder().setTimedChange(info).build()));
        }
        case ACTION_UNSPECIFIED, UNRECOGNIZED ->
            throw Arguments.invalid("specify the action: CONFIRM, CANCEL or EXTEND");
      };
    }
  }

  private TimedChangeHandler.Edit ending(
      SubmitRequest.Builder submission, TimedChange change, String event, List<RRsetChange> edit) {
    return new TimedChangeHandler.Edit(
        TimedRequests.complete(submission, zone, change, event, edit).build(), List.of());
  }

  /// Whether the revert takes away more than the change has added, so that all guards must judge
  /// it.
  private boolean takesMore(ZoneVersion version, TimedChange change) {
    if (!change.isStarted()) {
      return false;
    }
    var stored = new StoredNames(context, handlers.edits().lookups(), Optional.empty());
    var judge =
        new StepJudge(
            group().state(),
            plan -> new PlanReview(stored, plan, zone::equals),
            context.clock().millis());
    return new TimedSteps(version, group().store().hasher())
        .emptiedRRset(change)
        .or(() -> judge.neededName(version, change))
        .isPresent();
  }

  private TimedChange extended(TimedChange change) throws TimedChangeRefused {
    if (!change.isTemporary() || change.isStopped()) {
      throw new TimedChangeRefused(
          Refused.Kind.INVALID,
          zone,
          "%s will not be reverted, so it has no period to extend".formatted(change),
          change.isStopped() ? "confirm or cancel it" : "");
    }
    var period = Duration.ofSeconds(Integer.toUnsignedLong(request.getExtendSeconds()));
    var extended = change.extended(period);
    long totalMillis =
        extended.dueMillis(TimedChange.Step.REVERT) - change.dueMillis(TimedChange.Step.SWITCH);
    if (period.isZero() || totalMillis > NewTimedChange.LEAD_TIME_MAX.toMillis()) {
      throw new TimedChangeRefused(
          Refused.Kind.MALFORMED,
          zone,
          "the extension must be at least one second, and the whole period at most ten years",
          "");
    }
    return extended;
  }

  /// The leader's rejection would look like a conflict, and be retried.
  private void requireSerial(ZoneVersion version) throws TimedChangeRefused {
    for (var condition : request.getEdit().getChangeset().getPreconditionsList()) {
      if (!condition.hasSerialIs() || !Arguments.zone(condition.getOrigin()).equals(zone)) {
        throw Arguments.invalid("the only possible precondition is the serial of " + zone);
      }
      int serial = condition.getSerialIs();
      if (Resigning.equivalentSerial(group().state(), zone, serial) != version.serial()) {
        throw new TimedChangeRefused(
            Refused.Kind.PRECONDITION,
            zone,
            "zone %s has serial %s, but serial %s was expected"
                .formatted(
                    zone,
                    Integer.toUnsignedString(version.serial()),
                    Integer.toUnsignedString(serial)),
            "");
      }
    }
  }

  private RuntimeException notFound() {
    return Arguments.notFound(
        "zone %s has no timed change %s; it may have ended already: see swarmctl zone history %1$s"
            .formatted(ShellCommand.word(zone), Arguments.printable(request.getId())));
  }

  private List<RRsetChange> confirm(TimedSteps steps, TimedChange change)
      throws TimedChangeRefused {
    if (!change.isStarted()) {
      throw new TimedChangeRefused(
          Refused.Kind.INVALID,
          zone,
          "%s has not switched the records, so there is nothing to confirm".formatted(change),
          change.isStopped()
              ? "to remove it, run: " + command("cancel", change)
              : "it needs no confirmation in order to run");
    }
    return steps.confirm(change);
  }

  private List<RRsetChange> cancel(TimedSteps steps, TimedChange change) throws TimedChangeRefused {
    var conflict = steps.revertConflict(change).filter(_ -> change.isStarted());
    if (conflict.isPresent()) {
      throw new TimedChangeRefused(
          Refused.Kind.INVALID,
          zone,
          "cannot revert timed change %s: %s".formatted(change.id(), conflict.get()),
          "to end it and keep the present records, run: " + command("confirm", change));
    }
    return steps.cancel(change);
  }

  private String command(String action, TimedChange change) {
    return "swarmctl change %s %s %s"
        .formatted(
            ShellCommand.word(action), ShellCommand.word(zone), ShellCommand.word(change.id()));
  }
}

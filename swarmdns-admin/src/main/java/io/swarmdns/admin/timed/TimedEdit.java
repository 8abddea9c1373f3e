package io.swarmdns.admin.timed;

import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.finding.change.StepWarnings;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.edit.EditPlan;
import io.swarmdns.authority.finding.FindingMessages;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.timed.NewTimedChange;
import io.swarmdns.authority.timed.TimedChange;
import io.swarmdns.authority.timed.TimedChangeRefused;
import io.swarmdns.authority.timed.TimedChangeReport;
import io.swarmdns.authority.timed.TimedRRset;
import io.swarmdns.authority.timed.TimedRRsets;
import io.swarmdns.authority.timed.TimedRequests;
import io.swarmdns.authority.timed.TimedSteps;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.TimedEditRequest;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// One attempt to turn a changeset into a timed change. The changeset is previewed like any other,
/// so it passes the same checks, and the timed change stores the previewed result.
final class TimedEdit {
  private final AdminContext context;
  private final GroupHandlers handlers;
  private final GroupContext group;
  private final Actor actor;
  private final TimedEditRequest request;
  private final ZoneId zone;
  private final EditPlan plan;
  private final TimedChange change;
  private final List<TextProblem> warnings;

  /// Whether the first step is due, so that the edit that stores the change also makes this step.
  private final boolean startsNow;

  private final List<RRsetChange> changes;

  TimedEdit(AdminContext context, GroupHandlers handlers, Actor actor, TimedEditRequest request)
      throws TimedChangeRefused, InterruptedException {
    this.context = context;
    this.handlers = handlers;
    this.actor = actor;
    this.request = request;
    group = handlers.group();
    var operations = TimedOperations.of(actor, request);
    zone = operations.zone();
    long nowMillis = group.majorityMillis(context.clock()).orElseGet(context.clock()::millis);
    NewTimedChange.check(zone, request.getTiming(), nowMillis);

    var rrsets = new ArrayList<TimedRRset>();
    plan =
        handlers
            .plans()
            .plan(
                actor,
                request.getEdit(),
                ChangeWarnings.Input.TIMED_RECORDS,
                (before, after, all) ->
                    rrsets.addAll(
                        new TimedRRsets(before, after, operations.replacedRRsets())
                            .of(group.state().withoutDnssec(zone, all))));
    if (plan.refused().isPresent()) {
      throw new TimedChangeRefused(plan.refused().get());
    }

    try (var held = group.store().lease(zone).orElseThrow(this::stale)) {
      var hasher = group.store().hasher();
      int cachedSeconds = summary().getEffects().getCachedSeconds();
      var draft =
          new NewTimedChange(
              held.get(), hasher, rrsets, request.getTiming(), nowMillis, cachedSeconds);
      change = draft.build(new TimedAuthor(context.clusterSettings(), actor).header(changeset()));
      draft.checkSkipped(operations.skipped(rrsets));
      warnings = draft.warnings();
      var steps = new TimedSteps(held.get(), hasher);
      if (steps.conflict(change).isPresent()) {
        throw stale();
      }
      startsNow = change.dueMillis() <= nowMillis;
      changes = startsNow ? steps.advance(change) : steps.store(change);
    }
  }

  private TimedChangeRefused stale() {
    return new TimedChangeRefused(
        Refused.Kind.STALE, zone, "the records have changed during the preview", "retry");
  }

  private Changeset changeset() {
    return request.getEdit().getChangeset();
  }

  private PlanSummary.Builder summary() {
    return plan.zones().getFirst().summary();
  }

  void sendPlan(ResponseStream<PlanPiece> responses) throws InterruptedException {
    var info = new TimedChangeReport(zone, change).info().clearId();
    summary().setTimedChange(info).addAllWarnings(warnings).addAllWarnings(doomedSteps());
    if (summary().hasEffects()) {
      long cachedMillis = change.header().getCachedUntilMillis() - change.header().getStartMillis();
      summary().getEffectsBuilder().setCachedSeconds((int) Math.ceilDiv(cachedMillis, 1_000));
    }
    plan.send(responses);
  }

  /// Returns the warnings that follow the commit of [#creation].
  private Collection<TextProblem> doomedSteps() throws InterruptedException {
    try (var creation = new PlannedZones(group.state())) {
      creation.addEdit(zone, PlannedZone.Kind.CHANGED, changes);
      var stored = new StoredNames(context, handlers.edits().lookups(), Optional.empty());
      var isReadable = actor.scope().readable(context.clusterSettings(), actor.apiKey());
      return new StepWarnings(stored, creation, isReadable)
          .ofDoomedSteps(creation.find(zone).orElseThrow())
          .values();
    }
  }

  /// Returns the edit that stores the change.
  TimedChangeHandler.Edit creation() throws TimedChangeRefused {
    var all = ImportProgress.newBuilder().addAllWarnings(warnings);
    if (request.getTiming().hasAtMillis()) {
      // The leader sees the new records only at the switch, possibly without an operator present.
      requireGuardsPassed();
      all.addAllWarnings(summary().getWarningsList());
    }
    var stored = startsNow ? change.advanced().orElseThrow() : change;
    var submission =
        actor.submission(changeset().toBuilder().clearZones().build(), request.getEdit().getWait());
    if (change.nextStep() == TimedChange.Step.LOWER_TTL) {
      TimedRequests.keepingMarks(submission);
    }
    var info = new TimedChangeReport(zone, stored).info();
    return new TimedChangeHandler.Edit(
        TimedRequests.complete(submission, zone, change, stored.summary(), changes).build(),
        List.of(
            EditProgress.newBuilder().setImporting(all).build(),
            EditProgress.newBuilder().setTimedChange(info).build()));
  }

  private void requireGuardsPassed() throws TimedChangeRefused {
    var refused = Refused.newBuilder().setKind(Refused.Kind.GUARDED).setOrigin(zone.toString());
    for (var refusal : summary().getEffects().getRefusalsList()) {
      refused.addProblems(FindingMessages.of(refusal));
    }
    if (refused.getProblemsCount() > 0) {
      throw new TimedChangeRefused(refused.build());
    }
  }
}

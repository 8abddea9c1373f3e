package io.swarmdns.admin.zone.edit;

import io.swarmdns.admin.finding.change.AliasWarnings;
import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.finding.change.DelegationWarnings;
import io.swarmdns.admin.finding.guard.EffectPreview;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.edit.EditPlan.ZonePlan;
import io.swarmdns.authority.delegation.ChildSides;
import io.swarmdns.authority.dnssec.operator.DefaultSigningCheck;
import io.swarmdns.authority.settings.DefaultSigning;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.RrsigLookup;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.ChangeEffects;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.ZoneResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Reports the changes that an edit would make, without applying them. Blocks.
///
/// @param edits the handler that would commit the edit
public record PlanHandler(EditHandler edits) {
  public void planEdit(Actor actor, EditRequest request, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    plan(actor, request, ChangeWarnings.Input.RECORDS, (_, _, _) -> {}).send(responses);
  }

  public EditPlan plan(
      Actor actor, EditRequest sent, ChangeWarnings.Input input, EditPlan.Observer observer)
      throws InterruptedException {
    var request = ChangesetExpansion.of(sent, edits.context().clusterSettings());
    var lastChanges = LastChanges.of(request.getChangeset(), group().state());
    var changeset = lastChanges.changeset();
    var submission = actor.submission(changeset, Wait.COMMITTED).build();
    var plan = plan(actor, submission, () -> edits.rejection(request), input, observer);
    plan.zones().forEach(zone -> lastChanges.addTo(zone.summary()));
    return plan;
  }

  /// Previews a request that the node has prepared for the leader.
  public EditPlan planPrepared(Actor actor, SubmitRequest submission) throws InterruptedException {
    return plan(actor, submission, Optional::empty, ChangeWarnings.Input.RECORDS, (_, _, _) -> {});
  }

  private EditPlan plan(
      Actor actor,
      SubmitRequest submission,
      Supplier<Optional<Refused>> rejection,
      ChangeWarnings.Input input,
      EditPlan.Observer observer)
      throws InterruptedException {
    var state = group().state();
    var author = EffectPreview.author(actor, submission.toBuilder());
    var plans = new ArrayList<ZonePlan>();
    var planned = new AtomicReference<>(new PlannedZones(state));
    Consumer<Proposal> reader =
        proposal -> {
          planned.set(PlannedZones.of(state, proposal));
          for (var result : proposal.results()) {
            if (!proposal.derivedZones().contains(result.zone())) {
              plans.add(plan(result, proposal));
              observe(observer, proposal, result);
            }
          }
        };
    try {
      var refused = rejection.get().or(() -> group().preview().preview(submission, reader));
      if (refused.isPresent()) {
        var locator = edits.context().locator();
        return new EditPlan(refused.map(it -> ZoneNotFound.withSuggestion(locator, it)), List.of());
      }
      judge(
          new PlanJudge(edits, actor, author, planned.get(), input),
          planned.get(),
          plans,
          submission.getChangeset());
      addSigningNotices(submission, planned.get(), plans);
      addDelegations(submission.getChangeset(), planned.get(), plans);
    } finally {
      planned.get().close();
    }
    addUnchangedZones(submission.getChangeset(), plans);
    var creation = edits.creation(actor);
    var _ = edits.withSetup(creation, submission);
    plans
        .getFirst()
        .summary()
        .addAllDiagnostics(edits.warningsBefore(submission))
        .addAllDiagnostics(creation.findings());

    return new EditPlan(Optional.empty(), plans);
  }

  private GroupContext group() {
    return edits.group();
  }

  private static void judge(
      PlanJudge judge, PlannedZones zones, List<ZonePlan> plans, Changeset changeset)
      throws InterruptedException {
    for (var plan : plans) {
      var zone = zones.find(ZoneId.parse(plan.summary().getOrigin())).orElseThrow();
      if (zone.edit().isEmpty()) {
        zone.version(PlannedZone.Side.AFTER)
            .ifPresent(whole ->
                judge.addWholeZoneWarnings(
                    plan.summary(), whole, DelegationWarnings.remaining(changeset, zone.id())));
      }
      judge.addTo(plan.summary());
      plan.addAliasWarnings();
    }
  }

  private void addSigningNotices(
      SubmitRequest submission, PlannedZones zones, List<ZonePlan> plans) {
    var cluster = edits.context().clusterSettings();
    var check = new DefaultSigningCheck(cluster, edits.context().parents());
    var created = new HashMap<ZoneId, PlanSummary.Builder>();
    plans.stream()
        .map(ZonePlan::summary)
        .filter(PlanSummary.Builder::getZoneIsNew)
        .forEach(summary -> created.put(ZoneId.parse(summary.getOrigin()), summary));
    for (var edit : submission.getChangeset().getZonesList()) {
      var id = Arguments.zone(edit.getOrigin());
      var summary = created.get(id);
      if (summary != null
          && !edit.getSetup().getSign()
          && new DefaultSigning(cluster, id).policy(submission, edit).isPresent()) {
        zones
            .find(id)
            .flatMap(zone -> zone.version(PlannedZone.Side.AFTER))
            .flatMap(check::preview)
            .ifPresent(summary::addWarnings);
      }
    }
  }

  private void addDelegations(Changeset changeset, PlannedZones zones, List<ZonePlan> plans) {
    for (var plan : plans) {
      var id = ZoneId.parse(plan.summary().getOrigin());
      if (plan.summary().getZoneIsNew() && DelegationWarnings.isPlanned(changeset, id)) {
        var zone = zones.find(id).orElseThrow().version(PlannedZone.Side.AFTER).orElseThrow();
        var side = ChildSides.ofNewZone(zone, group().store().hasher());
        plan.summary().addAllDelegationRrsets(side.getRrsetsList());
      }
    }
  }

  private void addUnchangedZones(Changeset changeset, List<ZonePlan> plans) {
    var changed = new HashSet<String>();
    plans.forEach(plan -> changed.add(plan.summary().getOrigin()));
    for (var edit : changeset.getZonesList()) {
      var zone = Arguments.zone(edit.getOrigin());
      if (!changed.contains(zone.toString())) {
        var plan = emptyPlan(zone);
        plan.summary()
            .addAllWarnings(ChangeWarnings.ofNoEffect(group().store(), edit))
            .setEffects(ChangeEffects.getDefaultInstance());
        plans.add(plan);
      }
    }
  }

  private void observe(EditPlan.Observer observer, Proposal proposal, ZoneResult result) {
    if (result instanceof ZoneResult.Edited edited) {
      group()
          .store()
          .inspect(
              proposal,
              result.zone(),
              (before, after) ->
                  observer.edited(
                      Objects.requireNonNull(before),
                      Objects.requireNonNull(after),
                      edited.changes()));
    }
  }

  private ZonePlan emptyPlan(ZoneId id) {
    try (var zone = group().store().lease(id).orElse(null)) {
      int serial = zone == null ? 0 : zone.get().serial();
      var summary = PlanSummary.newBuilder().setOrigin(id.toString());
      return new ZonePlan(summary.setFromSerial(serial).setToSerial(serial), PlanBuilder.empty());
    }
  }

  private ZonePlan plan(ZoneResult result, Proposal proposal) {
    var zone = result.zone();
    var summary = PlanSummary.newBuilder().setOrigin(zone.toString());
    var predecessor = result.predecessor();
    var successor = result.successor();
    summary
        .setZoneIsNew(predecessor == null)
        .setFromSerial(predecessor == null ? 0 : predecessor.serial())
        .setToSerial(successor == null ? 0 : successor.serial());
    return switch (result) {
      case ZoneResult.Edited(var _, var _, var _, var all) -> {
        var changes = group().state().withoutDnssec(zone, all);
        var after = Objects.requireNonNull(proposal.version(zone));
        yield new ZonePlan(
            summary,
            PlanBuilder.of(
                changes,
                CommentDiff.of(after, group().store().hasher(), changes),
                signed -> RrsigLookup.rrsetsAt(after, signed)),
            aliases().preview(after));
      }
      case ZoneResult.Replaced(var _, var _, var version) ->
          new ZonePlan(summary, PlanBuilder.ofNewZone(version), aliases().previewWhole(version));
      case ZoneResult.Removed _ -> new ZonePlan(summary, deletionPlan(zone));
    };
  }

  private AliasWarnings aliases() {
    return new AliasWarnings(edits.context());
  }

  private PlanBuilder deletionPlan(ZoneId zone) {
    try (var held = group().store().lease(zone).orElseThrow()) {
      return PlanBuilder.ofDeletedZone(held.get());
    }
  }
}

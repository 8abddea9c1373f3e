package io.swarmdns.admin.zone.imports;

import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.edit.EditPlan;
import io.swarmdns.admin.zone.edit.ImportPlanHandler;
import io.swarmdns.admin.zone.export.FieldChange;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.FieldEdit;
import io.swarmdns.authority.edit.ZonemdWarnings;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.submit.ImportDigest;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.Submissions;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Soa;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tries a change of a zone's fields as an ordinary edit, which can be undone and cannot lose a
/// race. Only a change that exceeds one log entry needs an import. Blocks.
record FieldsAsEdit(
    GroupHandlers handlers, Actor actor, ImportHeader header, ImportTracker tracker) {
  private static final TextProblem REPLACED =
      FindingCode.ZONE_REPLACED.of(
          "the change is so large that it may replace the whole zone; earlier versions can then be restored only from a backup");

  /// Returns empty if the change needs an import.
  Optional<EditOutcome> commit() throws InterruptedException {
    var remarks = remarks();
    var outcome =
        Submissions.await(
            handlers
                .group()
                .leader()
                .submit(actor.submission(changeset(), header.getWait()).build()));
    if (outcome.isTooLarge()) {
      tracker.addLastingWarning(REPLACED);
      return Optional.empty();
    }
    tracker.warnings(remarks);
    return Optional.of(outcome);
  }

  /// Previews [#commit]. Returns empty if the change needs an import.
  Optional<EditPlan> plan() throws InterruptedException {
    var group = handlers.group();
    var ofImport = PlanSummary.newBuilder().addAllWarnings(remarks());
    var request = EditRequest.newBuilder().setChangeset(changeset()).build();
    var plan =
        handlers
            .plans()
            .plan(
                actor,
                request,
                ChangeWarnings.Input.ZONE_FILE,
                (_, after, changes) ->
                    ImportPlanHandler.describe(ofImport, after)
                        .setDigest(
                            ImportDigest.ofEdit(group.state().withoutDnssec(after.id(), changes))));
    if (plan.refused().filter(it -> it.getKind() == Refused.Kind.TOO_LARGE).isPresent()) {
      tracker.addLastingWarning(REPLACED);
      return Optional.empty();
    }
    plan.zones().forEach(zone -> zone.summary().mergeFrom(ofImport.build()));
    return Optional.of(plan);
  }

  private Changeset changeset() {
    var changeset =
        Changeset.newBuilder()
            .setRequestId(header.getRequestId())
            .setMadeMillis(header.getMadeMillis())
            .setComment(header.getComment())
            .addAllOverride(header.getOverrideList());
    if (header.hasExpectedSerial()) {
      changeset
          .addPreconditionsBuilder()
          .setOrigin(header.getOrigin())
          .setSerialIs(header.getExpectedSerial());
    }
    return changeset
        .addZones(ZoneEdit.newBuilder().setOrigin(header.getOrigin()).setFields(header.getFields()))
        .build();
  }

  private List<TextProblem> remarks() {
    var store = handlers.group().store();
    try (var zone = store.lease(Arguments.zone(header.getOrigin())).orElse(null)) {
      if (zone == null) {
        return List.of();
      }
      var edit =
          new FieldEdit(zone.get(), header.getFields(), handlers.group().state().clusterSettings());
      boolean hasEffect = !edit.operations(new OwnerLookup(store.hasher())).isEmpty();
      var remarks = new ArrayList<>(new FieldChange(zone.get(), edit).remarks());
      Soa.change(zone.get(), store.nextSerial(zone.get().serial()))
          .filter(_ -> hasEffect)
          .flatMap(serial -> ZonemdWarnings.ofPending(zone.get(), List.of(serial)))
          .ifPresent(remarks::add);
      return remarks;
    } catch (ChangesetRefused _) {
      return List.of(); // The leader reports it.
    }
  }
}

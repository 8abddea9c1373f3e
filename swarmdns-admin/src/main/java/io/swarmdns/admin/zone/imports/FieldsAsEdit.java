package io.swarmdns.admin.zone.imports;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.Diagnostics;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.export.FieldChange;
import io.swarmdns.authority.edit.ChangesetRefused;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.FieldEdit;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.Submissions;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.store.OwnerLookup;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Tries a change of a zone's fields as an ordinary edit, which can be undone and cannot lose a
/// race. Only a change that exceeds one log entry needs an import. Blocks.
record FieldsAsEdit(
    GroupHandlers handlers, Actor actor, ImportHeader header, ImportTracker tracker) {
  /// Just below the size limit of a log entry.
  private static final int WARNING_BYTES = 500 << 10;

  private static final TextProblem REPLACED =
      Diagnostics.of(
          "zone-replaced",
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

  /// Returns the rejection that [#commit] would get.
  Optional<Refused> check() {
    var bytes = new AtomicLong();
    var refused =
        handlers
            .group()
            .preview()
            .preview(
                changeset(),
                actor.author(),
                actor.scope(),
                proposal ->
                    proposal
                        .resultsInViews()
                        .forEach(result ->
                            bytes.addAndGet(
                                ZoneMessages.message(result).build().getSerializedSize())));
    var lasting = refused.filter(it -> it.getKind() != Refused.Kind.TOO_LARGE);
    if (!lasting.equals(refused) || bytes.get() > WARNING_BYTES) {
      tracker.addLastingWarning(REPLACED);
    }
    return lasting;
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
      var edit = new FieldEdit(zone.get(), header.getFields());
      var _ = edit.operations(new OwnerLookup(store.hasher()));
      return new FieldChange(zone.get(), edit).remarks();
    } catch (ChangesetRefused _) {
      return List.of(); // The leader reports it.
    }
  }
}

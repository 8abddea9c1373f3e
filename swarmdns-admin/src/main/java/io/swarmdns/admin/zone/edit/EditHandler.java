package io.swarmdns.admin.zone.edit;

import io.grpc.Context;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Submits edits for the zones of one placement group to the group's leader, and reports the
/// outcome to the client. [#edit] never blocks: edits that need blocking steps, such as creating or
/// deleting a zone in a group other than 0, run in the worker pool.
public record EditHandler(
    AdminContext context, GroupContext group, ZoneNameRegistry names, CallExecutor calls) {

  public void edit(Actor actor, EditRequest sent, ResponseStream<EditProgress> responses) {
    var request = ChangesetExpansion.of(sent, context.clusterSettings());
    var rejection = rejection(request);
    if (rejection.isPresent()) {
      responses.complete(EditReplies.of(rejection.get()));
      return;
    }
    var submission = actor.submission(request.getChangeset(), request.getWait()).build();
    if (names.needsReservation(submission)
        || zones(request, EditHandler::createsZone)
            .anyMatch(zone ->
                new ViewWarnings(context).concerns(zone)
                    || context.parents().missingDelegation(zone).isPresent())
        || zones(request, ZoneEdit::getRemove).anyMatch(zone -> !zone.isInDefaultView())
        || !privacyWarnings(request).isEmpty()) {
      calls.run(responses, () -> submit(submission, request, responses));
      return;
    }
    var caller = Context.current();
    var _ =
        group
            .leader()
            .submit(submission)
            .handle((outcome, failure) ->
                outcome == null ? new EditOutcome.Unknown(ExceptionText.of(failure)) : outcome)
            .thenAccept(outcome -> caller.run(() -> onOutcome(outcome, request, responses)));
  }

  /// Like [#edit], for an edit that is part of a batch. Blocks.
  public void editInBulk(Actor actor, EditRequest sent, ResponseStream<EditProgress> responses)
      throws InterruptedException {
    var request = ChangesetExpansion.of(sent, context.clusterSettings());
    var rejection = rejection(request);
    if (rejection.isPresent()) {
      sendOutcome(new EditOutcome.Rejected(rejection.get()), request, responses);
      return;
    }
    var submission = actor.submission(request.getChangeset(), request.getWait()).setBulk(true);
    submit(submission.build(), request, responses);
  }

  private Optional<Refused> rejection(EditRequest request) {
    var changeset = request.getChangeset();
    return context
        .locator()
        .rejection(changeset, group.number())
        .or(() ->
            HistoryAccess.ofCaller(context.clusterSettings()).rejection(group.state(), changeset));
  }

  private static boolean createsZone(ZoneEdit edit) {
    return edit.hasCreate() || edit.hasOverlay();
  }

  private List<String> privacyWarnings(EditRequest request) {
    var warning = new PrivateHistoryWarning(group.state(), context.clusterSettings());
    return request.getChangeset().getZonesList().stream()
        .flatMap(edit -> warning.of(edit).stream())
        .toList();
  }

  private static Stream<ZoneId> zones(EditRequest request, Predicate<ZoneEdit> isWanted) {
    return request.getChangeset().getZonesList().stream()
        .filter(isWanted)
        .flatMap(zone -> ZoneLocator.parseOrigin(zone.getOrigin()).stream());
  }

  private void submit(
      SubmitRequest submission, EditRequest request, ResponseStream<EditProgress> responses)
      throws InterruptedException {

    var warnings = new ArrayList<>(names.warnings(submission));
    warnings.addAll(privacyWarnings(request));
    zones(request, ZoneEdit::getRemove)
        .forEach(zone -> warnings.addAll(new ViewWarnings(context).ofDeleting(zone)));
    var outcome = names.submit(submission);
    for (var zone : zones(request, EditHandler::createsZone).toList()) {
      warnings.addAll(warningsAfter(outcome, zone));
    }
    var warning = String.join("; ", warnings);
    if (outcome instanceof EditOutcome.Committed && !warning.isEmpty()) {
      responses.send(EditReplies.of(ImportProgress.newBuilder().setWarning(warning).build()));
    }
    sendOutcome(outcome, request, responses);
  }

  /// Returns the warnings about a zone that was just created or imported. Blocks.
  public List<String> warningsAfter(EditOutcome outcome, ZoneId zone) throws InterruptedException {
    var warnings = new ArrayList<String>();
    if (outcome instanceof EditOutcome.Committed committed) {
      if (new ViewWarnings(context).concerns(zone)) {
        context.settings(group).awaitApplied(committed.index()); // The checks read the zone.
        warnings.addAll(new ViewWarnings(context).ofContent(zone));
      }
      new ValidationWarnings(context).of(zone).map(Problem::text).ifPresent(warnings::add);
    }
    return warnings;
  }

  /// Runs on the editor's thread. A rejection is passed to a worker, because searching for a
  /// similar zone name to suggest would delay the editor. So is a change that must wait for ALIAS
  /// lookups.
  private void onOutcome(
      EditOutcome outcome, EditRequest request, ResponseStream<EditProgress> responses) {
    if (outcome instanceof EditOutcome.Rejected || AliasWarnings.concerns(outcome)) {
      calls.run(responses, () -> sendOutcome(outcome, request, responses));
    } else {
      sendOutcome(outcome, request, responses);
    }
  }

  public void sendOutcome(
      EditOutcome outcome, ImportHeader header, ResponseStream<EditProgress> responses) {
    sendOutcome(
        outcome,
        new LiveWait(header.getWait(), header.getWaitMillis(), header.getWaitIsBudget()),
        responses);
  }

  public void sendOutcome(
      EditOutcome outcome, EditRequest request, ResponseStream<EditProgress> responses) {
    if (outcome instanceof EditOutcome.Committed committed) {
      var warnings =
          new ArrayList<>(ChangesetExpansion.warnings(request, context.clusterSettings()));
      if (committed.zones().isEmpty()) {
        request
            .getChangeset()
            .getZonesList()
            .forEach(edit -> warnings.addAll(ChangeWarnings.ofNoEffect(group.store(), edit)));
      }
      for (var warning : warnings) {
        responses.send(EditReplies.of(ImportProgress.newBuilder().addWarnings(warning).build()));
      }
    }
    sendOutcome(
        outcome,
        new LiveWait(request.getWait(), request.getWaitMillis(), request.getWaitIsBudget()),
        responses);
  }

  /// Sends the outcome, waits until the live nodes serve the edit if the client requested that, and
  /// completes the call.
  private void sendOutcome(
      EditOutcome outcome, LiveWait wait, ResponseStream<EditProgress> responses) {
    if (outcome instanceof EditOutcome.Committed committed) {
      sendGuardWarnings(committed, responses);
    }
    long index =
        outcome instanceof EditOutcome.Committed committed ? awaitAliases(committed, responses) : 0;
    responses.send(
        outcome instanceof EditOutcome.Rejected(var refused)
            ? EditReplies.of(ZoneNotFound.withSuggestion(context.locator(), refused))
            : EditReplies.of(outcome));
    if (outcome instanceof EditOutcome.Committed && wait.level() == Wait.LIVE) {
      wait.start(group.waits(), index, context.timer(), responses);
    } else {
      responses.complete();
    }
  }

  private static void sendGuardWarnings(
      EditOutcome.Committed committed, ResponseStream<EditProgress> responses) {
    for (var zone : committed.zones()) {
      if (!zone.getWarning().isEmpty()) {
        responses.send(
            EditReplies.of(
                ImportProgress.newBuilder()
                    .addWarnings(
                        TextProblem.newBuilder()
                            .setCode("guard")
                            .setZone(zone.getOrigin())
                            .setMessage(zone.getWarning()))
                    .build()));
      }
    }
  }

  /// Returns the log index that a node must have applied to serve the change.
  private long awaitAliases(
      EditOutcome.Committed committed, ResponseStream<EditProgress> responses) {
    try {
      return new AliasWarnings(context)
          .await(
              committed,
              warning ->
                  responses.send(
                      EditReplies.of(ImportProgress.newBuilder().addWarnings(warning).build())));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return committed.index();
    }
  }
}

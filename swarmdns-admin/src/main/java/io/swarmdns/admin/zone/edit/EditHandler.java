package io.swarmdns.admin.zone.edit;

import io.grpc.BindableService;
import io.grpc.Context;
import io.swarmdns.admin.finding.change.AliasWarnings;
import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.finding.change.CommitWarnings;
import io.swarmdns.admin.finding.change.DelegationWarnings;
import io.swarmdns.admin.finding.change.WholeZoneWarnings;
import io.swarmdns.admin.lookup.NameLookups;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.rpc.ZoneNotFound;
import io.swarmdns.admin.zone.setup.ZoneCreation;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.Changeset;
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
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Submits edits for the zones of one placement group to the group's leader, and reports the
/// outcome to the client. [#edit] never blocks: edits that need blocking steps, such as creating or
/// deleting a zone in a group other than 0, run in the worker pool.
public record EditHandler(
    AdminContext context,
    GroupContext group,
    ZoneNameRegistry names,
    CallExecutor calls,
    NameLookups lookups,
    BindableService service) {

  private static final int WARNINGS_PER_MESSAGE = 100;

  public void edit(Actor actor, EditRequest sent, ResponseStream<EditProgress> responses) {
    var request = ChangesetExpansion.of(sent, context.clusterSettings());
    var rejection = rejection(request);
    if (rejection.isPresent()) {
      responses.complete(EditReplies.of(rejection.get()));
      return;
    }
    var submission = submission(actor, request).build();
    if (names.needsReservation(submission)
        || hasSetup(submission)
        || wholeZoneWarnings().concerns(request.getChangeset())) {
      calls.run(responses, () -> submit(actor, submission, request, responses));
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
    submit(actor, submission(actor, request).setBulk(true).build(), request, responses);
  }

  /// A follower can check a change only after it has learned of the commit.
  private static SubmitRequest.Builder submission(Actor actor, EditRequest request) {
    return actor.submission(
        request.getChangeset(), wantsWarnings(request) ? Wait.LIVE : request.getWait());
  }

  /// The node has always reported the mistakes of a skeleton, because it generates those records.
  private static boolean wantsWarnings(EditRequest request) {
    return request.getReportWarnings()
        || request.getChangeset().getZonesList().stream()
            .anyMatch(edit -> edit.getCreate().hasSkeleton());
  }

  Optional<Refused> rejection(EditRequest request) {
    var changeset = request.getChangeset();
    return context
        .locator()
        .rejection(changeset, group.number())
        // A move may have separated the zones since the first attempt.
        .filter(_ -> group.earlierOutcome(changeset.getRequestId()).isEmpty())
        .or(() ->
            HistoryAccess.ofCaller(context.clusterSettings()).rejection(group.state(), changeset));
  }

  private static Stream<ZoneId> zones(Changeset changeset, Predicate<ZoneEdit> isWanted) {
    return changeset.getZonesList().stream()
        .filter(isWanted)
        .flatMap(zone -> ZoneLocator.parseOrigin(zone.getOrigin()).stream());
  }

  private void submit(
      Actor actor,
      SubmitRequest submission,
      EditRequest request,
      ResponseStream<EditProgress> responses)
      throws InterruptedException {
    var creation = creation(actor);
    var completed = withSetup(creation, submission);
    var warnings = new ArrayList<>(warningsBefore(submission));
    warnings.addAll(creation.findings());
    var outcome = names.submit(completed);
    for (var zone : zones(request.getChangeset(), WholeZoneWarnings::isWholeZone).toList()) {
      warnings.addAll(
          wholeZoneWarnings()
              .after(outcome, zone, DelegationWarnings.remaining(request.getChangeset(), zone)));
    }
    if (outcome instanceof EditOutcome.Committed && !warnings.isEmpty()) {
      responses.send(
          EditReplies.of(ImportProgress.newBuilder().addAllDiagnostics(warnings).build()));
    }
    sendOutcome(outcome, request, responses);
  }

  public ZoneCreation creation(Actor actor) {
    return new ZoneCreation(context, service, actor);
  }

  private static boolean hasSetup(SubmitRequest submission) {
    return submission.getChangeset().getZonesList().stream().anyMatch(ZoneCreation::concerns);
  }

  /// Judges the settings of the zones that an edit creates. The leader rejects an invalid edit.
  SubmitRequest withSetup(ZoneCreation creation, SubmitRequest submission) {
    if (!hasSetup(submission)) {
      return submission;
    }
    var contents = new HashMap<ZoneId, ZoneCreation.Content>();
    var _ =
        group
            .preview()
            .preview(
                submission,
                proposal -> {
                  for (var result : proposal.results()) {
                    if (result instanceof ZoneResult.Replaced whole
                        && whole.predecessor() == null) {
                      contents.put(
                          whole.zone(),
                          ZoneCreation.Content.of(whole.version(), group.store().hasher()));
                    }
                  }
                });
    return creation.complete(submission, contents);
  }

  /// Returns the warnings that depend on the state before an edit.
  List<TextProblem> warningsBefore(SubmitRequest submission) {
    var warnings = new ArrayList<>(FindingCode.ZONE.ofEach(names.warnings(submission)));
    warnings.addAll(wholeZoneWarnings().before(submission.getChangeset()));
    return warnings;
  }

  /// Returns the warnings about a zone that was just created or imported. Blocks.
  public List<TextProblem> warningsAfter(EditOutcome outcome, ImportHeader header)
      throws InterruptedException {
    return wholeZoneWarnings()
        .after(outcome, Arguments.zone(header), DelegationWarnings.remaining(header, context));
  }

  WholeZoneWarnings wholeZoneWarnings() {
    return new WholeZoneWarnings(context, group);
  }

  /// Runs on the editor's thread. A rejection is passed to a worker, because searching for a
  /// similar zone name to suggest would delay the editor. So is a change that must wait for ALIAS
  /// lookups, or be checked.

  private void onOutcome(
      EditOutcome outcome, EditRequest request, ResponseStream<EditProgress> responses) {
    if (outcome instanceof EditOutcome.Rejected
        || AliasWarnings.concerns(outcome)
        || wantsWarnings(request)) {
      calls.run(responses, () -> sendOutcome(outcome, request, responses));
    } else {
      sendOutcome(outcome, request, responses);
    }
  }

  /// @param replaced the zone's version before the import, if the header asks for warnings
  public void sendOutcome(
      EditOutcome outcome,
      ImportHeader header,
      Optional<ZoneVersion> replaced,
      ResponseStream<EditProgress> responses) {
    var checked =
        new CommitWarnings.Request(
            Set.of(Arguments.zone(header)), ChangeWarnings.Input.ZONE_FILE, replaced);
    sendOutcome(
        outcome,
        new LiveWait(header.getWait(), header.getWaitMillis(), header.getWaitIsBudget()),
        Optional.of(checked).filter(_ -> header.getReportWarnings()),
        responses);
  }

  public void sendOutcome(
      EditOutcome outcome, EditRequest request, ResponseStream<EditProgress> responses) {
    if (outcome instanceof EditOutcome.Committed committed && committed.zones().isEmpty()) {
      for (var edit : request.getChangeset().getZonesList()) {
        sendWarnings(ChangeWarnings.ofNoEffect(group.store(), edit), responses);
      }
    }
    sendOutcome(
        outcome,
        new LiveWait(request.getWait(), request.getWaitMillis(), request.getWaitIsBudget()),
        wantsWarnings(request) ? Optional.of(checked(request, outcome)) : Optional.empty(),
        responses);
  }

  /// The end of a timed change names its zone outside the changeset, but commits that zone first.
  private static CommitWarnings.Request checked(EditRequest request, EditOutcome outcome) {
    var named =
        zones(request.getChangeset(), _ -> true).collect(Collectors.toCollection(HashSet::new));
    if (outcome instanceof EditOutcome.Committed(_, var zones, _) && named.isEmpty()) {
      zones.stream().limit(1).forEach(zone -> named.add(ZoneId.parse(zone.getOrigin())));
    }
    return new CommitWarnings.Request(named, ChangeWarnings.Input.RECORDS, Optional.empty());
  }

  private static void sendWarnings(
      List<TextProblem> warnings, ResponseStream<EditProgress> responses) {
    warnings.stream()
        .gather(Gatherers.windowFixed(WARNINGS_PER_MESSAGE))
        .forEach(some -> responses.send(EditReplies.ofWarnings(some)));
  }

  /// Sends the outcome, waits until the live nodes serve the edit if the client requested that, and
  /// completes the call.
  ///
  /// @param checked present if the client wants the warnings of the change, which blocks
  private void sendOutcome(
      EditOutcome outcome,
      LiveWait wait,
      Optional<CommitWarnings.Request> checked,
      ResponseStream<EditProgress> responses) {
    long index = 0;
    if (outcome instanceof EditOutcome.Committed committed) {
      sendZoneWarnings(committed, responses);
      index = awaitAliases(committed, responses);
      responses.send(
          checked.isPresent() ? EditReplies.beforeWarnings(committed) : EditReplies.of(outcome));
      if (checked.isPresent() && !committed.zones().isEmpty()) {
        sendWarnings(commitWarnings(checked.get(), committed), responses);
      }
    } else {
      responses.send(
          outcome instanceof EditOutcome.Rejected(var refused)
              ? EditReplies.of(ZoneNotFound.withSuggestion(context.locator(), refused))
              : EditReplies.of(outcome));
    }
    if (outcome instanceof EditOutcome.Committed && wait.level() == Wait.LIVE) {
      wait.start(group.waits(), index, context.timer(), responses);
    } else {
      responses.complete();
    }
  }

  private List<TextProblem> commitWarnings(
      CommitWarnings.Request request, EditOutcome.Committed committed) {
    try {
      return new CommitWarnings(context, group, lookups).of(request, committed);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  private static void sendZoneWarnings(
      EditOutcome.Committed committed, ResponseStream<EditProgress> responses) {
    for (var zone : committed.zones()) {
      if (!zone.getWarning().isEmpty()) {
        sendWarnings(
            List.of(
                FindingCode.GUARD.about(ZoneId.parse(zone.getOrigin()), zone.getWarning()).build()),
            responses);
      }
      if (zone.hasSigningNotice()) {
        sendWarnings(List.of(zone.getSigningNotice()), responses);
      }
    }
  }

  /// Returns the log index that a node must have applied to serve the change.
  private long awaitAliases(
      EditOutcome.Committed committed, ResponseStream<EditProgress> responses) {
    try {
      return new AliasWarnings(context)
          .await(committed, warning -> sendWarnings(List.of(warning), responses));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return committed.index();
    }
  }
}

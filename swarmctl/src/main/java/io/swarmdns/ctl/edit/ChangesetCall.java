package io.swarmdns.ctl.edit;

import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ResponseIterator;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.AdminGrpc.AdminBlockingV2Stub;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Wait;
import java.time.Duration;
import java.util.Optional;

/// An edit that fits into one request message.
///
/// @param changeset contains a request ID only if the user specified one
public record ChangesetCall(Changeset changeset, Wait level, RequestId requestId)
    implements EditCall {
  /// The nodes' limit on the number of operations and preconditions in one change.
  public static final int STEPS_MAX = 10_000;

  public ChangesetCall(Changeset changeset, Wait level) {
    this(changeset, level, EditCall.idOf(changeset.getRequestId()));
  }

  @Override
  public boolean hasUserRequestId() {
    return !changeset.getRequestId().isEmpty();
  }

  @Override
  public ZoneChangePlan plan(CommandSession session) throws InterruptedException {
    return ZoneChangePlan.show(session, streamPlan(session));
  }

  /// Sends the changeset to a node for a syntax check. The changeset is not applied.
  ///
  /// @throws CommandFailure if the changeset is malformed or no node is reachable
  public void requireWellFormed(CommandSession session) throws InterruptedException {
    var refused = Refused.getDefaultInstance();
    try (var pieces = streamPlan(session)) {
      var first = pieces.next();
      refused = first == null ? refused : first.getRefused();
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      // Other errors, such as an unknown zone or a missing permission, are reported when the edit
      // is submitted.
    }
    if (refused.getKind() == Refused.Kind.MALFORMED) {
      throw new CommandFailure(ExitCode.REFUSED, RefusalText.lines(refused, ""));
    }
  }

  private ResponseIterator<PlanPiece> streamPlan(CommandSession session)
      throws InterruptedException {
    var request =
        EditRequest.newBuilder()
            .setChangeset(changeset.toBuilder().setRequestId(requestId.bytes()))
            .build();
    return session.cluster().stream(admin -> admin.planEdit(request));
  }

  @Override
  public BlockingClientCall<?, EditProgress> send(
      AdminBlockingV2Stub admin, long createdMillis, Duration liveWait) {
    return admin.edit(request(createdMillis, liveWait));
  }

  /// Returns the request that [#send] sends.
  public EditRequest request(long createdMillis, Duration liveWait) {
    return EditRequest.newBuilder()
        .setChangeset(
            changeset.toBuilder().setRequestId(requestId.bytes()).setMadeMillis(createdMillis))
        .setWait(level)
        .setReportWarnings(true)
        .setWaitMillis(Math.max(1, (int) liveWait.toMillis()))
        .build();
  }

  /// Prints the predicted effects without the diff, and returns the summary of the plan. Returns
  /// empty if the node rejects the edit.
  public Optional<PlanSummary> printEffects(CommandSession session) throws InterruptedException {
    try (var pieces = streamPlan(session)) {
      var summary =
          Optional.ofNullable(pieces.next())
              .filter(PlanPiece::hasSummary)
              .map(PlanPiece::getSummary);
      summary.ifPresent(it -> new EffectOutput(it.getEffects()).print(session));
      return summary;
    }
  }
}

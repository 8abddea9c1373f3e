package io.swarmdns.admin.timed;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.edit.EditReplies;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.Submissions;
import io.swarmdns.authority.timed.TimedChangeRefused;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.EndTimedChangeRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TimedEditRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Creates, confirms, cancels and extends timed changes. This node computes each edit from its own
/// copy of the zone, and the leader commits it only if the affected RRsets are still unchanged.
/// Blocks.
public record TimedChangeHandler(AdminContext context, GroupHandlerRegistry groups) {
  /// In each attempt, at least one of the requests that compete for an RRset succeeds.
  private static final int ATTEMPTS_MAX = 10;

  /// @param remarks the messages that precede the outcome if the edit is committed
  record Edit(SubmitRequest request, List<EditProgress> remarks) {}

  @FunctionalInterface
  private interface Attempt {
    Edit prepare(GroupHandlers handlers) throws TimedChangeRefused, InterruptedException;
  }

  public void plan(Actor actor, TimedEditRequest request, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    try {
      new TimedEdit(context, groups.current(), actor, request).sendPlan(responses);
    } catch (TimedChangeRefused e) {
      responses.complete(PlanPiece.newBuilder().setRefused(e.refused()).build());
    }
  }

  public void create(Actor actor, TimedEditRequest request, ResponseStream<EditProgress> responses)
      throws InterruptedException {
    run(
        request.getEdit(),
        responses,
        on -> new TimedEdit(context, on, actor, request).creation(),
        group -> sendCreated(group, actor, request.getEdit().getChangeset(), responses));
  }

  /// A client that repeats a request needs the ID of the change in order to confirm it.
  private void sendCreated(
      GroupContext group,
      Actor actor,
      Changeset changeset,
      ResponseStream<EditProgress> responses) {
    var id = TimedAuthor.changeId(changeset);
    for (var edit : changeset.getZonesList()) {
      new TimedChangeLookup(context)
          .inZone(group, actor.requireZone(edit.getOrigin())).stream()
              .filter(change -> change.getId().equals(id))
              .forEach(it -> responses.send(EditProgress.newBuilder().setTimedChange(it).build()));
    }
  }

  public void end(
      Actor actor, EndTimedChangeRequest request, ResponseStream<EditProgress> responses)
      throws InterruptedException {
    var zone = actor.requireZone(request.getOrigin());
    run(
        request.getEdit(),
        responses,
        on -> new TimedChangeEnd(context, on, zone, request).edit(actor),
        _ -> {});
  }

  public void planEnd(
      Actor actor, EndTimedChangeRequest request, ResponseStream<PlanPiece> responses)
      throws InterruptedException {
    var handlers = groups.current();
    try {
      var edit =
          new TimedChangeEnd(context, handlers, actor.requireZone(request.getOrigin()), request)
              .edit(actor);
      var plan = handlers.plans().planPrepared(actor, edit.request());
      for (var remark : edit.remarks()) {
        plan.zones().forEach(zone -> zone.summary().setTimedChange(remark.getTimedChange()));
      }
      plan.send(responses);
    } catch (TimedChangeRefused e) {
      responses.complete(PlanPiece.newBuilder().setRefused(e.refused()).build());
    }
  }

  /// @param onRepetition runs before the outcome is sent, if the request was committed earlier
  private void run(
      EditRequest request,
      ResponseStream<EditProgress> responses,
      Attempt attempt,
      Consumer<GroupContext> onRepetition)
      throws InterruptedException {
    try {
      var handlers = groups.current();
      var outcome = commit(handlers, request, responses, attempt);
      if (outcome instanceof EditOutcome.Committed(_, _, boolean isRepeated) && isRepeated) {
        onRepetition.accept(handlers.group());
      }
      handlers.edits().sendOutcome(outcome, request, responses);
    } catch (StatusRuntimeException e) {
      EditReplies.fail(responses, e.getStatus());
    }
  }

  private EditOutcome commit(
      GroupHandlers handlers,
      EditRequest request,
      ResponseStream<EditProgress> responses,
      Attempt attempt)
      throws InterruptedException {
    var group = handlers.group();
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      var earlier = earlierOutcome(group, request);
      if (earlier.isPresent()) {
        return earlier.get();
      }
      Edit edit;
      try {
        edit = attempt.prepare(handlers);
      } catch (TimedChangeRefused e) {
        if (e.refused().getKind() == Refused.Kind.STALE) {
          continue;
        }
        // An earlier attempt of the same request may have caused the rejection.
        return earlierOutcome(group, request).orElse(new EditOutcome.Rejected(e.refused()));
      }
      var outcome = Submissions.await(group.leader().submit(edit.request()));
      if (outcome instanceof EditOutcome.Committed) {
        edit.remarks().forEach(responses::send);
      }
      if (!(outcome instanceof EditOutcome.Rejected(var refused)
          && refused.getKind() == Refused.Kind.PRECONDITION)) {
        return outcome;
      }
    }
    return EditOutcome.rejected(
        Refused.Kind.OVERLOADED,
        "other changes of the same records have interrupted every attempt");
  }

  /// Also brings this node's copy of the zone up to date.
  private static Optional<EditOutcome> earlierOutcome(GroupContext group, EditRequest request) {
    group.catchUp();
    return group.earlierOutcome(request.getChangeset().getRequestId());
  }
}

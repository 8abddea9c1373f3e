package io.swarmdns.admin.zone.history;

import io.grpc.Status;
import io.swarmdns.admin.finding.change.ChangeWarnings;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.HistoryAccess;
import io.swarmdns.admin.zone.edit.EditHandler;
import io.swarmdns.admin.zone.edit.EditReplies;
import io.swarmdns.admin.zone.edit.ImportPlanHandler;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.submit.DeletedZoneSource;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.ZoneEdit;
import java.io.IOException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Restores a deleted zone by importing its last content in the same way as a zone file.
///
/// @param edits reports the outcome to the client
/// @param timer sends keepalive messages, because restoring a large signed zone takes time
public record UndeleteHandler(
    GroupContext group, ZoneImport imports, EditHandler edits, ScheduledExecutorService timer) {
  private static final String COMMENT = "undeleted";

  /// The interval of keepalive messages. swarmctl considers a node dead after 8 seconds without a
  /// message.
  private static final long KEEPALIVE_SECONDS = 2;

  /// Returns whether a changeset undeletes a zone.
  public static boolean isUndelete(Changeset changeset) {
    return changeset.getZonesList().stream().anyMatch(ZoneEdit::getUndelete);
  }

  /// Undeletes the zone, and blocks until the outcome is known.
  public void run(Actor actor, EditRequest request, ResponseStream<EditProgress> responses)
      throws IOException, InterruptedException {
    var job = job(actor, request);
    var keepalive =
        timer.scheduleWithFixedDelay(
            () -> responses.send(EditReplies.of(job.tracker().message())),
            KEEPALIVE_SECONDS,
            KEEPALIVE_SECONDS,
            TimeUnit.SECONDS);
    EditOutcome outcome;
    try {
      outcome = imports.run(job);
    } finally {
      keepalive.cancel(false);
    }
    var tracker = job.tracker();
    tracker.addZoneWarnings(edits.warningsAfter(outcome, job.header()));
    if (outcome instanceof EditOutcome.Committed && tracker.hasWarnings()) {
      responses.send(EditReplies.of(tracker.message()));
    }
    edits.sendOutcome(outcome, request, responses);
  }

  /// Previews the undeletion. Blocks.
  public void plan(Actor actor, EditRequest request, ResponseStream<PlanPiece> responses)
      throws IOException, InterruptedException {
    new ImportPlanHandler(edits)
        .plan(actor, job(actor, request), ChangeWarnings.Input.RECORDS, responses);
  }

  private ZoneImport.Job job(Actor actor, EditRequest request) {
    var changeset = request.getChangeset();
    if (changeset.getZonesCount() != 1 || changeset.getPreconditionsCount() > 0) {
      throw Arguments.invalid(
          "a changeset that undeletes a zone must contain no other zones and no preconditions");
    }
    var id = actor.requireZone(changeset.getZones(0).getOrigin());
    var access = HistoryAccess.ofCaller(edits.context().clusterSettings());
    if (group.state().deletedZone(id).filter(zone -> access.hides(zone.deletion())).isPresent()) {
      throw GrpcError.of(
          Status.PERMISSION_DENIED,
          "cannot undelete "
              + id
              + ": the credentials of "
              + actor.author()
              + " were created after the zone was deleted; ask an administrator of all zones");
    }
    var header =
        ImportHeader.newBuilder()
            .setOrigin(id.toString())
            .setRequestId(changeset.getRequestId())
            .setMadeMillis(changeset.getMadeMillis())
            .setMustBeNew(true)
            .setRestoreKeys(true)
            .setPrivate(changeset.getZones(0).getPrivate())
            .addAllOverride(changeset.getOverrideList())
            .setComment(changeset.getComment().isEmpty() ? COMMENT : changeset.getComment())
            .build();
    return new ZoneImport.Job(
        edit -> actor.submission(edit, request.getWait()).setSource(Source.UNDELETE),
        header,
        id,
        new DeletedZoneSource(group),
        "",
        new ImportTracker());
  }
}

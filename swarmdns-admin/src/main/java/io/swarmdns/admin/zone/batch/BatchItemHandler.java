package io.swarmdns.admin.zone.batch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.OperationTable;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.admin.zone.ZoneMoveHandler;
import io.swarmdns.admin.zone.edit.EditReplies;
import io.swarmdns.admin.zone.history.UndeleteHandler;
import io.swarmdns.admin.zone.imports.GeneratedZoneText;
import io.swarmdns.admin.zone.imports.UploadedZoneText;
import io.swarmdns.authority.submit.ImportTracker;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.WholeImport;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.TextSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Runs the individual calls of a batch, each with the permission check of the corresponding single
/// call. Blocks.
public record BatchItemHandler(
    AdminContext context, OperationTable operations, ZoneMoveHandler moves) {
  static final Status TOO_LARGE =
      Status.OUT_OF_RANGE.withDescription("the request is too large for a batch");

  /// The maximum number of records in a zone that is exported or moved within a batch.
  private static final int RECORDS_MAX = 2_000;

  private static final int TEXT_BYTES_MAX = 64 << 10;

  /// The single call that corresponds to a batch item. The call's row in the operation table
  /// determines the permission and the routing.
  private record Call<Q>(MethodDescriptor<Q, ?> method, Q request) {}

  private static Call<?> call(BatchItem item) {
    return switch (item.getCallCase()) {
      // An item of an unknown kind is authorized like an edit, and then rejected.
      case EDIT, CALL_NOT_SET -> new Call<>(AdminGrpc.getEditMethod(), item.getEdit());
      case PLAN_EDIT -> new Call<>(AdminGrpc.getPlanEditMethod(), item.getPlanEdit());
      case IMPORT -> new Call<>(AdminGrpc.getImportMethod(), header(item.getImport()));
      case PLAN_IMPORT -> new Call<>(AdminGrpc.getPlanImportMethod(), header(item.getPlanImport()));
      case EXPORT_ZONE -> new Call<>(AdminGrpc.getExportZoneMethod(), item.getExportZone());
      case MOVE_ZONE -> new Call<>(AdminGrpc.getMoveZoneMethod(), item.getMoveZone());
    };
  }

  private static ImportRequest header(WholeImport whole) {

    return ImportRequest.newBuilder().setHeader(whole.getHeader()).build();
  }

  /// Returns the placement group that a batch item refers to.
  int group(BatchItem item) {
    return group(call(item));
  }

  private <Q> int group(Call<Q> call) {
    return operations.get(call.method()).group(context.locator(), call.request());
  }

  static boolean isChange(BatchItem item) {
    return item.hasEdit() || item.hasImport() || item.hasMoveZone();
  }

  static BatchResult retryIndividually(Exception reason) {
    var status = CallExecutor.status(reason);
    return BatchResult.newBuilder()
        .setAskAlone(status.getCode() + ": " + status.getDescription())
        .build();
  }

  BatchResult run(GroupHandlers handlers, BatchItem item) {
    var result = BatchResult.newBuilder();
    try {
      var actor = operations.authorize(call(item).method());
      var header = (item.hasImport() ? item.getImport() : item.getPlanImport()).getHeader();
      if (header.getZoneStream() || header.getLost()) {
        throw Arguments.invalid("a batch cannot restore a zone stream");
      }
      if (GeneratedZoneText.isRequested(header)) {
        throw Arguments.invalid("a batch cannot copy a zone or change its fields");
      }
      var edit = item.hasEdit() ? item.getEdit() : item.getPlanEdit();
      if (UndeleteHandler.isUndelete(edit.getChangeset())) {
        throw TOO_LARGE.asException();
      }
      switch (item.getCallCase()) {
        case EDIT -> result.addAllProgress(edit(actor, handlers, item.getEdit()));
        case PLAN_EDIT ->
            result.addAllPlan(
                BufferedResponses.<PlanPiece>collect(
                    responses -> handlers.plans().planEdit(actor, item.getPlanEdit(), responses)));
        case IMPORT -> result.addAllProgress(importZone(actor, handlers, item.getImport()));
        case PLAN_IMPORT -> result.addAllPlan(plan(actor, handlers, item.getPlanImport()));
        case EXPORT_ZONE -> {
          requireSmall(handlers, item.getExportZone().getOrigin());
          result.addAllText(
              BufferedResponses.<TextPiece>collect(
                  responses -> handlers.export().export(item.getExportZone(), responses)));
        }
        case MOVE_ZONE -> {
          requireSmall(handlers, item.getMoveZone().getOrigin());
          var _ = moves.move(actor, item.getMoveZone());
        }
        case CALL_NOT_SET ->
            throw Arguments.invalid(
                "the batch contains a type of call that this node does not support");
      }
      return result.build();
    } catch (Exception e) {
      return retryIndividually(e);
    }
  }

  private static List<EditProgress> edit(Actor actor, GroupHandlers handlers, EditRequest request)
      throws Exception {
    return BufferedResponses.collect(
        responses -> handlers.edits().editInBulk(actor, request, responses));
  }

  private List<EditProgress> importZone(Actor actor, GroupHandlers handlers, WholeImport whole)
      throws Exception {
    var header = whole.getHeader();
    var tracker = new ImportTracker();
    var job =
        new ZoneImport.Job(
            changeset -> actor.submission(changeset, header.getWait()).setBulk(true),
            header,
            zone(actor, whole),
            source(actor, whole),
            "",
            tracker);
    var outcome = handlers.imports().run(job);
    tracker.addZoneWarnings(handlers.edits().warningsAfter(outcome, job.header()));
    return BufferedResponses.collect(responses -> {
      if (tracker.hasWarnings()) {
        responses.send(EditReplies.of(tracker.message()));
      }
      handlers.edits().sendOutcome(outcome, header, Optional.empty(), responses);
    });
  }

  private List<PlanPiece> plan(Actor actor, GroupHandlers handlers, WholeImport whole)
      throws Exception {
    var header = whole.getHeader();
    var zone = zone(actor, whole);
    var source = source(actor, whole);
    return BufferedResponses.collect(responses ->
        handlers.importPlans().plan(actor, header, zone, source, new ImportTracker(), responses));
  }

  private static ZoneId zone(Actor actor, WholeImport whole) {
    var zone = Arguments.zone(whole.getHeader());
    actor.requireZone(zone);
    return zone;
  }

  private ZoneSource source(Actor actor, WholeImport whole) {
    // Exclude $GENERATE, because a single line can expand to a large zone.
    var bytes = whole.getText();
    if (bytes.size() > TEXT_BYTES_MAX
        || bytes.toString(ISO_8859_1).toUpperCase(Locale.ROOT).contains("$GENERATE")) {
      throw TOO_LARGE.asRuntimeException();
    }
    var text = new TextSource("text", bytes.size(), bytes::newInput);
    return new UploadedZoneText(context, actor.scope(), whole.getHeader(), text);
  }

  private static void requireSmall(GroupHandlers handlers, String name) {
    var zone = handlers.group().store().current().get(Arguments.zone(name));
    if (zone != null && zone.current().recordCount() > RECORDS_MAX) {
      throw TOO_LARGE.asRuntimeException();
    }
  }
}

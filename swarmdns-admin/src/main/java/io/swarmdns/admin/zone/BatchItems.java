package io.swarmdns.admin.zone;

import io.swarmdns.admin.rpc.AccessControl;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.CallExecutor;
import io.swarmdns.admin.rpc.NodeRoleInterceptor;
import io.grpc.Status;
import io.swarmdns.authority.submit.ImportStage;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.authority.submit.ZoneSource;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.WholeImport;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.TextSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/// Makes the calls that a batch consists of, with the rights that each needs by itself. Blocks.
public record BatchItems(AccessControl access, NodeRoleInterceptor gate, ZoneTextLoader loader, MoveCalls moves) {
  static final Status TOO_LARGE = Status.OUT_OF_RANGE.withDescription("too large for a batch");

  /// Of a zone that is exported or moved.
  private static final int RECORDS_MAX = 2_000;

  private static final int TEXT_BYTES_MAX = 64 << 10;

  /// What the call would be given by itself.
  static Object request(BatchItem item) {
    return switch (item.getCallCase()) {
      case EDIT -> item.getEdit();
      case PLAN_EDIT -> item.getPlanEdit();
      case IMPORT -> item.getImport();
      case PLAN_IMPORT -> item.getPlanImport();
      case EXPORT_ZONE -> item.getExportZone();
      case MOVE_ZONE -> item.getMoveZone();
      case CALL_NOT_SET -> item;
    };
  }

  static boolean changes(BatchItem item) {
    return item.hasEdit() || item.hasImport() || item.hasMoveZone();
  }

  static BatchResult alone(Exception why) {
    var status = CallExecutor.status(why);
    return BatchResult.newBuilder()
        .setAskAlone(status.getCode() + ": " + status.getDescription())
        .build();
  }

  BatchResult make(GroupDesk desk, BatchItem item) {
    var result = BatchResult.newBuilder();
    try {
      if (!item.hasExportZone()) {
        gate.requirePrimary();
      }
      var actor = access.require(item.hasExportZone() ? Level.READER : Level.EDITOR);
      switch (item.getCallCase()) {
        case EDIT -> result.addAllProgress(edit(actor, desk, item.getEdit()));
        case PLAN_EDIT ->
            result.addAllPlan(
                KeptAnswers.<PlanPiece>of(
                    outlet -> desk.plan().run(actor, item.getPlanEdit().getChangeset(), outlet)));
        case IMPORT -> result.addAllProgress(importZone(actor, desk, item.getImport()));
        case PLAN_IMPORT -> result.addAllPlan(plan(actor, desk, item.getPlanImport()));
        case EXPORT_ZONE -> {
          requireSmall(desk, item.getExportZone().getOrigin());
          result.addAllText(
              KeptAnswers.<TextPiece>of(
                  outlet -> desk.export().export(item.getExportZone(), outlet)));
        }
        case MOVE_ZONE -> {
          requireSmall(desk, item.getMoveZone().getOrigin());
          var _ = moves.move(actor, item.getMoveZone());
        }
        case CALL_NOT_SET -> throw Arguments.invalid("a call that this node does not know");
      }
      return result.build();
    } catch (Exception e) {
      return alone(e);
    }
  }

  private static List<EditProgress> edit(Actor actor, GroupDesk desk, EditRequest request)
      throws Exception {
    if (Undeletion.isAskedFor(request.getChangeset())) {
      throw TOO_LARGE.asException();
    }
    return KeptAnswers.of(outlet -> desk.edits().editInBulk(actor, request, outlet));
  }

  private List<EditProgress> importZone(Actor actor, GroupDesk desk, WholeImport whole)
      throws Exception {
    var header = whole.getHeader();
    var stage = new ImportStage();
    var outcome =
        desk.imports()
            .run(
                new ZoneImport.Order(
                    changeset -> actor.submission(changeset, header.getWait()).setBulk(true),
                    header,
                    origin(actor, whole),
                    source(whole),
                    "",
                    stage));
    return KeptAnswers.of(outlet -> {
      if (!stage.warning().isEmpty() || !stage.warnings().isEmpty()) {
        outlet.send(Replies.of(stage.message()));
      }
      desk.edits().conclude(outcome, header.getWait(), header.getWaitMillis(), outlet);
    });
  }

  private List<PlanPiece> plan(Actor actor, GroupDesk desk, WholeImport whole) throws Exception {
    return KeptAnswers.of(outlet ->
        desk.plans()
            .run(
                whole.getHeader(), origin(actor, whole), source(whole), new ImportStage(), outlet));
  }

  private static DomainName origin(Actor actor, WholeImport whole) {
    var origin = Arguments.origin(whole.getHeader());
    actor.requireZone(origin);
    return origin;
  }

  private ZoneSource source(WholeImport whole) {
    // One line of $GENERATE may be a large zone.
    if (whole.getText().size() > TEXT_BYTES_MAX
        || whole
            .getText()
            .toString(StandardCharsets.ISO_8859_1)
            .toUpperCase(Locale.ROOT)
            .contains("$GENERATE")) {
      throw TOO_LARGE.asRuntimeException();
    }
    var text = new TextSource("text", whole.getText().size(), whole.getText()::newInput);
    return (origin, progress, serial) -> loader.load(text, origin, progress, serial);
  }

  private static void requireSmall(GroupDesk desk, String origin) {
    var zone = desk.group().store().current().get(Arguments.origin(origin));
    if (zone != null && zone.current().recordCount() > RECORDS_MAX) {
      throw TOO_LARGE.asRuntimeException();
    }
  }
}

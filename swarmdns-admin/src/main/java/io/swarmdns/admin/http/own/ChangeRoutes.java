package io.swarmdns.admin.http.own;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// Routes for the zone changes that `swarmctl` also offers: changesets, undo and import. Each
/// change can be previewed with `dry_run`.
public final class ChangeRoutes {

  private ChangeRoutes() {}

  public static List<Route> routes() {
    return List.of(
        Route.of(
                "POST changesets?dry_run&override",
                ZONES,
                "Changes one or more zones atomically, with optional preconditions",
                ChangeRoutes::changeset)
            .withRequestType(Changeset.getDescriptor()),
        Route.of(
            "POST zones/{zone}/undo?serial&dry_run&override",
            ZONES,
            "Undoes the change that produced the given serial, or the latest change",
            ChangeRoutes::undo),
        Route.of(
            "PUT zones/{zone}/import?dry_run&expected_serial&must_be_new&comment&merge&private&override",
            ZONES,
            "Creates or replaces a zone from the zone file in the request body;"
                + " with 'merge', replaces only the RRsets in the file",
            call -> new ImportAction(call, overrides(call)).run()),
        Route.of(
            "GET zones/{zone}/diff?from_serial&to_serial",
            ZONES,
            "Returns the differences between two serials of a zone",
            ChangeRoutes::diff));
  }

  private static void changeset(ApiCall call) throws IOException, InterruptedException {
    var changeset = Changeset.newBuilder();
    AdminRoutes.read(call.readJson().object(), changeset);
    if (changeset.getZonesList().stream().anyMatch(zone -> zone.hasRemove() && !zone.getRemove())) {
      throw ApiException.invalid("'remove' must be true or absent");
    }
    for (var edit : changeset.getZonesList()) {
      var zone = ApiNames.zone(edit.getOrigin());
      call.requireZone(zone);
      if (edit.hasOverlay()) {
        call.requireZone(ZoneId.of(zone.origin())); // The overlay reveals the records of its base.
      }
      edit.getOperations().getOperationsList().stream()
          .flatMap(operation -> operation.getPtrSources().getZonesList().stream())
          .forEach(source -> call.requireZone(ApiNames.zone(source)));
    }
    changeset
        .getPreconditionsList()
        .forEach(condition -> call.requireZone(ApiNames.zone(condition.getOrigin())));
    commitOrPlan(call, changeset);
  }

  private static void undo(ApiCall call) throws IOException {
    long serial = call.number("serial", -1);
    int undone = serial < 0 ? lastUserSerial(call) : (int) serial;
    var changeset = ApiEditSubmitter.changeset(call.zone(), ZoneEdit.newBuilder().setUndo(undone));
    commitOrPlan(call, changeset.setComment("undoes " + Integer.toUnsignedString(undone)));
  }

  /// Returns the serial of the latest change that was neither automatic nor made by the signer.
  private static int lastUserSerial(ApiCall call) {
    var origin = call.zone().toString();
    var read = ReadZoneRequest.newBuilder().setOrigin(origin).setLimit(0).setCurrent(true);
    var zone = call.admin().readZone(read.build()).next().getZone();
    var history = HistoryRequest.newBuilder().setOrigin(origin).setPageSize(1_000);
    return call.admin().getHistory(history.build()).getEntriesList().stream()
        .filter(entry ->
            !entry.getAutomatic()
                && ChangeSources.of(entry.getSource(), entry.getAuthor(), entry.getComment())
                    != Source.SIGNER)
        .map(HistoryEntry::getSerial)
        .findFirst()
        .orElse(zone.getSerial());
  }

  private static void commitOrPlan(ApiCall call, Changeset.Builder changeset) throws IOException {
    call.requireKnownParameters();
    changeset.addAllOverride(overrides(call));
    var edits = call.edits();
    call.reply(
        call.flag("dry_run", false) ? plans(edits.plan(changeset)) : edits.commit(changeset));
  }

  private static List<String> overrides(ApiCall call) {
    var names = call.parameter("override");
    return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
  }

  private static void diff(ApiCall call) throws IOException {
    call.requireKnownParameters();
    var request =
        DiffRequest.newBuilder()
            .setOrigin(call.zone().toString())
            .setFromSerial((int) call.number("from_serial", 0))
            .setToSerial((int) call.number("to_serial", 0));
    call.reply(plans(call.admin().getDiff(request.build())));
  }

  /// Assembles the streamed pieces into one plan per zone.
  static List<Object> plans(Iterator<PlanPiece> pieces) {
    var plans = new ArrayList<Object>();
    var lines = new ArrayList<String>();
    while (pieces.hasNext()) {
      var piece = pieces.next();
      if (piece.hasRefused()) {
        throw ApiException.of(piece.getRefused());
      }
      if (piece.hasSummary()) {
        lines = new ArrayList<>();
        plans.add(Json.object("lines", lines, "summary", piece.getSummary()));
      }
      lines.addAll(piece.getLines().lines().toList());
    }
    return plans;
  }
}

package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.ChangeResult;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.proto.ZonePlan;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;

/// Routes for the zone changes that `swarmctl` also offers: changesets, undo, import, copy and
/// release. Each change can be previewed with `dry_run`.
public final class ChangeRoutes {

  private ChangeRoutes() {}

  public static List<Route> routes() {
    return List.of(
        Route.of(
                "POST changesets?dry_run&override",
                ZONES,
                "Changes one or more zones atomically, with optional preconditions",
                ChangeRoutes::changeset)
            .withRequestType(Changeset.getDescriptor())
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "POST zones/{zone}/undo?serial&change_id&dry_run&override",
                ZONES,
                "Undoes the change that produced the given serial, or the last change; with 'change_id', only if the change has this request ID",
                ChangeRoutes::undo)
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "PUT zones/{zone}/import?dry_run&expected_serial&must_be_new&comment&merge&private&sign&override",
                ZONES,
                "Creates or replaces a zone from the zone file in the request body;"
                    + " with 'merge', replaces only the RRsets in the file",
                call -> new ImportAction(call, overrides(call)).run())
            .withRequest(Route.Body.untyped("text/plain"))
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "POST zones/{zone}/copy?to&private&sign&group&comment&dry_run&override 201",
                ZONES,
                "Creates the zone 'to' with the records of this zone",
                ChangeRoutes::copy)
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "POST zones/{zone}/fields?expected_serial&comment&dry_run&override",
                ZONES,
                "Sets all TTLs, the negative TTL or the contact of a zone",
                ChangeRoutes::setFields)
            .withRequestType(ZoneFields.getDescriptor())
            .withReplyType(ChangeResult.getDescriptor()),
        Route.of(
                "POST zones/{zone}/release?dry_run",
                ZONES,
                "Detaches a zone from its primary servers or its file",
                ChangeRoutes::release)
            .withRequestType(ZoneRequest.getDescriptor())
            .withReplyType(Done.getDescriptor()),
        Route.of(
                "GET zones/{zone}/diff?from_serial&to_serial",
                ZONES,
                "Returns the differences between two serials of a zone",
                ChangeRoutes::diff)
            .withReply(Route.Body.listOf(ZonePlan.getDescriptor())));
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
      if (edit.getCreate().hasSkeleton() && !edit.getCreate().getText().isEmpty()) {
        throw ApiException.invalid("specify either 'text' or 'skeleton'");
      }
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
    var edit = ZoneEdit.newBuilder().setChangeId(changeId(call));
    if (serial >= 0) {
      edit.setUndo((int) serial);
    } else {
      edit.setUndoLast(true);
    }
    commitOrPlan(call, ApiEditSubmitter.changeset(call.zone(), edit));
  }

  private static ByteString changeId(ApiCall call) {
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(call.parameter("change_id")));
    } catch (IllegalArgumentException _) {
      throw ApiException.invalid(
          "parameter 'change_id' must be the 'request_id' of a history entry, in URL-encoded base64");
    }
  }

  private static void commitOrPlan(ApiCall call, Changeset.Builder changeset) throws IOException {
    call.requireKnownParameters();
    changeset.addAllOverride(overrides(call));
    var edits = call.edits().withWarnings();
    call.reply(
        call.isDryRun()
            ? ApiEditSubmitter.plans(edits.plan(changeset))
            : withRecordWarnings(call, changeset, edits.commit(changeset)));
  }

  /// Adds the warnings of the change's diff, if the zone's holder is too old to report them itself.
  static ChangeResult withRecordWarnings(
      ApiCall call, Changeset.Builder changeset, ChangeResult result) {
    if (result.getCommitted().getReportsWarnings()) {
      return result;
    }
    // A new or replaced zone has no difference. Otherwise, a refusal means that the holder lags
    // behind.
    boolean hasDifference = changeset.getZonesList().stream().allMatch(ZoneEdit::hasOperations);
    var warnings = new LinkedHashSet<>(result.getWarningsList());
    for (var zone : result.getCommitted().getZonesList()) {
      if (!zone.getRemoved()) {
        var request =
            DiffRequest.newBuilder()
                .setOrigin(zone.getOrigin())
                .setToSerial(zone.getSerial())
                .build();
        try {
          call.admin()
              .getDiff(request)
              .forEachRemaining(piece -> {
                if (piece.hasRefused() && hasDifference) {
                  throw SettingsWriter.failure(piece.getRefused());
                }
                warnings.addAll(piece.getSummary().getDiagnosticsList());
              });
        } catch (StatusRuntimeException e) {
          warnings.add(
              FindingCode.NOT_CHECKED.remark(
                  "the change is committed, but was not checked for mistakes: "
                      + e.getStatus().getDescription()));
          break;
        }
      }
    }
    return result.toBuilder().clearWarnings().addAllWarnings(warnings).build();
  }

  private static void copy(ApiCall call) throws IOException, InterruptedException {
    if (call.parameter("to").isEmpty()) {
      throw ApiException.invalid("parameter 'to' is required; give the name of the new zone");
    }
    var typed = ApiNames.zone(call.parameter("to"));
    var target = typed.isInDefaultView() ? call.zone().withOrigin(typed.origin()) : typed;
    call.requireZone(target);
    var header =
        new ImportAction(call, overrides(call))
            .header()
            .setOrigin(target.toString())
            .setCopyOf(call.zone().toString())
            .setMustBeNew(true);
    if (!call.parameter("group").isEmpty()) {
      header.setGroup((int) call.number("group", 0));
    }
    generate(call, header);
  }

  private static void setFields(ApiCall call) throws IOException, InterruptedException {
    var header = new ImportAction(call, overrides(call)).header();
    AdminRoutes.read(call.readJson().object(), header.getFieldsBuilder());
    generate(call, header);
  }

  private static void generate(ApiCall call, ImportHeader.Builder header)
      throws IOException, InterruptedException {
    call.requireKnownParameters();
    ApiEditSubmitter.ChunkSource noText = () -> new byte[0];
    call.reply(
        call.isDryRun()
            ? ApiEditSubmitter.plans(call.edits().planImport(header, noText))
            : call.edits().withWarnings().importZone(header, noText));
  }

  private static void release(ApiCall call) throws IOException, InterruptedException {
    call.requireKnownParameters();
    if (call.exchange().contentLength() != 0) {
      AdminRoutes.read(call.readJson().object(), ZoneRequest.newBuilder());
    }
    call.reply(
        call.isDryRun()
            ? call.admin().planRelease(call.zoneRequest())
            : call.admin().releaseZone(call.zoneRequest()));
  }

  static List<String> overrides(ApiCall call) {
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
    call.reply(ApiEditSubmitter.plans(call.admin().getDiff(request.build())));
  }
}

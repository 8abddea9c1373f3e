package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.RECORDS;
import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.admin.http.Route;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZonePlan;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.proto.powerdns.ActionResult;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.zone.store.Placeholders;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The PowerDNS routes for zones and for operations on a single zone.
final class ZoneRoutes {

  private ZoneRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
            "PATCH zones/{zone}?dry_run 204",
            RECORDS,
            "Changes RRsets of a zone atomically",
            call -> new PatchZoneAction(call).handle()),
        Route.of(
                "GET zones?zone&dnssec&after&limit",
                RECORDS,
                "Lists all zones that the API key may access",
                call -> new ListZonesAction(call).handle())
            .catchingUp(),
        Route.of(
            "POST zones?rrsets&dry_run 201", ZONES, "Creates a zone", CreateZoneAction::handle),
        Route.of(
            "GET zones/{zone}?rrsets&rrset_name&rrset_type&include_disabled",
            RECORDS,
            "Returns a zone with its RRsets",
            call -> new GetZoneAction(call, call.zone()).handle()),
        Route.of(
            "PUT zones/{zone} 204",
            ZONES,
            "Changes a zone's properties and DNSSEC settings, or replaces all of its RRsets",
            ZoneRoutes::change),
        Route.of("DELETE zones/{zone}?dry_run 204", ZONES, "Deletes a zone", ZoneRoutes::delete),
        Route.of(
            "GET zones/{zone}/export", ZONES, "Exports a zone as a zone file", ZoneRoutes::export),
        Route.of(
                "PUT zones/{zone}/notify",
                RECORDS,
                "Sends NOTIFY to a zone's secondary servers",
                ZoneRoutes::sendNotify)
            .withReplyType(ActionResult.getDescriptor()),
        Route.of(
                "PUT zones/{zone}/axfr-retrieve",
                ZONES,
                "Starts an AXFR of a secondary zone from its primary server",
                ZoneRoutes::axfrRetrieve)
            .withReplyType(ActionResult.getDescriptor()),
        Route.of(
                "PUT zones/{zone}/rectify",
                RECORDS,
                "Has no effect, because zones never need to be rectified",
                ZoneRoutes::rectify)
            .withReplyType(ActionResult.getDescriptor()));
  }

  private static void change(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    inSteps(call).run(() -> apply(call, fields));
    call.replyEmpty();
  }

  private static void apply(ApiCall call, JsonFields fields)
      throws IOException, InterruptedException {
    var zone = GetZoneAction.info(call);
    var properties = new ZoneProperties(call, call.zone(), fields);
    var primaries = new ZonePrimaries(call, fields, new ZoneJson(call.settings(), zone));
    properties.check(zone);
    primaries.check();
    var patches = new ZoneReplacement(call, fields).patches(primaries.kind());
    var catalog = new CatalogFields(call, call.zone(), fields);
    properties.makePrivate(zone);
    catalog.stopProducing();
    primaries.release();
    // Clients empty a secondary zone to have it transferred. The records stay until the transfer
    // replaces them, because the primary servers may be rejected or unreachable.
    boolean awaitsTransfer = primaries.follows() && fields.objects("rrsets").isEmpty();
    if (!patches.isEmpty() && !awaitsTransfer) {
      var _ = new PatchSubmitter(call, patches).commit();
    } else if (!patches.isEmpty() && zone.getPrimariesCount() > 0) {
      call.admin().refreshZone(call.zoneRequest().toBuilder().setWhole(true).build());
    }
    primaries.follow();
    properties.changeMetadata(primaries);
    properties.changeSigning(zone);
    catalog.startProducing();
    properties.makePublic(zone);
  }

  private static void delete(ApiCall call) throws IOException, InterruptedException {
    if (call.isDryRun()) {
      call.reply(planRemoval(call, GetZoneAction.info(call)));
    } else {
      inSteps(call).run(() -> remove(call, GetZoneAction.info(call)));
      call.replyEmpty();
    }
  }

  private static StepwiseChange inSteps(ApiCall call) {
    return new StepwiseChange(call.cluster().rootGroup(), call.zone());
  }

  /// The plan of a zone that must first be detached has no lines.
  private static List<ZonePlan> planRemoval(ApiCall call, ZoneInfo zone) {
    if (!isAttached(call, zone)) {
      return ApiEditSubmitter.plans(
          call.edits()
              .plan(
                  ApiEditSubmitter.changeset(call.zone(), ZoneEdit.newBuilder().setRemove(true))));
    }
    call.requireLevel(
        isCatalog(call, zone) ? AdminPolicy.Level.OWNER : AdminPolicy.Level.EDITOR,
        "deleting this zone");
    requireDetachable(call, zone);
    var summary =
        PlanSummary.newBuilder()
            .setOrigin(zone.getOrigin())
            .setFromSerial(zone.getSerial())
            .setRecordsRemoved(zone.getRecords())
            .setLinesLeftOut(true);
    return List.of(ZonePlan.newBuilder().setSummary(summary).build());
  }

  private static boolean isAttached(ApiCall call, ZoneInfo zone) {
    return zone.getPrimariesCount() > 0 || isCatalog(call, zone);
  }

  private static boolean isCatalog(ApiCall call, ZoneInfo zone) {
    return Stream.of(SettingKey.Kind.FOLLOWED_CATALOG, SettingKey.Kind.OFFERED_CATALOG)
        .anyMatch(kind -> call.settings().get(kind, zone.getOrigin()).isPresent());
  }

  /// A guard could refuse the deletion after the zone has been detached.
  private static void requireDetachable(ApiCall call, ZoneInfo zone) {
    if (isAttached(call, zone) && zone.getGuards().getProtection().getProtect()) {
      throw ApiException.invalid(
          "the zone is protected; an owner must first run: swarmctl zone set "
              + ShellCommand.word(zone.getOrigin())
              + " --no-protect");
    }
  }

  /// Deletes a zone. A secondary zone or a consumed catalog zone is first detached from its primary
  /// servers.
  static void remove(ApiCall call, ZoneInfo zone) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.getOrigin()).build();
    requireDetachable(call, zone);
    if (isCatalog(call, zone)) {
      call.admin().forgetCatalog(request);
      call.edits().awaitSettings();
    }
    if (zone.getPrimariesCount() > 0) {
      call.admin().releaseZone(request);
      call.edits().awaitSettings();
    }
    var removal = ZoneEdit.newBuilder().setOrigin(zone.getOrigin()).setRemove(true);
    call.edits().commit(Changeset.newBuilder().addZones(removal));
  }

  private static void export(ApiCall call) throws IOException {
    var request =
        ExportRequest.newBuilder().setOrigin(GetZoneAction.info(call).getOrigin()).build();
    boolean isJson = call.exchange().header("Accept").contains(Json.TYPE);
    var body = isJson ? call.stream() : call.exchange().stream(200, WebExchange.TEXT);
    body.write(isJson ? "{\"zone\": \"" : "");
    for (var pieces = call.admin().exportZone(request); pieces.hasNext(); ) {
      // Separate the fields with tabs as PowerDNS does, because scripts split the lines at tabs.
      var text =
          pieces
              .next()
              .getText()
              .lines()
              .filter(line -> !line.startsWith("$ORIGIN "))
              .map(line -> line.split(" +", line.startsWith(";") ? 1 : 5))
              .filter(words -> words.length < 5 || !Placeholders.matches(words[3], words[4]))
              .map(words -> String.join("\t", words) + "\n")
              .collect(Collectors.joining());
      var shown = isJson ? Json.text(text) : text;
      body.write(isJson ? shown.substring(1, shown.length() - 1) : shown);
      call.retainOnly(0);
    }
    body.write(isJson ? "\"}" : "");
    body.end();
  }

  /// Sends NOTIFY for a zone. With an API key that is restricted to specific records, the request
  /// succeeds without sending anything: secondary servers are notified of every change anyway, and
  /// the client should not have to wait for an unresponsive server.
  private static void sendNotify(ApiCall call) throws IOException {
    call.requireLevel(AdminPolicy.Level.EDITOR, "sending NOTIFY");
    if (!GetZoneAction.info(call).getAwaited() && call.scope().coversWholeZones()) {
      call.admin().notifyZone(call.zoneRequest());
    }
    call.reply(Json.object("result", "Notification queued"));
  }

  private static void axfrRetrieve(ApiCall call) throws IOException {
    var zone = GetZoneAction.info(call);
    if (zone.getPrimariesCount() == 0) {
      throw ApiException.invalid(
          "Domain '" + call.zone() + "' is not a secondary domain (or has no primary defined)");
    }
    call.admin().refreshZone(call.zoneRequest().toBuilder().setWhole(true).build());
    call.reply(
        Json.object(
            "result",
            "Added retrieval request for '"
                + call.zone()
                + "' from primary "
                + ZoneJson.address(zone.getPrimaries(0))));
  }

  private static void rectify(ApiCall call) throws IOException {
    var _ = GetZoneAction.info(call);
    call.reply(Json.object("result", "Rectified"));
  }
}

package io.swarmdns.admin.http.pdns;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiEditSubmitter;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZonePlan;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RdataText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Gatherers;

/// Creates a zone through the PowerDNS API. This takes several steps; if a later step is rejected,
/// the zone is deleted again.
record CreateZoneAction(ApiCall call, ZoneId zone, JsonFields fields) {

  static final int TTL_SECONDS = 3600;

  private static final int PATCHES_PER_EDIT = 200;

  static void handle(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    var zone = ApiNames.canonicalZone(fields.text("name"));
    RecordChecks.checkName(zone.origin().toString());
    call.requireZone(zone);
    call.requireLevel(AdminPolicy.Level.EDITOR, "creating a zone");
    var reading = new GetZoneAction(call, zone);
    if (reading.find().isPresent()) {
      throw new ApiException(409, "Conflict: Domain '" + zone + "' already exists");
    }
    new CreateZoneAction(call, zone, fields).create();
    if (!call.isDryRun()) {
      reading.handle();
    }
  }

  private void create() throws IOException, InterruptedException {
    var properties = new ZoneProperties(call, zone, fields);
    var nothing = ZoneInfo.newBuilder().setOrigin(zone.toString()).build();
    var primaries = new ZonePrimaries(call, fields, new ZoneJson(Settings.EMPTY, nothing));
    var kind = ZoneProperties.kind(fields.text("kind"));
    properties.check(nothing);
    primaries.check();
    var rrsets = RRsetJson.listOf(fields, zone.origin());
    var text = new NewZoneText(call, zone, fields, rrsets);
    if (kind.equals("Consumer") && text.hasData()) {
      throw ApiException.invalid("Zone data MUST NOT be given for Consumer zones");
    }
    if (kind.equals("Consumer") && !fields.texts("nameservers").isEmpty()) {
      throw ApiException.invalid("Nameservers MUST NOT be given for Consumer zones");
    }
    boolean awaitsTransfer = primaries.follows() && !text.hasData();
    var records = awaitsTransfer ? "" : text.build(primaries);
    if (call.isDryRun()) {
      call.reply(plan(records));
      return;
    }
    ViewRoutes.createViewOf(call, zone);
    if (awaitsTransfer) {
      primaries.followAsNew();
    } else {
      call.edits().importZone(header(), chunks(records));
    }
    var reading = new GetZoneAction(call, zone);
    try {
      addNotes(rrsets);
      if (!awaitsTransfer) {
        primaries.follow();
      }
      properties.initMetadata(primaries);
      new DnssecFields(call.settings(), reading.info()).applyToNewZone(call, fields);
      new CatalogFields(call, zone, fields).startProducing();
    } catch (ApiException | StatusRuntimeException e) {
      ZoneRoutes.remove(call, reading.info());
      throw e;
    }
  }

  /// Previews the records. The later steps, such as signing, need an existing zone.
  ///
  /// @param records empty if the zone awaits a transfer
  private List<ZonePlan> plan(String records) throws IOException, InterruptedException {
    boolean needsView = ViewRoutes.needsView(call, zone);
    if (records.isEmpty()) {
      return List.of(
          ZonePlan.newBuilder()
              .setSummary(PlanSummary.newBuilder().setOrigin(zone.toString()).setZoneIsNew(true))
              .build());
    }
    var header = header().setPlannedView(needsView);
    return ApiEditSubmitter.plans(call.edits().planImport(header, chunks(records)));
  }

  /// Creates a zone that has only placeholder records.
  static void createEmpty(ApiCall call, ZoneInfo zone) throws IOException, InterruptedException {
    call.edits()
        .importZone(
            header(call.zone())
                .setPrivate(zone.getPrivate())
                .setSetup(ZoneSetup.newBuilder().setPublic(true))
                .setSign(false),
            chunks(NewZoneText.placeholderSoa() + NewZoneText.PLACEHOLDER_NS));
  }

  /// Secondary zones and catalogs also start as an import, but the zone defaults do not sign them.
  private ImportHeader.Builder header() {
    var header = header(zone).setPrivate(fields.flag("private", false)).setSetup(setup(fields));
    var kind = ZoneProperties.kind(fields.text("kind"));
    boolean isPrimary = kind.equals("Native") || kind.equals("Master");
    return isPrimary && fields.flag("dnssec", true) ? header : header.setSign(false);
  }

  static ZoneSetup.Builder setup(JsonFields fields) {
    return ZoneSetup.newBuilder().setPublic(!fields.flag("private", true));
  }

  private static ImportHeader.Builder header(ZoneId zone) {
    return ImportHeader.newBuilder()
        .setOrigin(zone.toString())
        .setFileName("zone")
        .setMustBeNew(true);
  }

  private static ApiEditSubmitter.ChunkSource chunks(String text) {
    var bytes = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    return () -> bytes.readNBytes(1 << 16);
  }

  private RRsetPatch patch(RRsetJson sent) {
    return sent.patch("REPLACE", call.cluster().clock().instant());
  }

  /// Adds the data that a zone file cannot carry: comments, disabled records and the client's
  /// spelling of record data.
  private void addNotes(List<RRsetJson> rrsets) {
    rrsets.stream()
        .filter(this::hasNotes)
        .map(sent ->
            patch(sent).toBuilder()
                .setRecords(
                    sent.type() == RrType.SOA && PatchedName.adds(patch(sent))
                        ? RRsetPatch.Records.KEEP
                        : RRsetPatch.Records.EXTEND)
                .build())
        .gather(Gatherers.windowFixed(PATCHES_PER_EDIT))
        .forEach(some -> call.edits().commit(ApiEditSubmitter.changeset(zone, some)));
  }

  private boolean hasNotes(RRsetJson sent) {
    var rrset = patch(sent).getRrset();
    return rrset.getCommentsCount() + rrset.getDisabledCount() > 0
        || rrset.getRecordsList().stream()
            .anyMatch(text -> !text.equals(RdataText.of(sent.type(), sent.rdata(text))));
  }
}

package io.swarmdns.admin.http.pdns;

import static io.swarmdns.authority.settings.MetadataEntries.KIND;
import static io.swarmdns.authority.settings.MetadataEntries.MASTERS;
import static io.swarmdns.authority.settings.MetadataEntries.PRIMARY_KEYS;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneMetadata;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/// Applies the zone fields `kind`, `masters` and `slave_tsig_key_ids`. Clients set them in any
/// order, so they are only stored as metadata until the zone has both a secondary kind and a
/// primary server. From then on, the zone follows its primary servers.
///
/// @param now the zone before the request
record ZonePrimaries(ApiCall call, JsonFields fields, ZoneJson now) {

  String kind() {
    var text = fields.text("kind", "");
    return text.isEmpty() ? now.kind() : ZoneProperties.kind(text);
  }

  private List<String> masters() {
    return fields.has(MASTERS)
        ? fields.texts(MASTERS).stream().map(ZonePrimaries::address).toList()
        : now.masters();
  }

  private static String address(String text) {
    if (text.isEmpty()) {
      throw ApiException.invalid("Primary can not be an empty string");
    }
    try {
      return ServerAddress.parse(text).shortText();
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid("Primary (" + text + ") is not an IP address: " + e.getMessage());
    }
  }

  private List<String> keys() {
    return fields.has(PRIMARY_KEYS)
        ? ZoneProperties.keys(call, fields.texts(PRIMARY_KEYS))
        : now.primaryKeys();
  }

  /// Returns whether the zone follows primary servers after the request.
  boolean follows() {
    return ZoneProperties.isSecondary(kind()) && !masters().isEmpty();
  }

  private boolean followed() {
    return now.zone().getPrimariesCount() > 0;
  }

  /// Rejects invalid fields and missing permissions, before anything is changed.
  void check() {
    if (keys().size() > 1) {
      throw ApiException.invalid("Only one TSIG secondary key is currently allowed");
    }
    if (!now.masters().containsAll(masters())
        || !now.primaryKeys().containsAll(keys())
        || ZoneProperties.isSecondary(kind()) && !kind().equals(now.kind())
        || now.zone().getAwaited() && !follows()) {
      call.requireLevel(AdminPolicy.Level.OWNER, "managing the primary servers of a zone");
    }
  }

  /// Stops following the primary servers, if the request asks for that.
  void release() throws IOException, InterruptedException {
    if (followed() && now.kind().equals("Consumer") && !(follows() && kind().equals("Consumer"))) {
      call.admin().forgetCatalog(call.zoneRequest());
    }
    if (!followed() || follows()) {
      return;
    }
    // A refusal must precede the first change.
    var _ = call.admin().planRelease(call.zoneRequest());
    store(metadata()); // An editor may store the primary servers only while they are in effect.
    var warnings = call.admin().releaseZone(call.zoneRequest()).getDiagnosticsList();
    // The reply has no body, and a zone without data is created again below.
    if (!warnings.isEmpty() && !now.zone().getAwaited()) {
      call.exchange()
          .setHeader(
              "X-SwarmDNS-Warnings",
              warnings.stream().map(TextProblem::getCode).collect(Collectors.joining(", ")));
    }
    call.edits().awaitSettings();
    if (now.zone().getAwaited()) {
      // Before its first transfer, a secondary zone exists only as a setting.
      CreateZoneAction.createEmpty(
          call,
          now.zone().toBuilder()
              .setPrivate(now.zone().getPrivate() || fields.flag("private", false))
              .build());
      store(now.metadata().message().getEntriesList());
    }
  }

  private void store(List<ZoneMetadata.Entry> entries) {
    var change = MetadataChange.newBuilder().setOrigin(now.zone().getOrigin());
    call.admin().changeMetadata(change.addAllEntries(entries).build());
  }

  /// Makes an existing zone follow its primary servers, if the request asks for that.
  void follow() {
    boolean isSame =
        followed()
            && kind().equals(now.kind())
            && masters().equals(now.masters())
            && keys().equals(now.primaryKeys());
    if (follows() && !isSame) {
      follow(request());
    }
  }

  void followAsNew() {
    follow(
        request()
            .setMustBeNew(true)
            .setPrivate(fields.flag("private", false))
            .setSetup(CreateZoneAction.setup(fields)));
  }

  private FollowPrimariesRequest.Builder request() {
    var before = now.source();
    var request =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(now.zone().getOrigin())
            .setKey(String.join("", keys()))
            .setZonemd(before.getZonemd())
            .setValidateDnssec(before.getValidateDnssec())
            .addAllUpdateKeys(before.getUpdateKeysList());
    if (!before.hasTrust()) {
      return request.addAllAddresses(masters());
    }
    // With TLS the default port is 853, so an explicit port 53 must be preserved.
    return request
        .setTrust(before.getTrust())
        .addAllAddresses(fields.has(MASTERS) ? fields.texts(MASTERS) : before.getAddressesList());
  }

  private void follow(FollowPrimariesRequest.Builder source) {
    call.admin().followPrimaries(source.build());
    if (kind().equals("Consumer")) {
      // With addresses, this call would reject a zone that already exists.
      call.admin()
          .followCatalog(
              FollowCatalogRequest.newBuilder().setSource(source.clearAddresses()).build());
    }
  }

  /// Returns the metadata for the values that are not in effect.
  List<ZoneMetadata.Entry> metadata() {
    if (!fields.has("kind") && !fields.has(MASTERS) && !fields.has(PRIMARY_KEYS)) {
      return List.of();
    }
    boolean storesKind =
        kind().equals("Master") || ZoneProperties.isSecondary(kind()) && !follows();
    return List.of(
        MetadataEntries.entry(KIND, storesKind ? List.of(kind()) : List.of()),
        MetadataEntries.entry(MASTERS, follows() ? List.of() : masters()),
        MetadataEntries.entry(PRIMARY_KEYS, follows() ? List.of() : keys()));
  }
}

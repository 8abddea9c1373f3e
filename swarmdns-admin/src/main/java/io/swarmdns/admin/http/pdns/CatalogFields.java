package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiNames;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.MetadataChange;
import io.swarmdns.proto.OfferCatalogRequest;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// Applies the zone kind `Producer` and the zone field `catalog` of a PowerDNS request. A Producer
/// zone is a catalog zone (RFC 9432) that lists the zones that name it in `catalog`. As in
/// PowerDNS, a zone can name a catalog that does not exist yet.
record CatalogFields(ApiCall call, ZoneId zone, JsonFields fields) {
  private static final String PRODUCER = "Producer";

  /// Returns the catalog that lists a zone, or an empty string if there is none.
  static String catalog(Settings settings, String origin) {
    var consumed = consumedCatalog(settings, origin);
    return consumed.isEmpty()
        ? MetadataEntries.of(settings, origin).value(MetadataEntries.CATALOG, "")
        : consumed;
  }

  private static String consumedCatalog(Settings settings, String origin) {
    return settings
        .get(Kind.PRIMARY_SOURCE, origin)
        .map(setting -> setting.getPrimarySource().getMember().getCatalog())
        .orElse("");
  }

  /// Rejects an impossible request before anything is changed.
  void check() {
    var now = call.settings();
    if (wantsProducer() != isProducer()) {
      call.requireLevel(AdminPolicy.Level.OWNER, "creating or converting a Producer zone");
    }
    var wanted = wantedCatalog();
    if (wanted.isEmpty() || wanted.equals(catalog(now, zone.toString()))) {
      return;
    }
    if (!consumedCatalog(now, zone.toString()).isEmpty()
        || now.get(Kind.FOLLOWED_CATALOG, wanted).isPresent()) {
      throw ApiException.invalid(
          "cannot add "
              + zone
              + " to catalog "
              + wanted
              + ", because the members of a Consumer zone are chosen by its primary server");
    }
    if (wanted.equals(zone.toString())) {
      throw ApiException.invalid("a zone cannot be its own catalog");
    }
    call.requireZone(ApiNames.zone(wanted));
  }

  private boolean isProducer() {
    return call.settings().get(Kind.OFFERED_CATALOG, zone.toString()).isPresent();
  }

  private boolean wantsProducer() {
    var kind = fields.text("kind", "");
    return kind.isEmpty() ? isProducer() : kind.equalsIgnoreCase(PRODUCER);
  }

  private String wantedCatalog() {
    var text = fields.text("catalog", "");
    return text.isEmpty() ? "" : ApiNames.zone(text).toString();
  }

  /// Adds the field `catalog` to a change of the zone's metadata.
  void addTo(MetadataChange.Builder change) {
    if (fields.has("catalog") && consumedCatalog(call.settings(), zone.toString()).isEmpty()) {
      var wanted = wantedCatalog();
      change.addEntries(
          MetadataEntries.entry(
              MetadataEntries.CATALOG, wanted.isEmpty() ? List.of() : List.of(wanted)));
    }
  }

  /// Makes a Producer zone editable if the request changes its kind. Call this before other
  /// changes.
  void stopProducing() throws InterruptedException {
    if (isProducer() && !wantsProducer()) {
      call.admin().forgetCatalog(ZoneRequest.newBuilder().setOrigin(zone.toString()).build());
      call.edits().awaitSettings();
    }
  }

  /// Turns the zone into a Producer zone if requested. Call this last, because only the apex
  /// remains editable.
  void startProducing() {
    if (!isProducer() && wantsProducer()) {
      call.admin()
          .offerCatalog(
              OfferCatalogRequest.newBuilder()
                  .setOrigin(zone.toString())
                  .setByMetadata(true)
                  .build());
    }
  }
}

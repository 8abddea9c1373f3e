package io.swarmdns.admin.http.pdns;

import static io.swarmdns.admin.http.Route.RequiredScope.ZONES;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Route;
import io.swarmdns.authority.dnssec.ManualKeys;
import io.swarmdns.proto.KeyChange;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.sign.KeyData;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/// Routes for a zone's DNSSEC keys. A key's ID is its key tag, except after a collision. A request
/// that changes a key switches the zone to the policy of [ManualKeys].
final class CryptokeyRoutes {
  private CryptokeyRoutes() {}

  static List<Route> routes() {
    return List.of(
        Route.of(
            "GET zones/{zone}/cryptokeys",
            ZONES,
            "Lists a zone's DNSSEC keys with their DS records",
            CryptokeyRoutes::list),
        Route.of(
            "POST zones/{zone}/cryptokeys 201",
            ZONES,
            "Generates or imports a DNSSEC key",
            CryptokeyRoutes::create),
        Route.of(
            "GET zones/{zone}/cryptokeys/{id}",
            ZONES,
            "Returns a DNSSEC key, including the private key if the API key has the level owner",
            CryptokeyRoutes::show),
        Route.of(
            "PUT zones/{zone}/cryptokeys/{id} 204",
            ZONES,
            "Activates, deactivates, publishes or unpublishes a DNSSEC key",
            CryptokeyRoutes::change),
        Route.of(
            "DELETE zones/{zone}/cryptokeys/{id} 204",
            ZONES,
            "Deletes a DNSSEC key; deleting the only key disables DNSSEC",
            CryptokeyRoutes::delete));
  }

  private static List<ZoneKeyInfo> keys(ApiCall call) {
    var _ = GetZoneAction.info(call);
    return call.settings().zoneKeys(call.zone()).filter(zone -> !zone.getEnding()).isEmpty()
        ? List.of()
        : call.admin().getSigning(call.zoneRequest()).getKeysList();
  }

  private static ZoneKeyInfo find(List<ZoneKeyInfo> keys, String id) {
    return keys.stream()
        .filter(key -> id.equals(Integer.toString(CryptokeyJson.id(key))))
        .findFirst()
        .orElseThrow(() -> new ApiException(404, "the zone has no DNSSEC key with this ID"));
  }

  private static void list(ApiCall call) throws IOException {
    call.reply(new CryptokeyJson(call, keys(call)).all());
  }

  private static void show(ApiCall call) throws IOException {
    var keys = keys(call);
    call.reply(new CryptokeyJson(call, keys).withPrivateKey(find(keys, call.pathParameter("id"))));
  }

  private static void create(ApiCall call) throws IOException, InterruptedException {
    var fields = call.readJson();
    var zone = new DnssecFields(call.settings(), GetZoneAction.info(call));
    var change = new CryptokeyRequest(fields).change();
    if (!usesPolicy(zone, change)) {
      var reply = submit(call, change);
      var key = find(reply.getKeysList(), Integer.toString(reply.getChangedKey()));
      call.reply(new CryptokeyJson(call, reply.getKeysList()).withPrivateKey(key));
      return;
    }
    var policy = zone.policy().toBuilder();
    if (change.getAdd().getAlgorithm() != 0) {
      policy.setAlgorithm(change.getAdd().getAlgorithm());
    }
    var keys = call.admin().signZone(zone.request(call, policy).build()).getKeysList();
    call.catchUp(); // Another node may have handled the request.
    var ksk = keys.stream().max(Comparator.comparing(CryptokeyJson::isKsk)).orElseThrow();
    call.reply(new CryptokeyJson(call, keys).withPrivateKey(ksk));
  }

  /// Whether a request for a first, ordinary KSK enables signing like the zone's field `dnssec`.
  /// That resumes signing with keys that may still have a DS record, because a new key would make
  /// the zone bogus.
  private static boolean usesPolicy(DnssecFields zone, KeyChange.Builder change) {
    var key = change.getAdd();
    if (zone.isSigned()
        || !change.getActive()
        || !change.getPublished()
        || (key.getFlags() & KeyData.ENTRY_POINT) == 0
        || !key.getPrivateKey().isEmpty()) {
      return false;
    }
    return key.getAlgorithm() == 0
        && change.getBits() == 0
        && zone.state().filter(state -> state.getEnding() && !state.getStripping()).stream()
            .flatMap(state -> state.getKeysList().stream())
            .anyMatch(old -> old.hasEntry() && old.getEntry().getStage() != Stage.COMING);
  }

  private static void change(ApiCall call) throws IOException, InterruptedException {
    var key = find(keys(call), call.pathParameter("id"));
    var fields = call.readJson();
    var state = ManualKeys.state(key);
    // As in PowerDNS, a request with `active` publishes the key unless it says otherwise.
    var change =
        KeyChange.newBuilder()
            .setUpdate(CryptokeyJson.id(key))
            .setActive(fields.flag("active", state.getActive()))
            .setPublished(fields.flag("published", fields.has("active") || state.getPublished()));
    if (change.getActive() != state.getActive() || change.getPublished() != state.getPublished()) {
      var _ = submit(call, change);
    }
    call.replyEmpty();
  }

  private static void delete(ApiCall call) throws IOException {
    var key = find(keys(call), call.pathParameter("id"));
    var _ = submit(call, KeyChange.newBuilder().setRemove(CryptokeyJson.id(key)));
    call.replyEmpty();
  }

  private static ZoneSigning submit(ApiCall call, KeyChange.Builder change) {
    var request =
        SignZoneRequest.newBuilder().setOrigin(call.zone().toString()).setKeyChange(change);
    var reply = call.admin().signZone(request.build());
    call.catchUp(); // Another node may have handled the request.
    return reply;
  }
}

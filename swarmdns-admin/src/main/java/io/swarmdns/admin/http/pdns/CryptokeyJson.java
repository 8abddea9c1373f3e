package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.Json;
import io.swarmdns.authority.dnssec.CdsMetadata;
import io.swarmdns.authority.dnssec.ManualKeys;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.BindPrivateKey;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import io.swarmdns.zone.text.RdataText;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the PowerDNS JSON representation of a zone's DNSSEC keys.
///
/// @param keys all keys of the zone, because a key's type depends on the other keys
record CryptokeyJson(ApiCall call, List<ZoneKeyInfo> keys) {
  /// The DS digest types that PowerDNS reports: SHA-256 and SHA-384.
  private static final List<Integer> DIGEST_TYPES = List.of(2, 4);

  static int id(ZoneKeyInfo key) {
    return key.getId() != 0 ? key.getId() : key.getTag();
  }

  static boolean isKsk(ZoneKeyInfo key) {
    return key.getEntry() != Stage.STAGE_UNSPECIFIED;
  }

  /// Returns the keys in PowerDNS' order: by age, with the KSKs last.
  List<Map<String, Object>> all() {
    return keys.stream()
        .sorted(Comparator.comparing(key -> keyType(key).equals("ksk")))
        .map(this::of)
        .toList();
  }

  /// Includes the private key if the client may read it and the cluster can export the zone's keys.
  Map<String, Object> withPrivateKey(ZoneKeyInfo key) throws IOException {
    var json = of(key);
    if (call.key().getLevel() == AdminPolicy.Level.OWNER
        && keys.stream().allMatch(each -> each.getDeviceKey().isEmpty())
        && !key.getOffline()) {
      for (var pair : call.admin().exportZoneKeys(call.zoneRequest()).getKeysList()) {
        if (Arrays.equals(pair.getPublicKey().toByteArray(), publicKey(key))) {
          json.put(
              "privatekey", BindPrivateKey.of(algorithm(key), pair.getPrivateKey().toByteArray()));
        }
      }
    }
    return json;
  }

  private Map<String, Object> of(ZoneKeyInfo key) {
    var state = ManualKeys.state(key);
    var digestTypes = keyType(key).equals("zsk") ? List.<Integer>of() : DIGEST_TYPES;
    var json =
        Json.object(
            "active", state.getActive(),
            "algorithm", key.getAlgorithm(),
            "bits", algorithm(key).bits(publicKey(key)),
            "dnskey", key.getDnskey(),
            "ds", digestTypes.stream().map(type -> ds(key, type)).toList(),
            "flags", flags(key),
            "id", id(key),
            "keytype", keyType(key),
            "published", state.getPublished(),
            "type", "Cryptokey");
    var requested = CdsMetadata.effective(call.settings(), call.zone()).digestTypes();
    var cds = digestTypes.stream().filter(requested::contains).map(type -> ds(key, type)).toList();
    if (!cds.isEmpty()) {
      json.put("cds", cds);
    }
    return json;
  }

  /// As in PowerDNS, a manually managed key is a CSK unless its algorithm has active keys with and
  /// without the SEP flag.
  private String keyType(ZoneKeyInfo key) {
    if (!key.hasManual()) {
      return !isKsk(key) ? "zsk" : key.getZone() != Stage.STAGE_UNSPECIFIED ? "csk" : "ksk";
    }
    long kinds =
        keys.stream()
            .filter(each -> each.getManual().getActive() && algorithm(each) == algorithm(key))
            .map(CryptokeyJson::hasSepFlag)
            .distinct()
            .count();
    return kinds < 2 ? "csk" : hasSepFlag(key) ? "ksk" : "zsk";
  }

  private String ds(ZoneKeyInfo key, int digestType) {
    byte[] dnskey = KeyData.of(flags(key), algorithm(key).number(), publicKey(key));
    return RdataText.of(RrType.DS, Delegations.ds(call.zone().origin(), dnskey, digestType))
        .toLowerCase(Locale.ROOT);
  }

  private static boolean hasSepFlag(ZoneKeyInfo key) {
    return (flags(key) & KeyData.ENTRY_POINT) != 0;
  }

  private static int flags(ZoneKeyInfo key) {
    return Integer.parseInt(key.getDnskey().split(" ", 2)[0]);
  }

  private static SigningAlgorithm algorithm(ZoneKeyInfo key) {
    return SigningAlgorithm.valueOf(key.getAlgorithm());
  }

  private static byte[] publicKey(ZoneKeyInfo key) {
    return Base64.getMimeDecoder().decode(key.getDnskey().split(" ", 4)[3]);
  }
}

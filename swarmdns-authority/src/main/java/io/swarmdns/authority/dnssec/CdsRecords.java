package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.Delegations;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.store.RRsetData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Builds the CDS and CDNSKEY RRsets, with which a zone requests DS records from its parent zone
/// (RFC 7344).
final class CdsRecords {
  /// The RDATA that requests the parent zone to delete all DS records (RFC 8078 §4).
  private static final byte[] DELETE_CDS = {0, 0, 0, 0, 0};

  private static final byte[] DELETE_CDNSKEY = {0, 0, 3, 0, 0};

  private static final int SHA256 = 2;

  private CdsRecords() {}

  /// Returns the RRsets to publish at the zone apex, by type; empty if no key is ready for a DS
  /// record.
  static Map<Integer, RRsetData> of(
      DomainName zone, SignedZone setting, CdsMetadata metadata, int ttlSeconds) {
    if (setting.getEnding()) {
      // The records that request deletion of the DS RRset cannot be published with an offline KSK,
      // because that key has not signed them in advance.
      return setting.hasOffline()
          ? Map.of()
          : Map.of(
              RrType.CDS,
              new RRsetData(ttlSeconds, List.of(DELETE_CDS)),
              RrType.CDNSKEY,
              new RRsetData(ttlSeconds, List.of(DELETE_CDNSKEY)));
    }
    boolean isUnset = metadata.equals(CdsMetadata.UNSET);
    // Metadata takes effect at once, except that it does not hurry an automatic KSK rollover.
    boolean isTimed = isUnset || !setting.getManual() && KeyRollover.mayHaveDs(setting);
    var keys = keys(setting, isTimed ? ZoneKeys::needsDs : ZoneKeys::signsKeys);
    var rrsets = new HashMap<Integer, RRsetData>();
    var cds = cds(zone, keys, isUnset ? List.of(SHA256) : metadata.digestTypes());
    if (!cds.isEmpty()) {
      rrsets.put(RrType.CDS, RRsetData.of(RrType.CDS, ttlSeconds, cds));
    }
    var cdnskey = metadata.deletesByCdnskey() ? List.of(DELETE_CDNSKEY) : keys;
    if (!cdnskey.isEmpty() && (isUnset || metadata.publishesCdnskey())) {
      rrsets.put(RrType.CDNSKEY, RRsetData.of(RrType.CDNSKEY, ttlSeconds, cdnskey));
    }
    return rrsets;
  }

  /// Returns the DNSKEY RDATA of the selected keys and, unless there are none, of the other
  /// operators' KSKs.
  private static List<byte[]> keys(SignedZone setting, Predicate<SigningKey> which) {
    var own = setting.getKeysList().stream().filter(which).map(ZoneKeys::dnskeyRdata).toList();
    var foreign =
        setting.getForeignKeysList().stream()
            .map(ByteString::toByteArray)
            .filter(KeyData::isEntryPoint);
    return own.isEmpty() ? own : Stream.concat(own.stream(), foreign).toList();
  }

  private static List<byte[]> cds(DomainName zone, List<byte[]> keys, List<Integer> digestTypes) {
    return digestTypes.contains(0)
        ? List.of(DELETE_CDS)
        : keys.stream()
            .flatMap(key -> digestTypes.stream().map(type -> Delegations.ds(zone, key, type)))
            .toList();
  }
}

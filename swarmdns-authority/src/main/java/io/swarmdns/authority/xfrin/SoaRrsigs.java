package io.swarmdns.authority.xfrin;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Who has signed a zone's SOA, and for how long. Some primaries, PowerDNS among them, renew a
/// zone's signatures and keep its serial: this is what tells. The signatures themselves do not,
/// since some algorithms give other ones each time.
///
/// @param keys algorithm and tag of each (RFC 4034 §3.1)
/// @param inception of the signature that lasts longest, modulo 2^32
/// @param expiration of that signature
record SoaRrsigs(Set<Integer> keys, int inception, int expiration) {
  static final SoaRrsigs NONE = new SoaRrsigs(Set.of(), 0, 0);

  /// Some primaries sign for each answer: their signatures are always newer. Nothing is lost while
  /// most of the time is left that ours are valid for.
  private static final int VALIDITY_DIVISOR = 8;

  private static final int ALGORITHM_AT = 2;
  private static final int EXPIRATION_AT = 8;
  private static final int INCEPTION_AT = 12;
  private static final int KEY_TAG_AT = 16;
  private static final int BYTES_MIN = 18;

  /// @param zone held meanwhile
  static SoaRrsigs of(ZoneVersion zone) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    var signatures = apex.ofType(RrType.RRSIG);
    return signatures == null ? NONE : of(signatures.records());
  }

  /// @param signatures the data of the records at the apex, some of which may cover other types
  static SoaRrsigs of(List<byte[]> signatures) {
    var signing = NONE;
    for (byte[] data : signatures) {
      if (data.length >= BYTES_MIN && RRsetData.covered(data) == RrType.SOA) {
        signing = signing.with(ByteBuffer.wrap(data));
      }
    }
    return signing;
  }

  private SoaRrsigs with(ByteBuffer data) {
    var all = new HashSet<>(keys);
    all.add(data.get(ALGORITHM_AT) << 16 | data.getShort(KEY_TAG_AT) & 0xffff);
    int end = data.getInt(EXPIRATION_AT);
    // RFC 4034 §3.1.5: times are compared as serials are.
    return keys.isEmpty() || end - expiration > 0
        ? new SoaRrsigs(Set.copyOf(all), data.getInt(INCEPTION_AT), end)
        : new SoaRrsigs(Set.copyOf(all), inception, expiration);
  }

  /// Whether the zone is to be fetched for the signatures alone.
  ///
  /// @param remote how the primary has signed the same serial
  boolean isRenewedBy(SoaRrsigs remote) {
    if (remote.keys.isEmpty() || !remote.keys.equals(keys)) {
      return !remote.keys.isEmpty();
    }
    int renewed = remote.expiration - expiration;
    return renewed > 0 && renewed >= (remote.expiration - remote.inception) / VALIDITY_DIVISOR;
  }
}

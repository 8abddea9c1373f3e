package io.swarmdns.zone.canonical;

import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.store.ZonemdHasher;
import java.util.List;

/// Computes the ZONEMD digest of a zone with the SIMPLE scheme (RFC 8976 §3.3). The digest covers
/// all records in canonical order and form, except the ZONEMD records at the apex and their
/// signatures.
///
/// The zone is read once. Memory use depends on the owner name with the most data, not on the size
/// of the zone.
public final class ZonemdDigest {
  private ZonemdDigest() {}

  /// Returns the digest that the zone would have after the changes are applied.
  ///
  /// @param zone a version on which the caller holds a lease
  public static byte[] after(
      ZoneVersion zone, List<RRsetChange> changes, ZonemdAlgorithm algorithm) {
    return ZonemdHasher.digest(zone, changes, algorithm.number());
  }
}

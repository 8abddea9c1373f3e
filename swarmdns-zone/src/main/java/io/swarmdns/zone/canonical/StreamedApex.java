package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The SOA record and apex signatures of a zone, parsed from the start of its zone stream.
///
/// @param soa the SOA RRset, or empty if the zone has none
/// @param soaEnd the stream offset just after the SOA RDATA
/// @param signatures all signatures at the apex, or empty if there are none
/// @param soaSignaturesAt the stream offsets of the RDATA of the signatures that cover the SOA
///   record
public record StreamedApex(
    DomainName origin,
    Optional<RRsetData> soa,
    int soaEnd,
    Optional<RRsetData> signatures,
    List<Integer> soaSignaturesAt) {
  /// Returns whether the SOA record is signed. If so, the record must be signed again after any
  /// change.
  public boolean signed() {
    return !soaSignaturesAt.isEmpty();
  }

  /// Parses the start of a zone stream. Returns empty if more bytes are needed.
  ///
  /// @throws BadZoneStream if the bytes are not the start of a zone stream
  public static Optional<StreamedApex> read(ByteBuffer begin) throws BadZoneStream {
    return ApexRRsets.read(begin, RrType.RRSIG).map(StreamedApex::of);
  }

  private static StreamedApex of(ApexRRsets apex) {
    var soa = Optional.<RRsetData>empty();
    int soaEnd = 0;
    var soaSignaturesAt = new ArrayList<Integer>();
    for (var rrset : apex.byType().entrySet()) {
      var data = rrset.getValue().data();
      for (int i = 0; i < data.records().size(); i++) {
        byte[] record = data.records().get(i);
        int at = rrset.getValue().recordsAt().get(i);
        if (rrset.getKey() == RrType.SOA && record.length > Soa.NUMBERS_BYTES) {
          soa = Optional.of(new RRsetData(data.ttlSeconds(), List.of(record)));
          soaEnd = at + record.length;
        }
        if (rrset.getKey() == RrType.RRSIG && RRsetData.covered(record) == RrType.SOA) {
          soaSignaturesAt.add(at);
        }
      }
    }
    var signatures = apex.ofType(RrType.RRSIG).map(ApexRRsets.Located::data);
    return new StreamedApex(apex.origin(), soa, soaEnd, signatures, List.copyOf(soaSignaturesAt));
  }
}

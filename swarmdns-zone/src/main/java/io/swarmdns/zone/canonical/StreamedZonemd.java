package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The ZONEMD records at the apex of a zone, parsed from the start of its zone stream.
///
/// @param rrset empty if the zone has no such records, in which case both offsets are 0
/// @param from the stream offset of the RRset
/// @param to the stream offset just after the RRset
public record StreamedZonemd(Optional<RRsetData> rrset, int from, int to) {
  private static final StreamedZonemd NONE = new StreamedZonemd(Optional.empty(), 0, 0);

  /// Parses the start of a zone stream. Returns empty if more bytes are needed. Otherwise the bytes
  /// also suffice for [StreamedApex#read].
  ///
  /// @throws BadZoneStream if the bytes are not the start of a zone stream
  public static Optional<StreamedZonemd> read(ByteBuffer begin) throws BadZoneStream {
    return ApexRRsets.read(begin, RrType.ZONEMD).map(StreamedZonemd::of);
  }

  private static StreamedZonemd of(ApexRRsets apex) {
    return apex.ofType(RrType.ZONEMD)
        .map(found -> new StreamedZonemd(Optional.of(found.data()), found.from(), found.to()))
        .orElse(NONE);
  }
}

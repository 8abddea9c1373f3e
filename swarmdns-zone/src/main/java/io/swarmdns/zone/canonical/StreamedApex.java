package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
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
    var bytes = begin.duplicate();
    try {
      return Optional.of(parse(bytes));
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  private static StreamedApex parse(ByteBuffer from) throws BadZoneStream {
    boolean hasMagic =
        Arrays.equals(bytes(from, StreamLayout.magic().length), StreamLayout.magic());
    int format = hasMagic ? from.getShort() : 0;
    if (!StreamLayout.isKnown(format)) {
      throw new BadZoneStream(
          from.position(), "the magic number is wrong or the format version is not supported");
    }
    byte[] origin = bytes(from, from.get() & 0xff);
    if (format >= StreamLayout.VERSION_WITH_VIEW) {
      var _ = bytes(from, from.get() & 0xff);
    }
    var soa = Optional.<RRsetData>empty();
    int soaEnd = 0;
    var signatures = Optional.<RRsetData>empty();
    var soaSignaturesAt = new ArrayList<Integer>();
    // RRsets are in ascending order of type, so nothing after RRSIG is needed.
    for (int type = 0; type < RrType.RRSIG; ) {
      int ownerLength = from.get() & 0xff;
      if (ownerLength == StreamLayout.END || !Arrays.equals(bytes(from, ownerLength), origin)) {
        break;
      }
      type = from.getShort() & 0xffff;
      int ttlSeconds = from.getInt();
      int count = from.getInt();
      var records = new ArrayList<byte[]>();
      for (int i = 0; i < count; i++) {
        int length = from.getShort() & 0xffff;
        int at = from.position();
        byte[] data = bytes(from, length);
        records.add(data);
        if (type == RrType.SOA && data.length > Soa.NUMBERS_BYTES) {
          soa = Optional.of(new RRsetData(ttlSeconds, List.of(data)));
          soaEnd = from.position();
        }
        if (type == RrType.RRSIG && RRsetData.covered(data) == RrType.SOA) {
          soaSignaturesAt.add(at);
        }
      }
      if (type == RrType.RRSIG) {
        signatures = Optional.of(new RRsetData(ttlSeconds, records));
      }
    }
    try {
      return new StreamedApex(
          DomainName.ofWire(origin, 0, origin.length),
          soa,
          soaEnd,
          signatures,
          List.copyOf(soaSignaturesAt));
    } catch (IllegalArgumentException e) {
      throw new BadZoneStream(from.position(), "invalid zone name: " + e.getMessage());
    }
  }

  private static byte[] bytes(ByteBuffer from, int count) {
    if (from.remaining() < count) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[count];
    from.get(bytes);
    return bytes;
  }
}

package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.RRsetData;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The first RRsets of a zone's apex, parsed from the start of its zone stream.
record ApexRRsets(DomainName origin, Map<Integer, Located> byType) {
  /// An RRset and its offsets in the stream.
  ///
  /// @param recordsAt the offset of each record's RDATA
  record Located(RRsetData data, int from, int to, List<Integer> recordsAt) {}

  Optional<Located> ofType(int type) {
    return Optional.ofNullable(byType.get(type));
  }

  /// Parses the RRsets up to `lastType`. Returns empty if more bytes are needed.
  ///
  /// @throws BadZoneStream if the bytes are not the start of a zone stream
  static Optional<ApexRRsets> read(ByteBuffer begin, int lastType) throws BadZoneStream {
    try {
      return Optional.of(parse(begin.duplicate(), lastType));
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  private static ApexRRsets parse(ByteBuffer from, int lastType) throws BadZoneStream {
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
    var byType = new HashMap<Integer, Located>();
    // RRsets are in ascending order of type.
    for (int type = 0; type < lastType; ) {
      int start = from.position();
      int ownerLength = from.get() & 0xff;
      if (ownerLength == StreamLayout.END || !Arrays.equals(bytes(from, ownerLength), origin)) {
        break;
      }
      type = from.getShort() & 0xffff;
      byType.put(type, rrset(from, start));
    }
    try {
      return new ApexRRsets(DomainName.ofWire(origin, 0, origin.length), byType);
    } catch (IllegalArgumentException e) {
      throw new BadZoneStream(from.position(), "invalid zone name: " + e.getMessage());
    }
  }

  /// Reads the fields of an RRset that follow its type.
  private static Located rrset(ByteBuffer from, int start) {
    int ttlSeconds = from.getInt() & ~StreamLayout.UPDATED;
    int count = from.getInt();
    var records = new ArrayList<byte[]>();
    var recordsAt = new ArrayList<Integer>();
    for (int i = 0; i < count; i++) {
      int length = from.getShort() & 0xffff;
      recordsAt.add(from.position());
      records.add(bytes(from, length));
    }
    return new Located(new RRsetData(ttlSeconds, records), start, from.position(), recordsAt);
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

package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.CanonicalRdata;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.Workbench;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneDigest;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Builds a zone version from a zone stream, as specified in docs/formats/zone-stream.md.
///
/// The input is untrusted. The reader checks every length against the available bytes, and checks
/// that RDATA is well-formed before copying it to off-heap memory. It also verifies the canonical
/// order, the record count, the digest and the checksum. It does not run the zone checks, because
/// the node that wrote the stream has already done so.
public final class CanonicalZoneReader {
  private static final int RDATA_BEGIN_BYTES = 128;
  private static final long SIGNATURES_MAX = (long) RRsetData.TYPES_MAX * RRsetData.BYTES_MAX;

  private final StreamSource source;
  private final ZoneBuilder builder;
  private final StreamOrder order;
  private final DigestSum sum = new DigestSum();
  private final byte[] owner = new byte[DomainName.LENGTH_MAX];
  private byte[] data = new byte[RDATA_BEGIN_BYTES];
  private byte[] folded = new byte[RDATA_BEGIN_BYTES];
  private byte[] last = new byte[RDATA_BEGIN_BYTES];
  private int lastLength;
  private long records;
  private final int format;
  private UpdatedRRsets updated = UpdatedRRsets.NONE;

  private CanonicalZoneReader(
      StreamSource source, DomainName origin, int format, ZoneBuilder builder) {
    this.source = source;
    this.format = format;
    this.builder = builder;
    order = new StreamOrder(origin);
  }

  /// Reads a complete zone stream.
  ///
  /// @param hasher the name hash function of the store that will serve the zone
  /// @param bytesMax the maximum length of the stream; the zone needs about as much memory as its
  ///   stream, and briefly twice as much
  /// @return a version with a known digest; the caller owns its only reference
  /// @throws BadZoneStream if the stream is malformed, truncated or too long
  /// @throws IOException if reading fails
  public static ZoneVersion read(InputStream from, NameHash hasher, long bytesMax)
      throws IOException {
    var buffers = Workbench.obtain(hasher);
    var version = readWith(from, buffers, bytesMax);
    buffers.recycle();
    return version;
  }

  /// Like [#read(InputStream, NameHash, long)], with buffers that are reused for many zones.
  public static ZoneVersion readWith(InputStream from, Workbench buffers, long bytesMax)
      throws IOException {
    var source = new StreamSource(from, bytesMax);
    int format = version(source);
    var origin = origin(source);
    var zone =
        format >= StreamLayout.VERSION_WITH_VIEW ? inView(source, origin) : ZoneId.of(origin);
    try (var builder = new ZoneBuilder(zone, buffers)) {
      return new CanonicalZoneReader(source, origin, format, builder).read(origin);
    }
  }

  private static int version(StreamSource source) throws IOException {
    byte[] magic = new byte[StreamLayout.magic().length];
    source.bytes(magic, magic.length);
    if (!Arrays.equals(magic, StreamLayout.magic())) {
      throw new BadZoneStream(source.offset(), "the magic number is wrong");
    }
    int version = source.unsignedShort();
    if (!StreamLayout.isKnown(version)) {
      throw new BadZoneStream(
          source.offset(),
          "format version "
              + version
              + " is not supported; this node reads versions up to "
              + StreamLayout.VERSION_WITH_VIEW);
    }
    return version;
  }

  private static DomainName origin(StreamSource source) throws IOException {
    byte[] origin = new byte[source.unsignedByte()];
    source.bytes(origin, origin.length);
    try {
      var name = DomainName.ofWire(origin, 0, origin.length);
      if (Arrays.equals(name.wire(), origin)) {
        return name;
      }
    } catch (IllegalArgumentException e) {
      throw new BadZoneStream(source.offset(), "invalid zone name: " + e.getMessage());
    }
    throw new BadZoneStream(source.offset(), "the zone name is not in lower case");
  }

  private static ZoneId inView(StreamSource source, DomainName origin) throws IOException {
    byte[] view = new byte[source.unsignedByte()];
    source.bytes(view, view.length);
    if (view.length == 0) {
      throw new BadZoneStream(source.offset(), "the name of the view is empty");
    }
    try {
      return new ZoneId(origin, new String(view, StandardCharsets.US_ASCII));
    } catch (IllegalArgumentException e) {
      throw new BadZoneStream(source.offset(), "the name of the view is invalid");
    }
  }

  private ZoneVersion read(DomainName origin) throws IOException {
    int ownerLength = source.unsignedByte();
    while (ownerLength != StreamLayout.END) {
      rrset(ownerLength);
      ownerLength = source.unsignedByte();
    }
    check(order.end());
    var notes =
        format >= StreamLayout.VERSION_WITH_NOTES
            ? new NotesReader(source, origin).read()
            : ZoneNotes.NONE;
    sum.add(notes);
    var digest = trailer();
    var version = builder.build();
    // Reject the stream if the builder omitted anything, such as an RRset too large for a message.
    if (builder.problemCount() > 0 || version.recordCount() != records) {
      version.release();
      throw bad("the stream contains records that cannot be served: " + builder.problems());
    }
    version.rememberDigest(digest);
    version.rememberUpdated(updated);
    version.rememberNotes(notes);
    return version;
  }

  private void rrset(int ownerLength) throws IOException {
    source.bytes(owner, ownerLength);
    int type = source.unsignedShort();
    int ttlSeconds = source.number();
    boolean byUpdate = format >= StreamLayout.VERSION_WITH_UPDATED && ttlSeconds < 0;
    if (byUpdate) {
      ttlSeconds &= ~StreamLayout.UPDATED;
    }
    int count = source.number();
    check(order.next(owner, ownerLength, type, ttlSeconds));
    if (byUpdate) {
      updated = updated.with(DomainName.ofWire(owner, 0, ownerLength), type);
    }
    if (count <= 0) {
      throw bad("an RRset has an invalid record count of " + Integer.toUnsignedString(count));
    }
    sum.begin(owner, ownerLength, type, ttlSeconds, count);
    // Limit the size of each RRset, so that the data at one name cannot overflow the builder.
    long left = type == RrType.RRSIG ? SIGNATURES_MAX : RRsetData.BYTES_MAX;
    for (int i = 0; i < count; i++) {
      left -= RRsetData.HEADER_BYTES + record(ownerLength, type, ttlSeconds, i == 0);
      if (left < 0) {
        throw bad("an RRset is too large for a DNS message");
      }
    }
    sum.add();
    records += count;
  }

  /// Reads one record and returns the length of its RDATA.
  private int record(int ownerLength, int type, int ttlSeconds, boolean first) throws IOException {
    int length = source.unsignedShort();
    data = withCapacity(data, length);
    folded = withCapacity(folded, length);
    source.bytes(data, length);
    if (!RecordTable.form(type).fits(data, length)) {
      throw bad("the data of a record of type " + type + " is malformed");
    }
    System.arraycopy(data, 0, folded, 0, length);
    CanonicalRdata.fold(type, folded, 0, length);
    if (!first && Arrays.compareUnsigned(last, 0, lastLength, folded, 0, length) >= 0) {
      throw bad("the records of an RRset are duplicated or not in canonical order");
    }
    order.record(data);
    sum.record(folded, 0, length);
    builder.record(owner, ownerLength, type, ttlSeconds, data, 0, length, 0);
    byte[] free = last;
    last = folded;
    folded = free;
    lastLength = length;
    return length;
  }

  private static byte[] withCapacity(byte[] array, int bytes) {
    return bytes <= array.length ? array : new byte[Math.max(bytes, 2 * array.length)];
  }

  private ZoneDigest trailer() throws IOException {
    long count = source.longNumber();
    byte[] bytes = new byte[ZoneDigest.BYTES];
    source.bytes(bytes, bytes.length);
    int checksum = source.checksum();
    if (source.number() != checksum) {
      throw bad("the checksum does not match, so the data is damaged");
    }
    if (count != records) {
      throw bad(
          "the stream contains "
              + records
              + " records, but its trailer specifies "
              + Long.toUnsignedString(count));
    }
    var digest = ZoneDigest.of(bytes);
    if (!digest.equals(sum.digest())) {
      throw bad("the content has digest " + sum.digest() + ", but the trailer specifies " + digest);
    }
    if (!source.isAtEnd()) {
      throw bad("unexpected data after the trailer");
    }
    return digest;
  }

  private void check(String error) throws BadZoneStream {
    if (!error.isEmpty()) {
      throw bad(error);
    }
  }

  private BadZoneStream bad(String message) {
    return new BadZoneStream(source.offset(), message);
  }
}

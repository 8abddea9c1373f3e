package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/// Writes a zone version as a zone stream, as specified in docs/formats/zone-stream.md.
///
/// Memory use depends on the owner name with the most data, not on the size of the zone. Equal
/// content produces identical bytes, except that names in RDATA keep their upper or lower case.
public final class CanonicalZoneWriter {
  /// The buffer size for a large zone. The buffer grows further if a record is larger.
  private static final int BUFFER_BYTES = 16 << 10;

  /// Enough for the header, and for most small zones.
  private static final int INITIAL_BYTES = 1 << 10;

  private final OutputStream out;
  private byte[] bytes = new byte[INITIAL_BYTES];
  private ByteBuffer buffer = ByteBuffer.wrap(bytes);
  private final CRC32C checksum = new CRC32C();

  private CanonicalZoneWriter(OutputStream out) {
    this.out = out;
  }

  /// Writes the whole version, in pieces of about 16 KiB. As a side effect, the version caches its
  /// digest.
  ///
  /// @param version a version on which the caller holds a lease
  /// @throws IOException if writing to the output stream fails
  public static void write(ZoneVersion version, OutputStream to) throws IOException {
    var writer = new CanonicalZoneWriter(to);
    writer.header(version);
    writer.content(version);
  }

  private void header(ZoneVersion version) {
    var origin = version.origin();
    buffer.put(StreamLayout.magic());
    buffer.putShort((short) StreamLayout.versionFor(version));
    buffer.put((byte) origin.wireLength());
    buffer.put(origin.wire());
    if (!version.id().isInDefaultView()) {
      byte[] view = version.id().view().getBytes(StandardCharsets.US_ASCII);
      buffer.put((byte) view.length).put(view);
    }
  }

  private void content(ZoneVersion version) throws IOException {
    var known = version.knownDigest();
    var sum = new DigestSum();
    var rrsets = new NodeRRsets(version.origin());
    var nodes = version.nodes();
    long records = 0;
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      rrsets.read(node);
      for (int i = 0; i < rrsets.count(); i++) {
        write(rrsets, i, version.updated());
        records += rrsets.recordCount(i);
        if (known == null) {
          sum.add(rrsets, i);
        }
      }
    }
    if (known == null) {
      sum.add(version.notes());
      known = sum.digest();
      version.rememberDigest(known);
    }
    if (StreamLayout.versionFor(version) >= StreamLayout.VERSION_WITH_NOTES) {
      write(version.notes());
    }
    ensureCapacity(1 + StreamLayout.TRAILER_BYTES);
    buffer.put((byte) StreamLayout.END);
    buffer.putLong(records);
    buffer.put(known.bytes());
    checksum.update(bytes, 0, buffer.position());
    int crc = (int) checksum.getValue();
    out.write(bytes, 0, buffer.position());
    buffer.clear();
    out.write(ByteBuffer.allocate(4).putInt(crc).array());
  }

  private void write(NodeRRsets rrsets, int rrset, UpdatedRRsets updated) throws IOException {
    ensureCapacity(1 + rrsets.ownerLength() + StreamLayout.RRSET_BYTES);
    buffer.put((byte) rrsets.ownerLength());
    buffer.put(rrsets.owner(), 0, rrsets.ownerLength());
    buffer.putShort((short) rrsets.type(rrset));
    boolean isUpdated =
        !updated.isEmpty()
            && updated.contains(
                DomainName.ofWire(rrsets.owner(), 0, rrsets.ownerLength()), rrsets.type(rrset));
    buffer.putInt(rrsets.ttlSeconds(rrset) | (isUpdated ? StreamLayout.UPDATED : 0));
    int count = rrsets.recordCount(rrset);
    buffer.putInt(count);
    for (int i = 0; i < count; i++) {
      int length = rrsets.length(rrset, i);
      ensureCapacity(2 + length);
      buffer.putShort((short) length);
      buffer.put(rrsets.written(), rrsets.at(rrset, i), length);
    }
  }

  private void write(ZoneNotes notes) throws IOException {
    ensureCapacity(1);
    buffer.put((byte) StreamLayout.END);
    for (var name : notes.byOwner().entrySet()) {
      byte[] owner = name.getKey().wire();
      for (var note : name.getValue().entrySet()) {
        var data = note.getValue();
        ensureCapacity(1 + owner.length + 3 * Integer.BYTES);
        buffer.put((byte) owner.length).put(owner);
        buffer.putInt(note.getKey()).putInt(data.ttlSeconds()).putInt(data.records().size());
        for (byte[] record : data.records()) {
          ensureCapacity(2 + record.length);
          buffer.putShort((short) record.length).put(record);
        }
      }
    }
  }

  private void ensureCapacity(int needed) throws IOException {
    if (needed > buffer.remaining()) {
      flush();
      int size = Math.max(needed, BUFFER_BYTES);
      if (size > bytes.length) {
        bytes = new byte[size];
        buffer = ByteBuffer.wrap(bytes);
      }
    }
  }

  private void flush() throws IOException {
    checksum.update(bytes, 0, buffer.position());
    out.write(bytes, 0, buffer.position());
    buffer.clear();
  }
}

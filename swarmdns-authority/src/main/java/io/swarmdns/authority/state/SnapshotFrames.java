package io.swarmdns.authority.state;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotTrailer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// The framing of a snapshot file: each part is preceded by its length and checksum
/// (docs/formats/snapshot.md). The size of a part is limited, so that reading needs little memory
/// even for untrusted input.
public final class SnapshotFrames {
  /// The maximum size of one snapshot part.
  public static final int PART_BYTES_MAX = 16 << 20;

  /// The size of the length and checksum that precede each part.
  private static final int HEAD_BYTES = 8;

  private static final byte[] MAGIC = {'S', 'W', 'D', 'N', 'S', 'S', 'N', 'P'};

  private SnapshotFrames() {}

  /// Writes snapshot parts in sequence. Not thread-safe.
  public static final class Writer implements SnapshotPartSink {
    private final DataOutputStream out;
    private final CRC32C checksum = new CRC32C();
    private long parts;

    public Writer(OutputStream to) throws IOException {
      out = new DataOutputStream(to);
      out.write(MAGIC);
    }

    @Override
    public void write(SnapshotPart part) throws IOException {
      writeFrame(part.toByteArray());
    }

    /// Embeds the record without parsing it.
    @Override
    public void writeHistory(byte[] record) throws IOException {
      int field = SnapshotPart.HISTORY_FIELD_NUMBER;
      byte[] part = new byte[CodedOutputStream.computeByteArraySize(field, record)];
      CodedOutputStream.newInstance(part).writeByteArray(field, record);
      writeFrame(part);
    }

    private void writeFrame(byte[] bytes) throws IOException {
      if (bytes.length > PART_BYTES_MAX) {
        throw new IOException(
            "cannot write a snapshot part of "
                + bytes.length
                + " bytes: the limit is "
                + PART_BYTES_MAX);
      }
      checksum.reset();
      checksum.update(bytes);
      out.writeInt(bytes.length);
      out.writeInt((int) checksum.getValue());
      out.write(bytes);
      parts++;
    }

    /// Writes the final part, which records the number of zones and the number of preceding parts.
    public void writeTrailer(long zones) throws IOException {
      var trailer = SnapshotTrailer.newBuilder().setZones(zones).setParts(parts);
      write(SnapshotPart.newBuilder().setTrailer(trailer).build());
    }

    public void flush() throws IOException {
      out.flush();
    }
  }

  /// Reads snapshot parts in sequence. Not thread-safe.
  public static final class Reader implements SnapshotPartSource {
    private final PushbackInputStream lookahead;
    private final DataInputStream in;
    private final CRC32C checksum = new CRC32C();
    private long parts;
    private long bytes = MAGIC.length;

    /// Reads and checks the snapshot's magic number.
    ///
    /// @throws IOException if the input is not a snapshot
    public Reader(InputStream from) throws IOException {
      lookahead = new PushbackInputStream(from, HEAD_BYTES + 1);
      in = new DataInputStream(lookahead);
      byte[] magic = in.readNBytes(MAGIC.length);
      if (!Arrays.equals(magic, MAGIC)) {
        throw new IOException("the data is not a snapshot: wrong magic number");
      }
    }

    @Override
    public SnapshotPart read() throws IOException {
      int length = in.readInt();
      int expected = in.readInt();
      if (length < 0 || length > PART_BYTES_MAX) {
        throw new IOException(
            "snapshot part " + parts + " has an invalid length of " + length + " bytes");
      }
      byte[] part = in.readNBytes(length);
      if (part.length < length) {
        throw new EOFException("the snapshot is truncated in part " + parts);
      }
      bytes += HEAD_BYTES + length;
      checksum.reset();
      checksum.update(part);
      if ((int) checksum.getValue() != expected) {
        throw new IOException("snapshot part " + parts + " is damaged: checksum mismatch");
      }
      try {
        var message = SnapshotPart.parseFrom(part);
        parts++;
        return message;
      } catch (InvalidProtocolBufferException e) {
        throw new IOException("cannot parse snapshot part " + parts + ": " + e.getMessage(), e);
      }
    }

    @Override
    public long skipZoneStream() throws IOException {
      long before = parts;
      byte[] head = new byte[HEAD_BYTES + 1];
      in.readFully(head);
      while (WireFormat.getTagFieldNumber(head[HEAD_BYTES] & 0xff)
          == SnapshotPart.ZONE_STREAM_FIELD_NUMBER) {
        bytes += head.length;
        skip(ByteBuffer.wrap(head).getInt() - 1L);
        parts++;
        in.readFully(head);
      }
      lookahead.unread(head);
      return parts - before;
    }

    /// The number of bytes read or skipped so far.
    public long bytes() {
      return bytes;
    }

    /// Skips the given number of bytes, which must end at a part boundary.
    public void skip(long count) throws IOException {
      in.skipNBytes(count);
      bytes += count;
    }
  }
}

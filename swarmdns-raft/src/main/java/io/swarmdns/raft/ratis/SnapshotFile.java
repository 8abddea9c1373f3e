package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogSnapshot;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/// A snapshot file, in the format described in docs/formats/log-snapshot.md.
///
/// The file has a header with the term and index, the state machine's payload, and a trailer with
/// the payload length and a CRC32C of all preceding bytes.
///
/// @param payloadBytes the size of the state machine's payload
record SnapshotFile(Path path, long term, long index, long payloadBytes)
    implements Comparable<SnapshotFile> {
  private static final long MAGIC = 0x53444e53_534e4150L; // "SDNSSNAP"
  private static final int VERSION = 1;
  static final int HEADER_BYTES = 28;
  static final int TRAILER_BYTES = 12;
  private static final int BUFFER_BYTES = 1 << 16;

  /// Writes a snapshot and syncs it to disk.
  ///
  /// @throws IOException if the write fails; a partial file may remain
  static SnapshotFile write(Path path, long term, long index, LogSnapshot content)
      throws IOException {
    try (var channel =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      var sums = new ChecksumStream(Channels.newOutputStream(channel));
      var out = new BufferedOutputStream(sums, BUFFER_BYTES);
      out.write(header(term, index));
      // The state machine must not close the file, because the trailer follows.
      content.writeTo(new NonClosingStream(out));
      out.flush();
      long payloadBytes = sums.count - HEADER_BYTES;
      out.write(ByteBuffer.allocate(8).putLong(payloadBytes).array());
      out.flush();
      out.write(ByteBuffer.allocate(4).putInt((int) sums.crc.getValue()).array());
      out.flush();
      channel.force(true);
      return new SnapshotFile(path, term, index, payloadBytes);
    }
  }

  private static byte[] header(long term, long index) {
    return ByteBuffer.allocate(HEADER_BYTES)
        .putLong(MAGIC)
        .putInt(VERSION)
        .putLong(term)
        .putLong(index)
        .array();
  }

  /// Reads the whole file and verifies its format and checksum.
  ///
  /// @throws IOException if the file is not a complete, intact snapshot
  static SnapshotFile verify(Path path) throws IOException {
    long size = Files.size(path);
    if (size < HEADER_BYTES + TRAILER_BYTES) {
      throw new IOException(path + " is too short to be a snapshot: " + size + " bytes");
    }
    var sums = new ChecksumStream(OutputStream.nullOutputStream());
    try (var in = new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES)) {
      var header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
      if (header.remaining() < HEADER_BYTES || header.getLong() != MAGIC) {
        throw new IOException(path + " is not a snapshot: its header is invalid");
      }
      int version = header.getInt();
      if (version != VERSION) {
        throw new IOException(
            "snapshot "
                + path
                + " has format version "
                + version
                + ", but this node supports only version "
                + VERSION);
      }
      sums.write(header.array(), 0, HEADER_BYTES);
      copy(in, size - HEADER_BYTES - TRAILER_BYTES, sums);
      byte[] trailer = in.readNBytes(TRAILER_BYTES);
      sums.write(trailer, 0, 8);
      int crc = (int) sums.crc.getValue();
      sums.write(trailer, 8, 4);
      var expected = ByteBuffer.wrap(trailer);
      long payloadBytes = expected.getLong();
      if (payloadBytes != size - HEADER_BYTES - TRAILER_BYTES || expected.getInt() != crc) {
        throw new IOException("snapshot " + path + " is corrupt: its length or checksum is wrong");
      }
      return new SnapshotFile(path, header.getLong(12), header.getLong(20), payloadBytes);
    }
  }

  private static void copy(InputStream in, long bytes, OutputStream out) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    for (long left = bytes; left > 0; ) {
      int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
      if (read < 0) {
        throw new EOFException("the snapshot is truncated: " + left + " bytes are missing");
      }
      out.write(buffer, 0, read);
      left -= read;
    }
  }

  /// Opens the payload of this verified snapshot.
  InputStream open() throws IOException {
    return open(path, payloadBytes);
  }

  /// Opens the payload of a snapshot without verifying it. The reader must detect corruption
  /// itself.
  static InputStream openUnverified(Path path) throws IOException {
    return open(path, Files.size(path) - HEADER_BYTES - TRAILER_BYTES);
  }

  private static InputStream open(Path path, long payloadBytes) throws IOException {
    var in = new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES);
    try {
      in.skipNBytes(HEADER_BYTES);
    } catch (IOException e) {
      in.close();
      throw e;
    }
    return new PayloadStream(in, payloadBytes);
  }

  SnapshotFile at(Path newPath) {
    return new SnapshotFile(newPath, term, index, payloadBytes);
  }

  /// Orders snapshots from newest to oldest.
  @Override
  public int compareTo(SnapshotFile other) {
    return Long.compare(other.index, index);
  }

  /// Verifies the checksum of a file that is read in pieces.
  static final class Verifier {
    private final CRC32C crc = new CRC32C();
    private long coveredBytesLeft;
    private int stored;

    Verifier(long fileBytes) {
      coveredBytesLeft = fileBytes - Integer.BYTES;
    }

    void add(ByteBuffer piece) {
      int covered = (int) Math.min(piece.remaining(), coveredBytesLeft);
      crc.update(piece.slice(piece.position(), covered));
      coveredBytesLeft -= covered;
      for (int at = piece.position() + covered; at < piece.limit(); at++) {
        stored = (stored << Byte.SIZE) | (piece.get(at) & 0xff);
      }
    }

    boolean isIntact() {
      return coveredBytesLeft == 0 && stored == (int) crc.getValue();
    }
  }

  /// Computes the length and CRC32C of the bytes written.
  private static final class ChecksumStream extends FilterOutputStream {
    private final CRC32C crc = new CRC32C();
    private long count;

    ChecksumStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      crc.update(bytes, offset, length);
      out.write(bytes, offset, length);
      count += length;
    }
  }

  private static final class NonClosingStream extends FilterOutputStream {
    NonClosingStream(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }

  /// Limits a stream to the payload, excluding the trailer.
  private static final class PayloadStream extends FilterInputStream {
    private long left;

    PayloadStream(InputStream in, long bytes) {
      super(in);
      left = bytes;
    }

    @Override
    public int read() throws IOException {
      if (left == 0) {
        return -1;
      }
      int b = in.read();
      left -= b < 0 ? 0 : 1;
      return b;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (left == 0 && length > 0) {
        return -1;
      }
      int read = in.read(bytes, offset, (int) Math.min(length, left));
      left -= Math.max(read, 0);
      return read;
    }

    @Override
    public long skip(long bytes) throws IOException {
      long skipped = in.skip(Math.min(bytes, left));
      left -= skipped;
      return skipped;
    }

    @Override
    public int available() throws IOException {
      return (int) Math.min(in.available(), left);
    }

    @Override
    public boolean markSupported() {
      return false;
    }
  }
}

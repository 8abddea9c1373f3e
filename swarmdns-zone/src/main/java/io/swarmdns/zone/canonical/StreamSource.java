package io.swarmdns.zone.canonical;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// Reads a zone stream field by field, and tracks the offset and the checksum. Rejects a stream
/// that is longer than the configured limit.
final class StreamSource {
  /// The buffer size for a large zone. The buffer grows further if a field is larger.
  private static final int BUFFER_BYTES = 16 << 10;

  private static final int INITIAL_BYTES = 1 << 10;

  private final InputStream in;
  private final long bytesMax;
  private byte[] bytes = new byte[INITIAL_BYTES];
  private ByteBuffer fields = ByteBuffer.wrap(bytes);
  private final CRC32C checksum = new CRC32C();
  private int end;

  /// The stream offset of the buffer's first byte. `summed` is the buffer position up to which the
  /// checksum has been computed.
  private long passed;

  private int summed;

  StreamSource(InputStream in, long bytesMax) {
    this.in = in;
    this.bytesMax = bytesMax;
  }

  /// Returns the number of bytes consumed so far.
  long offset() {
    return passed + fields.position();
  }

  /// Refills the buffer until at least `length` bytes are available.
  private void require(int length) throws IOException {
    if (end - fields.position() >= length) {
      return;
    }
    updateChecksum();
    int from = fields.position();
    byte[] old = bytes;
    int size = Math.max(length, offset() == 0 ? INITIAL_BYTES : BUFFER_BYTES);
    if (size > bytes.length) {
      bytes = new byte[size];
      fields = ByteBuffer.wrap(bytes);
    }
    System.arraycopy(old, from, bytes, 0, end - from);
    passed += from;
    end -= from;
    fields.position(0);
    summed = 0;
    while (end < length) {
      int read = fill();
      if (read < 0) {
        throw new BadZoneStream(passed + end, "the stream ends unexpectedly");
      }
    }
  }

  private int fill() throws IOException {
    int read = in.read(bytes, end, bytes.length - end);
    if (read > 0) {
      end += read;
      if (passed + end > bytesMax) {
        throw new BadZoneStream(bytesMax, "the stream exceeds the limit of " + bytesMax + " bytes");
      }
    }
    return read;
  }

  private void updateChecksum() {
    checksum.update(bytes, summed, fields.position() - summed);
    summed = fields.position();
  }

  /// Returns the CRC-32C of all bytes consumed so far.
  int checksum() {
    updateChecksum();
    return (int) checksum.getValue();
  }

  int unsignedByte() throws IOException {
    require(1);
    return fields.get() & 0xff;
  }

  int unsignedShort() throws IOException {
    require(2);
    return fields.getShort() & 0xffff;
  }

  int number() throws IOException {
    require(4);
    return fields.getInt();
  }

  long longNumber() throws IOException {
    require(8);
    return fields.getLong();
  }

  /// Reads `length` bytes into the start of the array.
  void bytes(byte[] to, int length) throws IOException {
    require(length);
    fields.get(to, 0, length);
  }

  /// Returns whether the stream has no more bytes.
  boolean isAtEnd() throws IOException {
    if (fields.position() < end) {
      return false;
    }
    return in.read() < 0;
  }
}

package io.swarmdns.zone.text;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.FileSystemException;
import java.util.Arrays;

/// Reads a zone file or stream in chunks, so that each entry is contiguous in one array.
///
/// The file is read rather than memory-mapped, because truncating a mapped file would crash the
/// reader. Not thread-safe.
final class ZoneFileBuffer implements Closeable {
  /// The number of bytes read at a time.
  static final int CHUNK_BYTES = 1 << 18;

  private static final int BUFFER_MIN_BYTES = 64;

  /// The maximum length of an entry in bytes. This is four times the text needed for 65535 bytes of
  /// RDATA written as `\DDD` escapes.
  static final int ENTRY_BYTES_MAX = 1 << 20;

  private static final byte[] UTF8_BOM = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private final ReadableByteChannel channel;
  private byte[] buffer;
  private int from;
  private int limit;
  private boolean last;

  /// Whether lines end in a lone carriage return, as written by some editors and old systems.
  private boolean hasCrLineEnds;

  /// @param sizeBytes the expected size of the input, used to avoid a large buffer for a small file
  ZoneFileBuffer(ReadableByteChannel channel, long sizeBytes) {
    this.channel = channel;
    this.buffer = new byte[Math.clamp(sizeBytes + 1, BUFFER_MIN_BYTES, CHUNK_BYTES)];
  }

  byte[] buffer() {
    return buffer;
  }

  /// Returns the index at which the next entry starts.
  int from() {
    return from;
  }

  void from(int index) {
    from = index;
  }

  /// Returns the index at which the valid bytes in the buffer end.
  int limit() {
    return limit;
  }

  /// Returns whether the buffer contains the end of the file.
  boolean last() {
    return last;
  }

  /// Returns whether the whole file has been consumed.
  boolean atEnd() {
    return last && from == limit;
  }

  /// Returns whether the last line of the file lacks a newline. Valid only at the end of the file.
  boolean lacksNewline() {
    return limit > 0 && buffer[limit - 1] != '\n';
  }

  /// Returns whether the current entry has reached the maximum entry length.
  boolean entryTooLong() {
    return limit - from >= ENTRY_BYTES_MAX;
  }

  /// Reads more input, keeping the current entry in the buffer, and returns the number of bytes
  /// read.
  int more() throws IOException {
    boolean first = limit == 0;
    System.arraycopy(buffer, from, buffer, 0, limit - from);
    limit -= from;
    from = 0;
    if (limit > buffer.length / 2) {
      buffer = Arrays.copyOf(buffer, buffer.length * 2);
    }
    int before = limit;
    while (limit < buffer.length && !last) {
      int read = channel.read(ByteBuffer.wrap(buffer, limit, buffer.length - limit));
      last = read < 0;
      limit += Math.max(0, read);
    }
    if (first) {
      begin();
    }
    if (hasCrLineEnds) {
      for (int i = before; i < limit; i++) {
        buffer[i] = buffer[i] == '\r' ? (byte) '\n' : buffer[i];
      }
    }
    return limit - before;
  }

  /// Examines the first chunk: skips a UTF-8 byte order mark, rejects UTF-16, and detects the line
  /// ending style.
  private void begin() throws IOException {
    if (limit >= 3 && Arrays.equals(buffer, 0, 3, UTF8_BOM, 0, 3)) {
      from = 3;
    }
    if (isUtf16()) {
      throw new FileSystemException("", null, "the file is encoded in UTF-16; save it as UTF-8");
    }
    boolean hasReturn = false;
    for (int i = 0; i < limit; i++) {
      if (buffer[i] == '\n') {
        return;
      }
      hasReturn |= buffer[i] == '\r';
    }
    hasCrLineEnds = hasReturn;
  }

  /// Detects UTF-16 from a byte order mark, or from zero bytes at alternating positions.
  private boolean isUtf16() {
    int mark = limit < 2 ? 0 : ByteBuffer.wrap(buffer).getChar();
    return mark == 0xfeff
        || mark == 0xfffe
        || limit >= 4
            && (buffer[0] == 0) != (buffer[1] == 0)
            && (buffer[0] == 0) == (buffer[2] == 0)
            && (buffer[1] == 0) == (buffer[3] == 0);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

package io.swarmdns.zone.text;

import java.util.Arrays;

/// Where the wire format of one record's data grows. Used again for every record.
///
/// It begins small: each edit is read with one of its own.
final class RdataBuffer {
  /// Longest rdata (RFC 1035 §3.2.1: RDLENGTH has 16 bits).
  static final int LENGTH_MAX = 65535;

  /// Room for one name or string beyond the longest rdata, so that writers check once, after.
  private static final int SLACK_BYTES = 2 * NameParser.BUFFER_BYTES;

  private static final int BYTES_MIN = 2048;
  private static final int BYTES_MAX = LENGTH_MAX + SLACK_BYTES;

  private byte[] bytes = new byte[BYTES_MIN];
  private int length;

  void clear() {
    length = 0;
  }

  /// The bytes, with room behind the length for a name; until more is put.
  byte[] bytes() {
    return bytes;
  }

  int length() {
    return length;
  }

  /// Sets the length after a write straight into the bytes.
  void length(int bytesWritten) {
    length = bytesWritten;
    ensureCapacity(0);
  }

  private void ensureCapacity(int count) {
    int wanted = length + count + SLACK_BYTES;
    if (wanted > bytes.length && bytes.length < BYTES_MAX) {
      bytes = Arrays.copyOf(bytes, Math.clamp(2L * wanted, BYTES_MIN, BYTES_MAX));
    }
  }

  /// Whether more than an rdata can hold has been written.
  boolean overflows() {
    return length > LENGTH_MAX;
  }

  // Behind the length there is always room for a name, so numbers are written first. Beyond the
  // limit bytes are dropped: the length tells the record's parser, which reports it.

  void putByte(int value) {
    if (length < bytes.length) {
      bytes[length] = (byte) value;
      length(length + 1);
    }
  }

  void putShort(int value) {
    if (length + 1 < bytes.length) {
      bytes[length] = (byte) (value >> 8);
      bytes[length + 1] = (byte) value;
      length(length + 2);
    }
  }

  void putInt(long value) {
    putShort((int) (value >> 16));
    putShort((int) value);
  }

  void put(byte[] from, int offset, int count) {
    ensureCapacity(count);
    int fits = Math.min(count, bytes.length - length);
    System.arraycopy(from, offset, bytes, length, fits);
    length(length + fits);
  }
}

package io.swarmdns.backup.seal;

import java.io.EOFException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Arrays;

/// Provides random access to the plaintext of an in-memory stream that a [SealingStream] wrote.
/// Only the segments that contain the requested bytes are decrypted. The returned bytes, their
/// position and the total size are all authenticated. Not thread-safe.
public final class SealedBytes {
  private final byte[] sealed;
  private final SegmentFormat format;
  private final SealedKeys keys;
  private final byte[] segment;
  private final byte[] plain;
  private final int segments;
  private final int size;
  private int opened = -1;
  private int openedBytes;

  /// Opens encrypted data, and authenticates its header and last segment.
  ///
  /// @param key the 32-byte key
  /// @param context the associated data that was used for encryption
  /// @throws SealBrokenException if the key or context is wrong, or the data is truncated
  public SealedBytes(byte[] sealed, byte[] key, byte[] context) throws IOException {
    this(sealed, SegmentFormat.BACKUP, key, context);
  }

  SealedBytes(byte[] sealed, SegmentFormat format, byte[] key, byte[] context) throws IOException {
    this.sealed = sealed;
    this.format = format;
    segment = new byte[format.segmentBytes()];
    plain = new byte[format.plainBytes()];
    int body = sealed.length - SegmentFormat.HEADER_BYTES;
    segments = (body + format.segmentBytes() - 1) / format.segmentBytes();
    if (body < SegmentFormat.OVERHEAD_BYTES) {
      throw new SealBrokenException(
          "the encrypted data is truncated: it is shorter than the minimum size");
    }
    byte[] header = Arrays.copyOf(sealed, SegmentFormat.HEADER_BYTES);
    try {
      keys = SealedKeys.open(format, key, context, header);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot decrypt: the Java runtime lacks a required cipher", e);
    }
    open(segments - 1); // authenticating the last segment detects truncation
    size = (segments - 1) * format.plainBytes() + openedBytes;
  }

  /// Reads exactly `length` bytes of plaintext, starting at `position`.
  public void read(int position, byte[] to, int offset, int length) throws IOException {
    if (position < 0 || length < 0 || length > size - position) {
      throw new EOFException(
          "cannot read "
              + length
              + " bytes at offset "
              + position
              + ": the decrypted data has "
              + size
              + " bytes");
    }
    int done = 0;
    while (done < length) {
      int at = position + done;
      open(at / format.plainBytes());
      int from = at % format.plainBytes();
      int count = Math.min(length - done, openedBytes - from);
      System.arraycopy(plain, from, to, offset + done, count);
      done += count;
    }
  }

  /// Returns the whole plaintext.
  public byte[] readAll() throws IOException {
    byte[] all = new byte[size];
    read(0, all, 0, size);
    return all;
  }

  private void open(int number) throws IOException {
    if (number == opened) {
      return;
    }
    opened = -1; // the buffer is about to be overwritten
    int start = SegmentFormat.HEADER_BYTES + number * format.segmentBytes();
    int length = Math.min(format.segmentBytes(), sealed.length - start);
    System.arraycopy(sealed, start, segment, 0, length);
    try {
      openedBytes = keys.open(number, number == segments - 1, segment, length, plain);
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot decrypt: the Java runtime lacks a required cipher", e);
    }
    opened = number;
  }
}

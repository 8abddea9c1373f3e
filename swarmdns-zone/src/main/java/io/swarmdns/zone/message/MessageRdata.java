package io.swarmdns.zone.message;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RecordTable;
import java.util.Arrays;

/// Extracts RDATA from a received DNS message and decompresses its names, giving the form that is
/// stored in zones.
///
/// Compressed names are accepted in every known type. RFC 3597 §4 allows compression in only a few
/// types, but some senders ignore that rule. An instance is reused for every record and is not
/// thread-safe.
public final class MessageRdata {
  /// The result of reading the RDATA of one record.
  public enum Verdict {
    WELL_FORMED,
    /// A name is truncated, is longer than 255 bytes, or has a compression pointer that does not
    /// point backwards. Or the names need more than 256 pointers.
    BAD_NAME,
    /// The RDATA ends before its last field is complete, or has extra bytes after that field.
    BAD_FORM
  }

  private static final int POINTER = 0xc0;

  /// Bounds the time and the expansion of one record. Two names with a pointer before and after
  /// each of their 127 labels need this many, and only HIP records, which must not be compressed
  /// (RFC 8005 §5.6), can have more names.
  private static final int POINTERS_MAX = 256;

  private byte[] data = new byte[512];
  private int length;
  private int pointers;

  /// Returns the array that holds the most recently read RDATA, starting at index 0. The next read
  /// overwrites the array.
  public byte[] data() {
    return data;
  }

  /// Returns the number of valid bytes in [#data].
  public int length() {
    return length;
  }

  /// Reads the RDATA of one record.
  ///
  /// @param from the offset of the RDATA in the message
  /// @param bytes the record's RDLENGTH; the message must contain this many bytes at `from`
  public Verdict read(int type, byte[] message, int from, int bytes) {
    var form = RecordTable.form(type);
    int end = from + bytes;
    int at = form.firstName(message, from, end);
    int copied = from;
    length = 0;
    pointers = 0;
    for (int left = form.names(); left > 0 && at >= 0 && at < end; left--) {
      append(message, copied, at - copied);
      at = appendName(message, at, end);
      if (at < 0) {
        return Verdict.BAD_NAME;
      }
      copied = at;
    }
    append(message, copied, end - copied);
    return form.fits(data, length) ? Verdict.WELL_FORMED : Verdict.BAD_FORM;
  }

  /// Decompresses and appends the name that starts at `from`. Returns the message offset after the
  /// name, or -1 if the name is malformed.
  private int appendName(byte[] message, int from, int end) {
    int begin = length;
    int next = -1;
    // RFC 1035 §4.1.4: a pointer refers to an earlier offset. Each pointer must therefore lead
    // further back than the previous one, which rules out loops.
    int earliest = from;
    int at = from;
    while (at < end) {
      int label = message[at] & 0xff;
      if (label >= POINTER && at + 1 < end) {
        next = next < 0 ? at + 2 : next;
        at = (label & ~POINTER) << 8 | message[at + 1] & 0xff;
        if (at >= earliest || ++pointers > POINTERS_MAX) {
          return -1;
        }
        earliest = at;
        continue;
      }
      int labelEnd = at + 1 + label;
      if (label > DomainName.LABEL_MAX
          || labelEnd > end
          || length - begin + 1 + label > DomainName.LENGTH_MAX) {
        return -1;
      }
      append(message, at, 1 + label);
      at = labelEnd;
      if (label == 0) {
        return next < 0 ? at : next;
      }
    }
    return -1;
  }

  private void append(byte[] from, int at, int bytes) {
    if (length + bytes > data.length) {
      data = Arrays.copyOf(data, Math.max(length + bytes, 2 * data.length));
    }
    System.arraycopy(from, at, data, length, bytes);
    length += bytes;
  }
}

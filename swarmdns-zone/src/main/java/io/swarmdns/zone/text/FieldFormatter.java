package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/// The fields of a record's data in wire format, read one after the other and appended as text with
/// a space between them: the counterpart of [FieldParser].
///
/// A field that is not there, or not of its form, breaks the sequence: what is called afterwards
/// does nothing, and [#complete] is false. Nothing here throws for what is in the data. Not
/// thread-safe.
final class FieldFormatter {
  private final byte[] data;
  private final StringBuilder to;
  private int at;
  private int fields;
  private int lastNumber;
  private boolean broken;

  FieldFormatter(byte[] rdata, StringBuilder text) {
    data = rdata;
    to = text;
  }

  StringBuilder text() {
    return to;
  }

  /// Whether all fields were of their form and nothing is left over.
  boolean complete() {
    return !broken && at == data.length;
  }

  boolean more() {
    return !broken && at < data.length;
  }

  /// Says that what was read is not what the type allows.
  void fail() {
    broken = true;
  }

  boolean isBroken() {
    return broken;
  }

  /// The number that [#u8] or [#u16] read last.
  int lastNumber() {
    return lastNumber;
  }

  /// Reads bytes without writing anything; the index of the first, or -1 when there are too few.
  int take(int count) {
    if (broken || count > data.length - at) {
      broken = true;
      return -1;
    }
    at += count;
    return at - count;
  }

  /// Reads a number of so many bytes, up to four, without writing it; -1 when it is not there.
  long takeNumber(int bytes) {
    int from = take(bytes);
    if (from < 0) {
      return -1;
    }
    long value = 0;
    for (int i = from; i < from + bytes; i++) {
      value = value << 8 | data[i] & 0xff;
    }
    return value;
  }

  int byteAt(int index) {
    return data[index] & 0xff;
  }

  /// The text to append the next field to, a space in front of it.
  StringBuilder field() {
    if (fields++ > 0) {
      to.append(' ');
    }
    return to;
  }

  private void number(int bytes) {
    long value = takeNumber(bytes);
    if (!broken) {
      lastNumber = (int) value;
      field().append(value);
    }
  }

  void u8() {
    number(1);
  }

  void u16() {
    number(2);
  }

  void u32() {
    number(4);
  }

  /// An RR type by its mnemonic.
  void type() {
    int type = (int) takeNumber(2);
    if (!broken) {
      field().append(RecordTypes.portableName(type));
    }
  }

  /// Seconds since 1970 as YYYYMMDDHHmmSS in UTC (RFC 4034 §3.2).
  void time() {
    long seconds = takeNumber(4);
    if (!broken) {
      var time = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
      long day = (time.getYear() * 100L + time.getMonthValue()) * 100 + time.getDayOfMonth();
      long clock = (time.getHour() * 100L + time.getMinute()) * 100 + time.getSecond();
      field().append(day * 1_000_000 + clock);
    }
  }

  void ipv4() {
    int from = take(4);
    if (from >= 0) {
      AddressText.ipv4(field(), data, from);
    }
  }

  void ipv6() {
    int from = take(16);
    if (from >= 0) {
      AddressText.ipv6(field(), data, from);
    }
  }

  /// An uncompressed name (RFC 1035 §3.1).
  void name() {
    int end = broken ? -1 : DomainName.end(data, at, data.length);
    if (end < 0) {
      broken = true;
      return;
    }
    EscapedText.name(field(), data, at);
    at = end;
  }

  /// All that is left as names.
  void names() {
    while (more()) {
      name();
    }
  }

  /// A character string (RFC 1035 §3.3).
  void string() {
    int length = (int) takeNumber(1);
    int from = broken ? -1 : take(length);
    if (from >= 0) {
      EscapedText.quoted(field(), data, from, at);
    }
  }

  /// All that is left as character strings, at least one.
  void strings() {
    do {
      string();
    } while (more());
  }

  /// The tag of a CAA record (RFC 8659 §4.1).
  void tag() {
    int length = (int) takeNumber(1);
    int from = broken ? -1 : take(length);
    boolean valid = from >= 0 && length > 0;
    for (int i = from; valid && i < at; i++) {
      int c = data[i];
      valid = c >= '0' && c <= '9' || (c | 32) >= 'a' && (c | 32) <= 'z';
    }
    if (!valid) {
      broken = true;
      return;
    }
    field();
    for (int i = from; i < at; i++) {
      to.append((char) data[i]);
    }
  }

  /// All that is left as one quoted string, of any length.
  void quotedRest() {
    int from = take(data.length - at);
    if (from >= 0) {
      EscapedText.quoted(field(), data, from, at);
    }
  }

  /// All that is left in hexadecimal.
  ///
  /// @param exactly how many bytes it must be, 0 where that is not fixed
  /// @param least how many bytes it must be at least
  void hexRest(int exactly, int least) {
    int count = data.length - at;
    if (broken || count < least || exactly > 0 && count != exactly) {
      broken = true;
      return;
    }
    hex(count);
  }

  /// So many bytes in hexadecimal.
  void hex(int count) {
    int from = take(count);
    if (from >= 0) {
      EncodedText.hex(field(), data, from, at);
    }
  }

  /// All that is left in base 64, at least one byte.
  void base64Rest() {
    base64(data.length - at);
  }

  /// So many bytes in base 64, at least one.
  void base64(int count) {
    int from = count < 1 ? -1 : take(count);
    if (from < 0) {
      broken = true;
      return;
    }
    EncodedText.base64(field(), data, from, at);
  }

  /// A salt behind its length, `-` for none (RFC 5155 §3.3).
  void salt() {
    int length = (int) takeNumber(1);
    if (!broken && length == 0) {
      field().append('-');
    } else if (!broken) {
      hex(length);
    }
  }

  /// A hash behind its length, in base 32 with the extended hex alphabet (RFC 5155 §3.3).
  void base32() {
    int length = (int) takeNumber(1);
    int from = broken || length == 0 ? -1 : take(length);
    if (from < 0) {
      broken = true;
      return;
    }
    EncodedText.base32(field(), data, from, at);
  }

  /// All that is left as the bitmap of types (RFC 4034 §4.1.2): windows ascending, none longer than
  /// it must be.
  void bitmapRest() {
    int last = -1;
    while (more()) {
      int window = (int) takeNumber(1);
      int length = (int) takeNumber(1);
      int from = broken || length < 1 || length > TypeBitmap.WINDOW_BYTES ? -1 : take(length);
      if (from < 0 || window <= last || data[at - 1] == 0) {
        broken = true;
        return;
      }
      last = window;
      for (int bit = 0; bit < length * 8; bit++) {
        if ((data[from + bit / 8] & 0x80 >> bit % 8) != 0) {
          field().append(RecordTypes.portableName(window << 8 | bit));
        }
      }
    }
  }
}

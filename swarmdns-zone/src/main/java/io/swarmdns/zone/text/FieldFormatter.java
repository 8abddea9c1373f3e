package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/// Reads the fields of wire-format RDATA in order and appends them as text, separated by spaces.
/// This is the inverse of [FieldParser].
///
/// A missing or malformed field puts the formatter into a failed state, in which later calls do
/// nothing and [#complete] returns false. Invalid RDATA never causes an exception. Not thread-safe.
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

  /// Returns whether all fields were well formed and the RDATA has been fully consumed.
  boolean complete() {
    return !broken && at == data.length;
  }

  boolean more() {
    return !broken && at < data.length;
  }

  /// Marks the RDATA as invalid for its record type.
  void fail() {
    broken = true;
  }

  boolean isBroken() {
    return broken;
  }

  /// Returns the number most recently read by [#u8] or [#u16].
  int lastNumber() {
    return lastNumber;
  }

  /// Consumes `count` bytes without producing text. Returns the index of the first byte, or -1 if
  /// too few bytes remain.
  int take(int count) {
    if (broken || count > data.length - at) {
      broken = true;
      return -1;
    }
    at += count;
    return at - count;
  }

  /// Consumes an unsigned number of up to four bytes without producing text. Returns -1 if too few
  /// bytes remain.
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

  /// Starts the next field, adding a separating space if needed, and returns the builder to append
  /// the field to.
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

  void scriptType() {
    int type = (int) takeNumber(2);
    if (!broken) {
      field().append(type == RrType.POWERDNS_LUA ? "LUA" : RecordTypes.portableName(type));
    }
  }

  /// Formats an RR type as its mnemonic, or as `TYPEnnn` if no mnemonic is widely supported.
  void type() {
    int type = (int) takeNumber(2);
    if (!broken) {
      field().append(RecordTypes.portableName(type));
    }
  }

  /// Formats a time in seconds since 1970 as YYYYMMDDHHmmSS in UTC (RFC 4034 §3.2).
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

  /// Formats an uncompressed name (RFC 1035 §3.1).
  void name() {
    int end = broken ? -1 : DomainName.end(data, at, data.length);
    if (end < 0) {
      broken = true;
      return;
    }
    EscapedText.name(field(), data, at);
    at = end;
  }

  /// Formats the remaining bytes as a list of names.
  void names() {
    while (more()) {
      name();
    }
  }

  /// Formats one character string (RFC 1035 §3.3).
  void string() {
    int length = (int) takeNumber(1);
    int from = broken ? -1 : take(length);
    if (from >= 0) {
      EscapedText.quoted(field(), data, from, at);
    }
  }

  /// Formats the remaining bytes as one or more character strings.
  void strings() {
    do {
      string();
    } while (more());
  }

  /// Formats the tag of a CAA record (RFC 8659 §4.1).
  ///
  /// @param symbols the characters that are allowed besides letters and digits
  void word(String symbols) {
    int length = (int) takeNumber(1);
    int from = broken ? -1 : take(length);
    boolean valid = from >= 0 && length > 0;
    for (int i = from; valid && i < at; i++) {
      int c = data[i];
      valid = c >= '0' && c <= '9' || (c | 32) >= 'a' && (c | 32) <= 'z' || symbols.indexOf(c) >= 0;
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

  /// Formats the remaining bytes as one quoted string of any length.
  void quotedRest() {
    int from = take(data.length - at);
    if (from >= 0) {
      EscapedText.quoted(field(), data, from, at);
    }
  }

  /// Formats the remaining bytes in hexadecimal.
  ///
  /// @param exactly the required number of bytes, or 0 if the length is not fixed
  /// @param least the minimum number of bytes
  void hexRest(int exactly, int least) {
    int count = data.length - at;
    if (broken || count < least || exactly > 0 && count != exactly) {
      broken = true;
      return;
    }
    hex(count);
  }

  /// Formats the next `count` bytes in hexadecimal.
  void hex(int count) {
    int from = take(count);
    if (from >= 0) {
      EncodedText.hex(field(), data, from, at);
    }
  }

  /// Formats the remaining bytes in base64. At least one byte is required.
  void base64Rest() {
    base64(data.length - at);
  }

  /// Formats the next `count` bytes in base64. At least one byte is required.
  void base64(int count) {
    int from = count < 1 ? -1 : take(count);
    if (from < 0) {
      broken = true;
      return;
    }
    EncodedText.base64(field(), data, from, at);
  }

  /// Formats a length-prefixed NSEC3 salt in hexadecimal, or as `-` if it is empty (RFC 5155 §3.3).
  void salt() {
    int length = (int) takeNumber(1);
    if (!broken && length == 0) {
      field().append('-');
    } else if (!broken) {
      hex(length);
    }
  }

  /// Formats a length-prefixed NSEC3 hash in base32 with the extended hex alphabet (RFC 5155 §3.3).
  void base32() {
    int length = (int) takeNumber(1);
    int from = broken || length == 0 ? -1 : take(length);
    if (from < 0) {
      broken = true;
      return;
    }
    EncodedText.base32(field(), data, from, at);
  }

  /// Formats the remaining bytes as a type bitmap (RFC 4034 §4.1.2). The windows must be in
  /// ascending order and must not end in a zero byte.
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

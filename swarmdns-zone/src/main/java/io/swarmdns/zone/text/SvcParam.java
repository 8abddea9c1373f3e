package io.swarmdns.zone.text;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;

/// Converts the value of one SVCB or HTTPS service parameter from text to wire format (RFC 9460 §7,
/// appendix A).
final class SvcParam {
  static final int MANDATORY = 0;
  static final int ALPN = 1;
  static final int NO_DEFAULT_ALPN = 2;
  static final int PORT = 3;
  static final int IPV4HINT = 4;
  static final int ECH = 5;
  static final int IPV6HINT = 6;
  static final int OHTTP = 8;
  static final int TLS_SUPPORTED_GROUPS = 9;

  private final FieldParser in;
  private final int token;
  private final byte[] raw;
  private final RdataBuffer scratch;
  private boolean oddEscape;

  /// @param from the index in the token's text at which the value starts
  /// @param scratch a working buffer, which is overwritten
  SvcParam(FieldParser in, int token, int from, RdataBuffer scratch) throws SyntaxException {
    this.in = in;
    this.token = token;
    this.scratch = scratch;
    scratch.clear();
    in.putBytes(token, from, scratch);
    if (scratch.overflows()) {
      throw in.tooLong();
    }
    raw = Arrays.copyOf(scratch.bytes(), scratch.length());
  }

  /// Returns the value with its escape sequences decoded, but otherwise unparsed.
  byte[] raw() {
    return raw;
  }

  /// Returns whether a comma-separated list in the value contains a backslash that escapes neither
  /// a comma nor a backslash. Parsers disagree on the meaning of such a backslash.
  boolean hasOddEscape() {
    return oddEscape;
  }

  /// Returns the value in the wire format that is defined for the key.
  byte[] encode(int key) throws SyntaxException {
    return switch (key) {
      case MANDATORY -> mandatory();
      case ALPN -> alpn();
      case PORT -> port();
      case IPV4HINT, IPV6HINT -> addresses(key);
      case ECH -> ech();
      case TLS_SUPPORTED_GROUPS -> groups();
      default -> raw;
    };
  }

  /// Returns whether the bytes are a valid wire-format value for the key.
  static boolean wellFormed(int key, byte[] wire) {
    return switch (key) {
      case MANDATORY -> ascending(wire);
      case ALPN -> strings(wire);
      case NO_DEFAULT_ALPN, OHTTP -> wire.length == 0;
      case PORT -> wire.length == 2;
      case IPV4HINT -> wire.length > 0 && wire.length % 4 == 0;
      case IPV6HINT -> wire.length > 0 && wire.length % 16 == 0;
      case ECH -> wire.length > 0;
      default -> true;
    };
  }

  private static boolean ascending(byte[] wire) {
    int last = MANDATORY;
    for (int i = 0; i + 1 < wire.length; i += 2) {
      int key = (wire[i] & 0xff) << 8 | wire[i + 1] & 0xff;
      if (key <= last) {
        return false;
      }
      last = key;
    }
    return wire.length > 0 && wire.length % 2 == 0;
  }

  private static boolean strings(byte[] wire) {
    int at = 0;
    while (at < wire.length && wire[at] != 0) {
      at += 1 + (wire[at] & 0xff);
    }
    return at == wire.length && wire.length > 0;
  }

  private byte[] mandatory() throws SyntaxException {
    var keys = new TreeSet<Integer>();
    for (byte[] item : items()) {
      int key = SvcbRdata.key(new String(item, StandardCharsets.ISO_8859_1));
      if (key < 0 || !keys.add(key)) {
        throw in.invalid(token, "a list of service parameter names without duplicates");
      }
    }
    var out = new ByteArrayOutputStream();
    for (int key : keys) {
      out.write(key >> 8);
      out.write(key);
    }
    return out.toByteArray();
  }

  private byte[] alpn() throws SyntaxException {
    var out = new ByteArrayOutputStream();
    for (byte[] item : items()) {
      if (item.length == 0 || item.length > 255) {
        throw in.invalid(token, "a list of protocol IDs of 1 to 255 bytes each");
      }
      out.write(item.length);
      out.writeBytes(item);
    }
    return out.toByteArray();
  }

  private byte[] port() throws SyntaxException {
    int port = 0;
    for (byte digit : raw) {
      port = digit >= '0' && digit <= '9' ? port * 10 + digit - '0' : 0x10000;
      if (port > 0xffff) {
        throw in.invalid(token, "port");
      }
    }
    return raw.length == 0 ? raw : new byte[] {(byte) (port >> 8), (byte) port};
  }

  /// Encodes TLS named groups, which are listed in the order of the server's preference.
  private byte[] groups() throws SyntaxException {
    var groups = new HashSet<Integer>();
    var out = new ByteArrayOutputStream();
    for (byte[] item : items()) {
      var text = new String(item, StandardCharsets.ISO_8859_1);
      int group = text.matches("\\d{1,5}") ? Integer.parseInt(text) : -1;
      if (group < 0 || group > 0xffff || !groups.add(group)) {
        throw in.invalid(token, "a list of TLS group numbers from 0 to 65535 without duplicates");
      }
      out.write(group >> 8);
      out.write(group);
    }
    return out.toByteArray();
  }

  private byte[] addresses(int key) throws SyntaxException {
    scratch.clear();
    for (byte[] item : items()) {
      if (new String(item, StandardCharsets.ISO_8859_1).equalsIgnoreCase("auto")) {
        throw in.invalid(
            token,
            "the addresses themselves or no hint (PowerDNS' automatic hints are not supported)");
      }
      boolean good =
          key == IPV4HINT
              ? AddressParser.putIpv4(item, 0, item.length, scratch)
              : AddressParser.putIpv6(item, 0, item.length, scratch);
      if (!good || scratch.overflows()) {
        throw in.invalid(token, key == IPV4HINT ? "IPv4 addresses" : "IPv6 addresses");
      }
    }
    return Arrays.copyOf(scratch.bytes(), scratch.length());
  }

  private byte[] ech() throws SyntaxException {
    // Java's decoder would accept missing padding, so check the length here.
    if (raw.length % 4 != 0) {
      throw in.invalid(token, "base64");
    }
    try {
      return Base64.getDecoder().decode(raw);
    } catch (IllegalArgumentException e) {
      throw in.invalid(token, "base64");
    }
  }

  /// Splits a comma-separated list, in which a backslash escapes the next byte (RFC 9460 appendix
  /// A.1). The escape sequences of presentation format have already been decoded.
  private List<byte[]> items() {
    var items = new ArrayList<byte[]>();
    var item = new ByteArrayOutputStream();
    for (int i = 0; i < raw.length; i++) {
      if (raw[i] == ',') {
        items.add(item.toByteArray());
        item.reset();
      } else {
        if (raw[i] == '\\') {
          boolean isLast = i + 1 == raw.length;
          oddEscape |= isLast || raw[i + 1] != ',' && raw[i + 1] != '\\';
          i += isLast ? 0 : 1;
        }
        item.write(raw[i]);
      }
    }
    items.add(item.toByteArray());
    return items;
  }
}

package io.swarmdns.zone.text;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/// Converts between RR type numbers and their names. The name is the mnemonic from [RecordTable],
/// or `TYPEnnn` for any other type (RFC 3597 §5).
///
/// Immutable and thread-safe.
public final class RecordTypes {
  private static final int UNKNOWN = -1;
  private static final int TYPE_MAX = 65535;

  /// The length of the longest type name, in characters.
  private static final int LENGTH_MAX = 10;

  private static final Map<String, Integer> LONG_NAMES = new HashMap<>();

  // An open-addressing hash table of the mnemonics of up to eight characters, each packed into a
  // long. The lookup must be fast, because it runs once or twice per record.
  private static final int SLOTS = 512;
  private static final long[] PACKED = new long[SLOTS];
  private static final int[] PACKED_TYPE = new int[SLOTS];

  static {
    for (var form : RecordTable.ALL) {
      enter(form.type(), form.mnemonic());
    }
    for (var form : RecordTable.PSEUDO) {
      enter(form.type(), form.mnemonic());
    }
  }

  private RecordTypes() {}

  private static void enter(int type, String name) {
    byte[] letters = name.getBytes(StandardCharsets.US_ASCII);
    if (letters.length > 8) {
      LONG_NAMES.put(name, type);
      return;
    }
    long packed = pack(letters, 0, letters.length);
    int slot = slot(packed);
    while (PACKED[slot] != 0) {
      slot = (slot + 1) % SLOTS;
    }
    PACKED[slot] = packed;
    PACKED_TYPE[slot] = type;
  }

  private static int slot(long packed) {
    return (int) (packed * 0x9E3779B97F4A7C15L >>> 55);
  }

  private static long pack(byte[] text, int from, int end) {
    long packed = 0;
    for (int i = from; i < end; i++) {
      int c = text[i];
      packed = packed << 8 | (c >= 'a' && c <= 'z' ? c - 32 : c) & 0xff;
    }
    return packed;
  }

  /// Returns the type's mnemonic, or `TYPEnnn` if it has none.
  public static String name(int type) {
    return isKnown(type) ? RecordTable.form(type).mnemonic() : "TYPE" + type;
  }

  /// Returns whether the type is a meta-type or a query type, which never appears in a zone (RFC
  /// 6895 §3.1).
  public static boolean isMeta(int type) {
    return type == 0 || type == 41 || type >= 128 && type <= 255;
  }

  /// Returns whether the type has a mnemonic.
  static boolean isKnown(int type) {
    return !RecordTable.form(type).mnemonic().isEmpty();
  }

  /// Returns whether other zone file parsers also recognize the type's mnemonic.
  static boolean isWidelyKnown(int type) {
    return isKnown(type) && !RecordTable.form(type).isLittleKnown();
  }

  /// Returns a type name that every zone file parser accepts: the mnemonic if it is widely
  /// supported, and `TYPEnnn` otherwise.
  static String portableName(int type) {
    return isWidelyKnown(type) ? name(type) : "TYPE" + type;
  }

  /// Parses a type mnemonic or `TYPEnnn`, ignoring case. Meta-types (see [#isMeta]) are accepted
  /// too.
  public static OptionalInt parse(String text) {
    if (text.length() > LENGTH_MAX) {
      return OptionalInt.empty();
    }
    for (int i = 0; i < text.length(); i++) {
      // Reject control characters. Names are packed into a long for lookup, so leading zero bytes
      // would otherwise be ignored.
      if (text.charAt(i) <= ' ' || text.charAt(i) >= 127) {
        return OptionalInt.empty();
      }
    }
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    int type = parse(bytes, 0, bytes.length);
    return type < 0 ? OptionalInt.empty() : OptionalInt.of(type);
  }

  /// Parses a type mnemonic or `TYPEnnn`, ignoring case. Returns -1 if the text is not a type.
  static int parse(byte[] text, int from, int end) {
    int length = end - from;
    if (length < 1 || length > LENGTH_MAX) {
      return UNKNOWN;
    }
    if (length <= 8) {
      long packed = pack(text, from, end);
      for (int slot = slot(packed); PACKED[slot] != 0; slot = (slot + 1) % SLOTS) {
        if (PACKED[slot] == packed) {
          return PACKED_TYPE[slot];
        }
      }
    }
    var name = new String(text, from, length, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    var type = LONG_NAMES.get(name);
    return type != null ? type : parseNumbered(name, "TYPE");
  }

  /// Returns the number (0 to 65535) that follows the prefix in the name, or -1 if the name does
  /// not have this form.
  static int parseNumbered(String name, String prefix) {
    if (!name.startsWith(prefix) || name.length() == prefix.length()) {
      return UNKNOWN;
    }
    int number = 0;
    for (int i = prefix.length(); i < name.length(); i++) {
      char c = name.charAt(i);
      if (c < '0' || c > '9' || number > TYPE_MAX) {
        return UNKNOWN;
      }
      number = number * 10 + c - '0';
    }
    return number > TYPE_MAX ? UNKNOWN : number;
  }
}

package io.swarmdns.ctl.output;

/// Text that comes from the swarm or from files, made safe for a terminal: control characters,
/// which could move the cursor, hide text or turn it around, become visible escapes.
public final class Printable {
  private Printable() {}

  /// One line: line ends and tabs are escaped too.
  public static String of(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isControl(text.charAt(i))) {
        return escaped(text, i);
      }
    }
    return text;
  }

  private static String escaped(String text, int clean) {
    var out = new StringBuilder(text.length() + 8).append(text, 0, clean);
    for (int i = clean; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isControl(c)) {
        out.append((c < 256 ? "\\x%02x" : "\\u%04x").formatted((int) c));
      } else {
        out.append(c);
      }
    }
    return out.toString();
  }

  private static boolean isControl(char c) {
    return c < ' ' || EscapingWriter.isHidden(c);
  }
}

package io.swarmdns.peer.identity;

import java.util.regex.Pattern;

/// Validates the names of nodes and administrators. A name is one lower-case DNS label (RFC 1123
/// §2.1), so it can be used in certificates, host names and file names.
public final class NodeName {
  private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private NodeName() {}

  public static boolean isValid(String name) {
    return LABEL.matcher(name).matches();
  }

  /// @throws IllegalArgumentException if the name is invalid; the message states the naming rule
  public static String check(String name) {
    if (!isValid(name)) {
      throw new IllegalArgumentException(
          "'"
              + printable(name)
              + "' is not a valid name: use 1 to 63 characters from a-z,"
              + " 0-9 and -, and do not start or end with -");
    }
    return name;
  }

  private static String printable(String name) {
    String shown = name.length() > 80 ? name.substring(0, 80) + "..." : name;
    return shown.replaceAll("[^\\x20-\\x7e]", "?");
  }
}

package io.swarmdns.zone.name;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Protects the instance name in a DNS-SD name such as `Printer._ipp._tcp.example.org.` from
/// conversion to its `xn--` form. Clients display an instance name as plain UTF-8 (RFC 6763
/// §4.1.1), so only the domain after the service is an internationalized domain name.
public final class ServiceInstanceNames {
  /// The two labels of a service (RFC 6763 §7), with the dots around them.
  private static final Pattern SERVICE = Pattern.compile("(?i)\\._[\\w-]+\\._(tcp|udp)\\.");

  private ServiceInstanceNames() {}

  /// Replaces the non-ASCII characters before the service with the escapes of their UTF-8 bytes.
  /// Invisible characters remain, so that [AsciiNames] rejects them.
  ///
  /// @param name a name in zone file syntax
  /// @param origin the absolute name that completes a relative name
  public static String escape(String name, String origin) {
    if (name.chars().allMatch(c -> c < 128)) {
      return name;
    }
    var service = SERVICE.matcher(name.endsWith(".") ? name : name + "." + origin);
    int end = service.find() ? Math.min(service.start(), name.length()) : 0;
    var escaped = new StringBuilder();
    boolean followsBackslash = false;
    for (int c : name.substring(0, end).codePoints().toArray()) {
      if (c < 128 || AsciiNames.isInvisible(c)) {
        escaped.appendCodePoint(c);
      } else {
        // A backslash before the character is redundant, and would escape the next backslash.
        escaped.setLength(escaped.length() - (followsBackslash ? 1 : 0));
        for (byte b : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
          escaped.append('\\').append(Byte.toUnsignedInt(b));
        }
      }
      followsBackslash = c == '\\' && !followsBackslash;
    }
    return escaped + name.substring(end);
  }
}

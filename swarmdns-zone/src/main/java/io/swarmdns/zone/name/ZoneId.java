package io.swarmdns.zone.name;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;

/// Identifies a zone by its origin and its view. A [DomainName] is only a name in the DNS, so the
/// two types cannot be confused. In the default view, the text and the encoding of an ID equal
/// those of its origin.
///
/// @param view the name of the view, or [#DEFAULT_VIEW]
public record ZoneId(DomainName origin, String view) implements Comparable<ZoneId> {
  public static final String DEFAULT_VIEW = "";

  private static final Pattern VIEW_NAME = Pattern.compile("[a-z0-9_-]{1,63}");

  private static final Comparator<ZoneId> ORDER =
      Comparator.comparing(ZoneId::origin).thenComparing(ZoneId::view);

  /// @throws IllegalArgumentException if the view's name is invalid
  public ZoneId {
    if (!view.isEmpty() && !VIEW_NAME.matcher(view).matches()) {
      throw new IllegalArgumentException(
          "'"
              + view
              + "' is not a valid view name: use at most 63 lower-case letters, digits, hyphens and"
              + " underscores");
    }
  }

  /// Returns the ID of the zone with this origin in the default view.
  public static ZoneId of(DomainName origin) {
    return new ZoneId(origin, DEFAULT_VIEW);
  }

  /// Parses a domain name as the ID of a zone in the default view.
  ///
  /// @throws IllegalArgumentException see [DomainName#parse]
  public static ZoneId ofOrigin(String text) {
    return of(DomainName.parse(text));
  }

  /// Parses the result of [#toString]. In the default view, the trailing dot is optional.
  ///
  /// @throws IllegalArgumentException if the text is invalid; the message gives the reason
  public static ZoneId parse(String text) {
    int end = originEnd(text);
    return new ZoneId(DomainName.parse(text.substring(0, end)), viewOf(text));
  }

  /// Returns the length of the origin in an ID's text, which is all of the text in the default
  /// view.
  public static int originEnd(String text) {
    int dot = text.lastIndexOf('.');
    return dot < 1 || dot == text.length() - 1 || !endsLabel(text, dot - 1) ? text.length() : dot;
  }

  /// Returns the view in an ID's text, in lower case. The result is not validated.
  public static String viewOf(String text) {
    return text.substring(Math.min(text.length(), originEnd(text) + 1)).toLowerCase(Locale.ROOT);
  }

  /// Returns whether the character is a dot that no backslash escapes.
  private static boolean endsLabel(String text, int at) {
    int first = at;
    while (first > 0 && text.charAt(first - 1) == '\\') {
      first--;
    }
    return text.charAt(at) == '.' && (at - first) % 2 == 0;
  }

  /// Decodes the result of [#encode].
  ///
  /// @throws IllegalArgumentException if the bytes are malformed
  public static ZoneId decode(byte[] bytes) {
    int end = DomainName.end(bytes, 0, bytes.length);
    var origin = DomainName.ofWire(bytes, 0, end < 0 ? bytes.length : end);
    int length = origin.wireLength();
    return new ZoneId(
        origin, new String(bytes, length, bytes.length - length, StandardCharsets.US_ASCII));
  }

  /// Returns the origin in wire format, followed by the name of the view.
  public byte[] encode() {
    byte[] bytes = Arrays.copyOf(origin.wire(), origin.wireLength() + view.length());
    System.arraycopy(
        view.getBytes(StandardCharsets.US_ASCII), 0, bytes, origin.wireLength(), view.length());
    return bytes;
  }

  public boolean isInDefaultView() {
    return view.isEmpty();
  }

  /// Returns the origin, for an API that identifies zones by their origin alone.
  ///
  /// @throws IllegalArgumentException if the zone is in another view, because that API would then
  ///   act on a different zone
  public DomainName requireDefaultView() {
    if (!isInDefaultView()) {
      throw new IllegalArgumentException("zone " + this + " is not in the default view");
    }
    return origin;
  }

  /// Returns the ID of another zone in the same view.
  public ZoneId withOrigin(DomainName other) {
    return new ZoneId(other, view);
  }

  /// Orders zones canonically by origin (RFC 4034 §6.1), and then by view.
  @Override
  public int compareTo(ZoneId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public boolean equals(Object o) {
    return o instanceof ZoneId other && origin.equals(other.origin) && view.equals(other.view);
  }

  /// Equals the origin's hash code in the default view.
  @Override
  public int hashCode() {
    return origin.hashCode() + view.hashCode();
  }

  /// Returns `example.org.` in the default view, and otherwise `example.org..VIEW`, as in PowerDNS.
  @Override
  public String toString() {
    return isInDefaultView() ? origin.toString() : origin + "." + view;
  }
}

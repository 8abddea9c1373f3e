package io.swarmdns.zone.text;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;

/// Parses domain names supplied by clients. A name is absolute, relative to an origin, or `@` for
/// the origin itself, and may contain the escapes of RFC 1035 §5.1.
///
/// Stateless and thread-safe.
public final class OwnerText {
  private static final String WHAT = "name";

  private OwnerText() {}

  /// Parses a zone's name, such as `example.org`, or `example.org..office` for a zone in a view.
  ///
  /// @throws TextRefused if the origin or the name of the view is invalid
  public static ZoneId zone(String text) throws TextRefused {
    var origin = parse(text.substring(0, ZoneId.originEnd(text)), DomainName.ROOT);
    try {
      return new ZoneId(origin, ZoneId.viewOf(text));
    } catch (IllegalArgumentException e) {
      throw new TextRefused(
          "the name has an empty label, or an invalid view name after two dots",
          "a view name has at most 63 letters, digits, hyphens and underscores");
    }
  }

  /// Parses a domain name.
  ///
  /// @param origin the name that is appended if the text has no trailing dot
  /// @throws TextRefused if the text is not a valid name
  public static DomainName parse(String text, DomainName origin) throws TextRefused {
    var tokens = new SingleLineTokens().split(text, WHAT);
    if (tokens.count() != 1) {
      throw new TextRefused(
          tokens.count() == 0 ? "the name is empty" : "expected one name, found " + tokens.count(),
          tokens.count() == 0
              ? "write @ for the zone apex"
              : "write a space inside a name as \\032");
    }
    try {
      byte[] wire = new byte[NameParser.BUFFER_BYTES];
      int length = NameParser.parse(tokens, 0, origin.wire(), wire, 0);
      return DomainName.ofWire(wire, 0, length);
    } catch (SyntaxException e) {
      throw new TextRefused(e);
    }
  }
}

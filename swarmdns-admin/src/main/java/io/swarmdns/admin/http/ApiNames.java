package io.swarmdns.admin.http;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses and formats the domain names in HTTP requests. In paths, PowerDNS escapes special
/// characters in the form `=2F`.
public final class ApiNames {

  private static final Pattern ESCAPED = Pattern.compile("=([0-9A-Fa-f]{2})");
  private static final Pattern ODD = Pattern.compile("[^A-Za-z0-9.-]|^\\.$");

  private ApiNames() {}

  /// Parses an absolute name, with or without the trailing dot.
  public static DomainName of(String text) {
    if (text.isEmpty() || text.equals("@") || text.chars().anyMatch(c -> c <= ' ' || c > '~')) {
      throw ApiException.invalid(
          "Name '"
              + text
              + "' contains unsupported characters; international names are written xn--");
    }
    try {
      return OwnerText.parse(text, DomainName.ROOT);
    } catch (TextRefused e) {
      throw ApiException.invalid("Unable to parse DNS Name '" + text + "': " + e.getMessage());
    }
  }

  /// Parses a name that must have the trailing dot, because a name without it may be intended as a
  /// relative name.
  public static DomainName canonical(String text) {
    return of(requireCanonical(text));
  }

  private static String requireCanonical(String text) {
    if (!text.endsWith(".")) {
      throw ApiException.invalid("DNS Name '" + text + "' is not canonical");
    }
    return text;
  }

  /// Parses a zone name in a request, with or without the trailing dot.
  public static ZoneId zone(String text) {
    var origin = of(text.substring(0, ZoneId.originEnd(text)));
    try {
      return new ZoneId(origin, ZoneId.viewOf(text));
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid("Unable to parse DNS Name '" + text + "': " + e.getMessage());
    }
  }

  /// Parses a zone name that must have the trailing dot.
  public static ZoneId canonicalZone(String text) {
    return zone(ZoneId.viewOf(text).isEmpty() ? requireCanonical(text) : text);
  }

  /// Parses a zone name in a request path.
  public static ZoneId zoneOfId(String id) {
    return zone(unescape(id));
  }

  public static DomainName ofId(String id) {
    return of(unescape(id));
  }

  private static String unescape(String id) {
    return ESCAPED
        .matcher(id)
        .replaceAll(found ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
  }

  public static String id(String name) {
    return ODD.matcher(name).replaceAll(found -> "=%02X".formatted((int) found.group().charAt(0)));
  }
}

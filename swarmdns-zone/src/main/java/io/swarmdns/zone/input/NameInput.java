package io.swarmdns.zone.input;

import io.swarmdns.zone.name.AsciiNames;
import io.swarmdns.zone.name.ServiceInstanceNames;
import java.net.IDN;
import java.text.Normalizer;
import java.util.Locale;

/// Converts domain names that a user has typed to zone file syntax. Users often omit the trailing
/// dot, so this class decides whether a name is absolute or relative to the zone.
///
/// @param zone the zone's absolute name, in ASCII
/// @param resolver decides when a name could be either absolute or relative
public record NameInput(String zone, AmbiguityResolver resolver) {
  /// Resolves ambiguous input, by prompting the user or by applying a default with a warning.
  public interface AmbiguityResolver {
    /// Decides whether a name that contains a dot, but was typed without a trailing dot, is
    /// absolute.
    ///
    /// @param inZone the full name that results if the name is relative to the zone
    boolean isAbsolute(String name, String inZone);

    /// Warns that some input looks like a mistake, although it was accepted as typed.
    void warn(String text);

    /// Reports input that is almost certainly wrong. An implementation may only warn, to stay
    /// compatible with scripts.
    default void reject(String text) {
      throw new InvalidInputException(text);
    }
  }

  /// Returns a converter that cannot prompt or warn. It takes a name with a dot as absolute.
  public static NameInput forPrograms(String zone) {
    return new NameInput(
        zone,
        new AmbiguityResolver() {
          @Override
          public boolean isAbsolute(String name, String inZone) {
            return true;
          }

          @Override
          public void warn(
              String text) { // The checks of the resulting zone report the same mistakes.
          }
        });
  }

  /// Converts a possibly internationalized name to ASCII.
  ///
  /// @throws InvalidInputException if the name is invalid or its conversion is ambiguous
  public static String ascii(String typed) {
    if (typed.chars().anyMatch(c -> c <= ' ')) {
      throw new InvalidInputException(
          "'" + typed + "' is not a valid name: it contains a space or a control character");
    }
    try {
      String ascii = AsciiNames.of(typed);
      if (!ascii.equals(typed)) {
        checkMapping(typed, ascii);
      }
      return ascii;
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(String.valueOf(e.getMessage()));
    }
  }

  /// Rejects a name that browsers and registries would convert differently. The JDK implements
  /// IDNA2003, which maps some symbols to punctuation and does not normalize or lower-case the
  /// characters that were added after Unicode 3.2.
  private static void checkMapping(String typed, String ascii) {
    String mapped = IDN.toUnicode(ascii.toLowerCase(Locale.ROOT), IDN.ALLOW_UNASSIGNED);
    if (!ascii.replaceAll("\\\\[12]\\d\\d", "").matches("[\\w.*-]+")
        || typed.replaceAll("[^.\u3002\uff0e\uff61]", "").length()
            != ascii.replaceAll("[^.]", "").length()
        || !mapped.equals(
            Normalizer.normalize(mapped, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT))) {
      throw new InvalidInputException(
          "'%s' cannot be converted to ASCII reliably; use the xn-- form of the intended name"
              .formatted(typed));
    }
  }

  /// Converts a name to ASCII and adds the trailing dot if it is missing.
  public static String qualified(String typed) {
    String ascii = ascii(typed);
    return ascii.endsWith(".") ? ascii : ascii + ".";
  }

  /// Returns the absolute name of a zone. A network such as `192.0.2.0/24` stands for its reverse
  /// zone. A name with a trailing dot is taken literally.
  public static String zoneName(String typed) {
    if (!typed.endsWith(".")) {
      rejectUrl(typed);
    }
    return ReverseNames.zone(typed).orElseGet(() -> qualified(typed));
  }

  /// Converts a search text to ASCII if it is an internationalized name.
  public static String searchText(String typed) {
    try {
      return ascii(typed);
    } catch (InvalidInputException _) {
      return typed; // any text can be searched for
    }
  }

  private static void rejectUrl(String typed) {
    int scheme = typed.indexOf("://");
    if (scheme >= 0) {
      String host = typed.substring(scheme + 3).replaceFirst("[/:?#].*", "");
      throw new InvalidInputException(
          "'%s' is a URL, but a domain name is expected, such as %s.".formatted(typed, host));
    }
  }

  /// Converts a record's owner name to zone file syntax. A name without a trailing dot is relative
  /// to the zone. The exception is a name that already ends in the zone's name, which is treated as
  /// absolute. In a reverse zone, an IP address stands for its reverse name.
  public String owner(String typed) {
    return owner(typed, zone);
  }

  /// Converts a record's owner name, like [#owner(String)], for the given zone.
  public static String owner(String typed, String zone) {
    return ReverseNames.address(typed)
        .filter(_ -> ReverseNames.isReverse(zone))
        .map(address -> ReverseNames.owner(address, zone))
        .orElseGet(() -> name(typed, zone));
  }

  private static String name(String typed, String zone) {
    String name = ascii(ServiceInstanceNames.escape(typed, zone));
    return endsIn(zone, name) ? name + "." : name;
  }

  /// Converts a domain name in record data, such as the target of a CNAME or MX record.
  ///
  /// @throws InvalidInputException if the user typed a URL or an IP address
  public String target(String typed) {
    rejectUrl(typed);
    if (ReverseNames.address(typed.replaceFirst("\\.$", "")).isPresent()) {
      String problem =
          "'%s' is an IP address, but a host name is expected; put the address in an A or AAAA record"
              .formatted(typed);
      // With the trailing dot, the user can still name such a target to delete its record.
      if (typed.endsWith(".")) {
        resolver.warn(problem);
      } else {
        resolver.reject(problem);
      }
      return typed;
    }
    String name = name(typed, zone);
    if (name.endsWith(".") || name.indexOf('.') < 0) {
      return name;
    }
    return isOfReverseZone(name) || resolver.isAbsolute(name + ".", name + "." + zone)
        ? name + "."
        : name;
  }

  /// Returns whether the zone is a reverse zone and the last label of `name` consists of letters.
  /// Such a name must be absolute, because the labels within reverse zones are numeric, even with
  /// classless delegation (RFC 2317).
  private boolean isOfReverseZone(String name) {
    return zone.toLowerCase(Locale.ROOT).endsWith(".arpa.")
        && name.substring(name.lastIndexOf('.') + 1).chars().allMatch(Character::isLetter);
  }

  /// Converts the name of a name server that has no address records in the zone. A name that
  /// contains a dot is always treated as absolute.
  public String externalNameServer(String typed) {
    String name = name(typed, zone);
    return name.endsWith(".") || name.indexOf('.') < 0 ? target(typed) : target(typed + ".");
  }

  /// Converts a mailbox, as in the SOA RNAME field. Accepts a domain name, or an email address that
  /// may be quoted, escaped, in angle brackets or a `mailto:` URL.
  public String mailbox(String typed) {
    String address =
        typed
            .replaceAll("^[<\"]|[>\"]\\.?$", "")
            .replaceFirst("(?i)^mailto:", "")
            .replaceAll("\\\\(@|064)", "@");
    int at = address.lastIndexOf('@');
    if (at <= 0 || at == address.length() - 1) {
      return target(typed);
    }
    // RFC 1035 §8: the local part is one label. The domain after the @ is always absolute.
    String local = address.substring(0, at);
    if (!local.matches("[!-~&&[^@;()\"]]+")) {
      throw new InvalidInputException(
          "'%s' is not a plain ASCII email address such as hostmaster@example.org"
              .formatted(typed));
    }
    return local.replace("\\.", ".").replace(".", "\\.")
        + "."
        + qualified(address.substring(at + 1));
  }

  /// Makes an owner name absolute by appending the zone's name if necessary.
  ///
  /// @param owner the name in zone file syntax; an empty string is returned unchanged
  public static String absolute(String owner, String zone) {
    if (owner.equals("@")) {
      return zone;
    }
    return owner.isEmpty() || owner.endsWith(".")
        ? owner
        : owner + "." + (zone.equals(".") ? "" : zone);
  }

  /// Returns whether a name ends in the zone's name and lacks only the trailing dot.
  private static boolean endsIn(String zone, String name) {
    String lower = "." + name.toLowerCase(Locale.ROOT) + ".";
    return !name.endsWith(".")
        && !zone.equals(".")
        && lower.endsWith("." + zone.toLowerCase(Locale.ROOT));
  }
}

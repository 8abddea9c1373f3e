package io.swarmdns.zone.input;

import io.swarmdns.zone.text.Prefix;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Converts IP addresses and networks to names below `in-addr.arpa` and `ip6.arpa` (RFC 1035 §3.5,
/// RFC 3596 §2.5).
public final class ReverseNames {
  /// Excludes the short IPv4 forms, such as `10.1`, that [InetAddress#ofLiteral] accepts.
  private static final Pattern ADDRESS =
      Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\p{XDigit}{0,4}:[\\p{XDigit}:.]{1,44}");

  private static final Pattern NETWORK =
      Pattern.compile("(\\d+\\.[\\d.]+|\\p{XDigit}*:[\\p{XDigit}:.]*)/(\\d{1,3})");

  /// The name of a classless zone (RFC 2317), such as `128/26.2.0.192.in-addr.arpa.`. The groups
  /// are the first address, the separator, the prefix length or last address, and the parent zone.
  private static final Pattern CLASSLESS =
      Pattern.compile("(\\d{1,3})([/-])(\\d{1,3})((?:\\.\\d+){3}\\.in-addr\\.arpa\\.)");

  private ReverseNames() {}

  /// Parses an IPv4 or IPv6 address. Returns empty for any other text.
  public static Optional<InetAddress> address(String text) {
    try {
      return Optional.of(text).filter(ADDRESS.asMatchPredicate()).map(InetAddress::ofLiteral);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Returns whether an absolute name is below `in-addr.arpa` or `ip6.arpa`.
  public static boolean isReverse(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.endsWith(".in-addr.arpa.") || lower.endsWith(".ip6.arpa.");
  }

  /// Returns the owner name of the address's PTR record.
  public static String of(InetAddress address) {
    byte[] bytes = address.getAddress();
    return name(new BigInteger(1, bytes), 8 * bytes.length, 8 * bytes.length);
  }

  /// Returns the reverse name of the first `prefix` bits of an address that has `bits` bits.
  private static String name(BigInteger address, int bits, int prefix) {
    int step = bitsPerLabel(bits);
    var name = new StringBuilder();
    for (int end = prefix; end > 0; end -= step) {
      int label = address.shiftRight(bits - end).intValue() & ((1 << step) - 1);
      name.append(Integer.toString(label, bits == 32 ? 10 : 16)).append('.');
    }
    return name + (bits == 32 ? "in-addr.arpa." : "ip6.arpa.");
  }

  private static int bitsPerLabel(int bits) {
    return bits == 32 ? 8 : 4;
  }

  /// Returns the reverse zone of a network in CIDR notation, or empty for any other text.
  ///
  /// @throws InvalidInputException if the network does not correspond to exactly one zone
  static Optional<String> zone(String text) {
    var network = NETWORK.matcher(text);
    if (!network.matches()) {
      return Optional.empty();
    }
    var address = address(network.group(1)).orElseThrow(() -> notANetwork(text));
    return Optional.of(zone(text, address.getAddress(), Integer.parseInt(network.group(2))));
  }

  private static InvalidInputException notANetwork(String text) {
    return new InvalidInputException(
        "'%s' is not a network such as 192.0.2.0/24 or 2001:db8::/32, with all host bits zero"
            .formatted(text));
  }

  private static String zone(String text, byte[] bytes, int prefix) {
    var address = new BigInteger(1, bytes);
    int bits = 8 * bytes.length;
    if (prefix > bits || address.signum() != 0 && address.getLowestSetBit() < bits - prefix) {
      throw notANetwork(text);
    }
    int missing = Math.floorMod(-prefix, bitsPerLabel(bits));
    if (missing == 0) {
      return name(address, bits, prefix);
    }
    if (bits == 32 && prefix > 24) {
      throw new InvalidInputException(
          ("%s needs a classless delegation (RFC 2317), and the parent zone determines its name;"
                  + " use the name that your provider delegates, such as %d/%d.%s")
              .formatted(text, bytes[3] & 0xff, prefix, name(address, bits, 24)));
    }
    throw new InvalidInputException(
        "%s spans %d reverse zones; specify each /%d separately, starting with %s"
            .formatted(
                text, 1 << missing, prefix + missing, name(address, bits, prefix + missing)));
  }

  /// Returns the absolute owner name of an address in a reverse zone.
  ///
  /// @throws InvalidInputException if the zone does not cover the address
  static String owner(InetAddress address, String zone) {
    return ownerIn(address, zone)
        .orElseThrow(() ->
            new InvalidInputException(
                "the address is outside the zone %s: its reverse name is %s"
                    .formatted(zone, of(address))));
  }

  /// Returns the name that the reverse names of a zone's addresses are below: the zone itself, or
  /// the parent of a classless zone.
  public static String enclosing(String zone) {
    var classless = CLASSLESS.matcher(zone.toLowerCase(Locale.ROOT));
    return classless.matches() ? classless.group(4).substring(1) : zone;
  }

  /// Like [#owner], but returns empty if the zone does not cover the address.
  public static Optional<String> ownerIn(InetAddress address, String zone) {
    String name = of(address);
    String origin = zone.toLowerCase(Locale.ROOT);
    if (("." + name).endsWith("." + origin)) {
      return Optional.of(name);
    }
    var classless = CLASSLESS.matcher(origin);
    String host = name.substring(0, name.indexOf('.'));
    if (classless.matches() && name.equals(host + classless.group(4))) {
      int first = Integer.parseInt(classless.group(1));
      int second = Integer.parseInt(classless.group(3));
      // Both 128-26 and 128-191 are in use. If the number can be a prefix length, assume the larger
      // of the two ranges.
      int last = classless.group(2).equals("-") ? second : first;
      if (second > 24 && second <= 32) {
        last = Math.max(last, first + (1 << (32 - second)) - 1);
      }
      if (Integer.parseInt(host) >= first && Integer.parseInt(host) <= last) {
        return Optional.of(host + "." + origin);
      }
    }
    return Optional.empty();
  }

  /// Like [#ownerIn(InetAddress, String)], for a classless zone with the given addresses.
  public static Optional<String> ownerIn(InetAddress address, String zone, Prefix network) {
    String name = of(address);
    boolean isApex = network.length() == 32 && name.equalsIgnoreCase(zone);
    return Optional.of(isApex ? zone : name.substring(0, name.indexOf('.') + 1) + zone)
        .filter(_ -> network.contains(address));
  }

  /// Returns whether the name of a reverse zone determines its addresses. The provider is free to
  /// choose the name of a classless zone (RFC 2317 §4).
  public static boolean hasKnownRange(String zone) {
    var classless = CLASSLESS.matcher(zone);
    if (!classless.matches()) {
      return zone.matches("(\\d+\\.){0,3}in-addr\\.arpa\\.|.*ip6\\.arpa\\.");
    }
    int second = Integer.parseInt(classless.group(3));
    return (second > 24 && second <= 32)
        || (classless.group(2).equals("-") && second >= Integer.parseInt(classless.group(1)));
  }

  /// Parses the addresses of a classless zone.
  ///
  /// @throws IllegalArgumentException if the zone cannot have these addresses
  public static Prefix classlessNetwork(String text, String zone) {
    var network = Prefix.parse(text);
    String first = of(network.address());
    if (!(network.address() instanceof Inet4Address)
        || network.length() < 24
        || !zone.endsWith(first.substring(first.indexOf('.')))) {
      throw new IllegalArgumentException(
          "%s is not a classless zone (RFC 2317) for %s; for example, 192.0.2.128/26 needs a zone below 2.0.192.in-addr.arpa"
              .formatted(zone, network));
    }
    return network;
  }
}

package io.swarmdns.server.config;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.system.text.DurationParser;
import io.swarmdns.system.text.HostAndPortParser;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Prefix;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Factory methods for the value types of configuration keys.
final class ValueTypes {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Pattern NUMBER_WITH_UNIT = Pattern.compile("(\\d{1,12}) ?([A-Za-z]*)");

  private ValueTypes() {}

  static ValueType.Single<Boolean> flag() {
    return new ValueType.Single<>(
        "true or false",
        text ->
            switch (text.toLowerCase(Locale.ROOT)) {
              case "true" -> true;
              case "false" -> false;
              default -> throw new IllegalArgumentException("is neither true nor false");
            });
  }

  /// Printable ASCII text of at most `lengthMax` characters. The text may be empty.
  static ValueType.Single<String> text(int lengthMax) {
    return new ValueType.Single<>(
        "text of at most " + lengthMax + " characters",
        text -> {
          require(text.length() <= lengthMax, "is longer than " + lengthMax + " characters");
          require(
              text.chars().allMatch(c -> c >= ' ' && c <= '~'),
              "contains characters that are not printable ASCII");
          return text;
        });
  }

  static ValueType.Single<Integer> wholeNumber(int min, int max) {
    return new ValueType.Single<>(
        "whole number from " + min + " to " + max,
        text -> {
          require(NUMBER.matcher(text).matches(), "is not a whole number");
          long value = Long.parseLong(text);
          require(value >= min && value <= max, "is not between " + min + " and " + max);
          return (int) value;
        });
  }

  /// A size in bytes, with an optional unit: KiB, MiB or GiB.
  static ValueType.Single<Integer> bytes(int min, int max) {
    return new ValueType.Single<>(
        "size in bytes, KiB, MiB or GiB, from " + bytesText(min) + " to " + bytesText(max),
        text -> {
          var parts = NUMBER_WITH_UNIT.matcher(text);
          require(parts.matches(), "is not a size such as 4096 or 4MiB");
          long unit =
              switch (parts.group(2)) {
                case "", "B" -> 1L;
                case "KiB" -> 1L << 10;
                case "MiB" -> 1L << 20;
                case "GiB" -> 1L << 30;
                default ->
                    throw new IllegalArgumentException("has a unit other than KiB, MiB or GiB");
              };
          long number = Long.parseLong(parts.group(1));
          require(
              number >= Math.ceilDiv(min, unit) && number <= max / unit,
              "is not between " + bytesText(min) + " and " + bytesText(max));
          return (int) (number * unit);
        });
  }

  /// An amount of disk space in GiB or TiB, or 0 for no limit.
  static ValueType.Single<Long> diskSpace() {
    return new ValueType.Single<>(
        "size in GiB or TiB, or 0 for no limit",
        text -> {
          var parts = NUMBER_WITH_UNIT.matcher(text);
          require(parts.matches(), "is not a size such as 500GiB");
          long number = Long.parseLong(parts.group(1));
          require(number < 1 << 20, "is too large");
          return switch (parts.group(2)) {
            case "GiB" -> number << 30;
            case "TiB" -> number << 40;
            default -> {
              require(number == 0, "must have the unit GiB or TiB");
              yield 0L;
            }
          };
        });
  }

  private static String bytesText(int bytes) {
    if (bytes >= 1 << 20 && bytes % (1 << 20) == 0) {
      return (bytes >> 20) + "MiB";
    }
    return bytes >= 1 << 10 && bytes % (1 << 10) == 0 ? (bytes >> 10) + "KiB" : bytes + "";
  }

  static ValueType.Single<Duration> duration(Duration min, Duration max) {
    return new ValueType.Single<>(
        "duration in ms, s, m, h or d, from %s to %s"
            .formatted(DurationParser.format(min), DurationParser.format(max)),
        text -> DurationParser.parseWithUnit(text, min, max));
  }

  /// One of an enum's constants, in upper or lower case.
  static <E extends Enum<E>> ValueType.Single<E> choice(Class<E> type) {
    List<E> constants = Arrays.asList(type.getEnumConstants());
    String names =
        constants.stream().map(ValueTypes::choiceText).collect(Collectors.joining(" or "));
    return new ValueType.Single<>(
        names,
        text ->
            constants.stream()
                .filter(constant -> choiceText(constant).equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("is not " + names)));
  }

  private static String choiceText(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /// A path. [ConfigValues] resolves a relative path against the directory of the configuration
  /// file.
  static ValueType.Single<Path> path() {
    return new ValueType.Single<>(
        "path",
        text -> {
          require(!text.isEmpty(), "is empty, but a path is required");
          return parsePath(text);
        });
  }

  /// A path, or an empty string for no path.
  static ValueType.Single<Optional<Path>> optionalPath() {
    return new ValueType.Single<>(
        "path, or empty for none",
        text -> text.isEmpty() ? Optional.empty() : Optional.of(parsePath(text)));
  }

  private static Path parsePath(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException("is not a valid path: " + e.getReason(), e);
    }
  }

  /// An entry of `backup.include`: either a file or directory to back up, or a command that
  /// produces the data to back up.
  static ValueType.Single<Included> included() {
    return new ValueType.Single<>(
        "path, or COMMAND > NAME",
        text -> {
          require(!text.isEmpty(), "is empty, but a path or a command is required");
          return Included.parse(text);
        });
  }

  /// A vault location: a directory or an S3 bucket.
  static ValueType.Single<VaultPlace> vaultPlace() {
    return new ValueType.Single<>(
        "path, or s3://BUCKET/PREFIX?endpoint=URL",
        text -> {
          require(!text.isEmpty(), "is empty, but a directory or an S3 URL is required");
          return VaultPlace.parse(text);
        });
  }

  /// A web origin (RFC 6454) or `*`. The result has the form that browsers send: lower case,
  /// without the default port and without a trailing slash.
  static ValueType.Single<String> webOrigin() {
    return new ValueType.Single<>(
        "origin such as https://panel.example.org, or \"*\" for all",
        text -> {
          var origin = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
          require(
              origin.matches("\\*|https?://([a-z0-9._-]+|\\[[0-9a-f:]+])(:\\d{1,5})?"),
              "is not an origin: expected a scheme, a host and an optional port, without a path");
          return origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", "");
        });
  }

  /// An IP address with an optional port: `192.0.2.1`, `192.0.2.1:53`, `2001:db8::1` or
  /// `[2001:db8::1]:53`. Host names are not accepted.
  static ValueType.Single<InetSocketAddress> socketAddress(int defaultPort) {
    return new ValueType.Single<>(
        "IP address with optional :port, default port " + defaultPort,
        text -> {
          var parts = HostAndPortParser.parse(text);
          require(
              parts.isPresent(), "has a port that is not from 0 to 65535, or misplaced brackets");
          return new InetSocketAddress(
              address(parts.get().getHost()), parts.get().getPortOrDefault(defaultPort));
        });
  }

  /// The address of a DNS server, with an optional port.
  static ValueType.Single<InetSocketAddress> serverAddress() {
    var socket = socketAddress(ServerAddress.DNS_PORT);
    return new ValueType.Single<>(
        socket.description(),
        text -> {
          var server = socket.parse().apply(text);
          var ip = server.getAddress();
          require(server.getPort() != 0, "has port 0; give the server's port");
          require(
              !ip.isAnyLocalAddress() && !ip.isMulticastAddress(),
              "is a wildcard or multicast address; give the server's address");
          return server;
        });
  }

  /// An IP address without a port.
  static ValueType.Single<InetAddress> address() {
    return new ValueType.Single<>("IP address", ValueTypes::address);
  }

  private static InetAddress address(String text) {
    boolean bracketed = text.startsWith("[") && text.endsWith("]");
    try {
      return Prefix.address(bracketed ? text.substring(1, text.length() - 1) : text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "is not an IP address such as 192.0.2.1 or"
              + " [2001:db8::1] (host names are not accepted)",
          e);
    }
  }

  /// A network such as `192.0.2.0/24`. An address without a prefix length matches only that
  /// address.
  static ValueType.Single<Prefix> prefix() {
    return new ValueType.Single<>("network such as 192.0.2.0/24 or 2001:db8::/32", Prefix::parse);
  }

  static ValueType.Single<DomainName> domainName() {
    return new ValueType.Single<>(
        "domain name",
        text -> {
          try {
            return DomainName.parse(text);
          } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is not a valid domain name: " + e.getMessage(), e);
          }
        });
  }

  static <E> ValueType.Many<E> listOf(ValueType.Single<E> element, int sizeMin, int sizeMax) {
    return new ValueType.Many<>(element, sizeMin, sizeMax);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}

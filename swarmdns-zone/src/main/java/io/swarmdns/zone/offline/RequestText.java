package io.swarmdns.zone.offline;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.offline.KeyRequest.ListedKey;
import io.swarmdns.zone.offline.KeyRequest.Period;
import io.swarmdns.zone.offline.KeyRequest.Role;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.text.RdataText;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/// Converts key requests to and from a text format that operators can read, email and compare.
/// Stateless.
public final class RequestText {
  private static final String KIND = "swarmdns-key-request";
  private static final String VERSION = "1";

  /// The version with a `view` line. Older programs reject it, instead of dropping the view.
  private static final String VERSION_WITH_VIEW = "2";

  private RequestText() {}

  /// Formats a request for the zone in the given view.
  public static String write(KeyRequest request, String view) {
    return document(KIND, request, view)
        .text(
            List.of(
                "Signing request for the offline KSK of "
                    + new ZoneId(request.zone(), view)
                    + ", to be signed with:",
                "  swarmctl dnssec sign-request THIS-FILE RESPONSE-FILE --key KSK-FILE"));
  }

  /// Parses a key request.
  ///
  /// @throws IllegalArgumentException if the text is not a valid request; the message has no
  ///   subject, so that the caller can prefix it with the file name
  public static KeyRequest read(String text) {
    return request(ChecksummedText.parse(KIND, text));
  }

  /// Returns the zone that a request is for; see [#read].
  public static ZoneId zone(String text) {
    return zone(ChecksummedText.parse(KIND, text));
  }

  static ZoneId zone(ChecksummedText document) {
    var origin = request(document).zone();
    return document.lines().getFirst().value().equals(VERSION)
        ? ZoneId.of(origin)
        : new ZoneId(origin, document.value("view"));
  }

  /// Returns the request's checksum, which operators compare to verify that the request was not
  /// modified in transit.
  public static String sum(KeyRequest request, String view) {
    return document(KIND, request, view).checksum();
  }

  static ChecksummedText document(String kind, KeyRequest request, String view) {
    var document =
        new ChecksummedText()
            .add(kind, view.isEmpty() ? VERSION : VERSION_WITH_VIEW)
            .add("zone", request.zone())
            .add("written", time(request.writtenSeconds()))
            .add("until", time(request.untilSeconds()))
            .add("ttl", request.ttlSeconds());
    if (!view.isEmpty()) {
      document.add("view", view);
    }
    for (var key : request.keys()) {
      document.add("key", name(key.role()) + " " + RdataText.of(RrType.DNSKEY, key.data()));
    }
    for (var period : request.periods()) {
      var numbers = String.join(" ", period.keys().stream().map(key -> "" + (key + 1)).toList());
      document.add(
          "sign", time(period.fromSeconds()) + " " + time(period.endSeconds()) + " " + numbers);
    }
    return document;
  }

  private static String name(Role role) {
    return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String time(long seconds) {
    return Instant.ofEpochSecond(seconds).toString();
  }

  /// Extracts the key request from a parsed document.
  ///
  /// @throws IllegalArgumentException if the document has an unsupported version or an invalid line
  static KeyRequest request(ChecksummedText document) {
    if (!List.of(VERSION, VERSION_WITH_VIEW).contains(document.lines().getFirst().value())) {
      throw new IllegalArgumentException(
          "was written by a newer version of SwarmDNS; use swarmctl from that version");
    }
    try {
      return new KeyRequest(
          DomainName.parse(document.value("zone")),
          seconds(document.value("written")),
          seconds(document.value("until")),
          Integer.parseInt(document.value("ttl")),
          document.values("key").stream().map(RequestText::key).toList(),
          document.values("sign").stream().map(RequestText::period).toList());
    } catch (DateTimeException | IndexOutOfBoundsException | NumberFormatException e) {
      throw new IllegalArgumentException("contains an invalid line: " + e.getMessage(), e);
    }
  }

  private static long seconds(String time) {
    return Instant.parse(time).getEpochSecond();
  }

  private static ListedKey key(String line) {
    var words = line.split(" +", -1);
    return new ListedKey(
        Role.valueOf(words[0].toUpperCase(Locale.ROOT).replace('-', '_')),
        KeyData.of(
            Integer.parseInt(words[1]),
            Integer.parseInt(words[3]),
            Base64.getDecoder().decode(words[4])));
  }

  private static Period period(String line) {
    var words = line.split(" +", -1);
    var keys = new ArrayList<Integer>();
    for (int i = 2; i < words.length; i++) {
      keys.add(Integer.parseInt(words[i]) - 1);
    }
    return new Period(seconds(words[0]), seconds(words[1]), keys);
  }
}

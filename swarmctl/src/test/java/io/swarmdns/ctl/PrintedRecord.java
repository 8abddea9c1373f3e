package io.swarmdns.ctl;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A record whose names and strings contain the characters that shells, batch files and zone files
/// treat specially.
///
/// @param data the data as a node prints it
record PrintedRecord(String owner, String type, String data) {
  static final String ZONE = "example.org.";

  /// Pairs of types and their data. `%n` is a name, `%s` a string, `%t` several strings, `%d` a
  /// number below 256 and `%x` 32 bytes.
  private static final String TEMPLATES =
      """
      A: 192.0.2.%d
      AAAA: 2001:db8::%d
      NS MD MF CNAME MB MG MR PTR NSAP-PTR DNAME ALIAS: %n
      SOA: %n %n %d 2 3 4 5
      MINFO TALINK RP: %n %n
      RP: jo\\@%n %n
      MX AFSDB RT KX LP: %d %n
      TXT SPF NINFO AVC RESINFO WALLET CLA: %t
      HINFO ISDN: %s %s
      WKS: 192.0.2.%d 6 25 80
      X25: "3110%d"
      NSAP: 0x%x
      SIG RRSIG: A 8 2 60 20300101000000 20260101000000 %d %n %x
      KEY DNSKEY CDNSKEY: 256 3 15 %x
      PX: %d %n %n
      GPOS: -32.6 -116.8 %d
      LOC: 52 22 23.5 N 4 53 32 W -%d.50m
      NXT NSEC: %n A NS
      SRV: %d %d %d %n
      NAPTR: %d %d %s %s "!^(.*);$!a \\\\1!" %n
      CERT: 1 %d 8 %x
      A6: 64 ::1 %n
      APL: 1:192.168.32.0/21 !2:2001:db8::/32
      DS CDS TA DLV: %d 13 2 %x
      SSHFP: 4 2 %x
      IPSECKEY: %d 3 2 %n %x
      DHCID OPENPGPKEY: %x%x
      NSEC3: 1 0 %d - 0p9mhaveqvm6t7vbl5lop2u3t2rp3tom A
      NSEC3PARAM: 1 0 %d -
      TLSA SMIMEA: 3 1 1 %x
      HIP: 2 %x AwEAAbdx %n
      CSYNC: %d 0 A NS
      ZONEMD: %d 1 240 %x
      SVCB HTTPS: 1 %n alpn=h2,h3 port=%d key667=%s
      DSYNC: CDS NOTIFY %d %n
      NID L64: %d 14:4fff:ff20:ee64
      L32: %d 192.0.2.1
      EUI48: 00-00-5e-f0-0a-01
      EUI64: 00-00-5e-ef-10-00-00-01
      URI: %d %d "https://example.org/a;b(c)'d#e"
      CAA: 0 tag %s
      CAA: 0 iodef %s
      CAA: 0 iodef "jo%d@example.org"
      AMTRELAY: %d 1 3 %n
      POOL STEER: site%d
      LUA: TXT "pickrandom({'a b', 'c;d'}) .. '%d'"
      NULL EID NIMLOC ATMA SINK RKEY UINFO UID GID UNSPEC DOA IPN TYPE65280: \\# 32 %x
      """;

  private static final List<String> FRAGMENTS =
      List.of(
          "a", "Z", "1", " ", " ", "\"", "'", "\\", ";", "(", ")", "#", "@", "$", ".", "-", "--ttl",
          "v=", "=", " TXT ", " IN ", "\t", "\u00fc");

  /// Returns at least one random record of every type that a zone can contain.
  static List<PrintedRecord> ofEveryType(Random random) throws TextRefused {
    var records = new ArrayList<PrintedRecord>();
    for (var line : TEMPLATES.lines().toList()) {
      var parts = line.split(": ", 2);
      for (var type : parts[0].split(" ", -1)) {
        var typed =
            Pattern.compile("%[a-z]")
                .matcher(parts[1])
                .replaceAll(field -> Matcher.quoteReplacement(field(field.group(), random)));
        int number = RecordTypes.parse(type).orElseThrow();
        var data = RdataText.of(number, RecordTexts.parse(number, typed, DomainName.ROOT));
        var owner = RdataText.of(RrType.NS, DomainName.parse(name(random)).wire());
        records.add(new PrintedRecord(owner, type, data));
      }
    }
    return records;
  }

  private static String field(String placeholder, Random random) {
    return switch (placeholder) {
      case "%n" -> name(random);
      case "%s" -> string(random);
      case "%t" ->
          Stream.generate(() -> string(random))
              .limit(random.nextInt(1, 4))
              .collect(Collectors.joining(" "));
      case "%d" -> Integer.toString(random.nextInt(256));
      default -> "%064x".formatted(new BigInteger(256, random));
    };
  }

  private static String name(Random random) {
    // A word that begins with a hyphen is an option.
    return escaped(text(random, 1).replaceFirst("^-", "a-")) + "." + ZONE;
  }

  private static String string(Random random) {
    var text = text(random, 0);
    var content =
        switch (random.nextInt(8)) {
          case 0 -> escaped("\"" + text + "\"");
          case 1 -> escaped("v=" + text);
          case 2 -> "x".repeat(255);
          default -> escaped(text);
        };
    return "\"" + content + "\"";
  }

  private static String text(Random random, int fragmentsMin) {
    return random
        .ints(random.nextInt(fragmentsMin, 6), 0, FRAGMENTS.size())
        .mapToObj(FRAGMENTS::get)
        .collect(Collectors.joining());
  }

  private static String escaped(String text) {
    return text.chars().mapToObj("\\%03d"::formatted).collect(Collectors.joining());
  }

  /// Parses data of this record's type, and prints it again.
  String normalize(String typed) throws TextRefused {
    int number = RecordTypes.parse(type).orElseThrow();
    return RdataText.of(number, RecordTexts.parse(number, typed, DomainName.parse(ZONE)));
  }

  /// Returns the record as `dig` prints it.
  String line() {
    return String.join("\t", owner, "300", "IN", type, data);
  }
}

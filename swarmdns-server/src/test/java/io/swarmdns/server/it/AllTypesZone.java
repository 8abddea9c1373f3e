package io.swarmdns.server.it;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A test zone that contains most data record types, and owner names with every byte value.
public final class AllTypesZone {
  private static final String HASH = "0123456789abcdef".repeat(4);

  /// Each line has a record type and its RDATA.
  public static final String RECORDS =
      """
      A 192.0.2.1
      NS ns.example.net.
      CNAME example.net.
      MB example.net.
      MG example.net.
      MR example.net.
      NULL \\# 2 0001
      WKS 192.0.2.1 6 25 80
      PTR example.net.
      HINFO "a" "b c"
      MINFO a.example.net. b.example.net.
      MX 10 example.net.
      TXT "a b" "\\000\\255;"
      RP a.example.net. b.example.net.
      AFSDB 1 example.net.
      X25 311061700956
      ISDN "150862028003217" "004"
      RT 1 example.net.
      NSAP 0x47000580
      NSAP-PTR example.net.
      KEY 256 3 8 AQAB
      PX 1 a.example.net. b.example.net.
      GPOS 1 2 3
      AAAA 2001:db8::1
      LOC 52 22 23 N 4 53 32 E 2m
      SRV 1 2 3 example.net.
      NAPTR 1 2 "u" "E2U+sip" "!^.*$!sip:x@y!" .
      KX 1 example.net.
      CERT 1 2 8 AAAA
      DNAME example.net.
      APL 1:192.0.2.0/24
      SSHFP 4 2 HASH
      IPSECKEY 10 1 2 192.0.2.1 AQID
      DHCID AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA=
      TLSA 3 1 1 HASH
      SMIMEA 3 1 1 HASH
      HIP 2 20010010 AwEAAbdx
      NINFO "a"
      TALINK a.example.net. b.example.net.
      CDS 1 13 2 HASH
      CDNSKEY 257 3 13 AAAA
      OPENPGPKEY AAAA
      CSYNC 1 3 A NS
      ZONEMD 1 1 240 HASH
      SVCB 1 example.net. port=53
      HTTPS 1 . alpn=h2
      DSYNC CDS NOTIFY 53 example.net.
      SPF "v=spf1 -all"
      NID 1 14:4fff:1:eedd
      L32 1 192.0.2.1
      L64 1 2001:db8:0:1
      LP 1 example.net.
      EUI48 00-00-5e-00-53-01
      EUI64 00-00-5e-ef-10-00-00-01
      URI 1 2 "https://example.net/"
      CAA 0 issue "example.net"
      AVC "a"
      AMTRELAY 1 0 0 .
      RESINFO "qnamemin"
      WALLET "a" "b"
      TA 1 13 2 HASH
      DLV 1 13 2 HASH
      TYPE65280 \\# 1 ff
      """
          .replace("HASH", HASH);

  private AllTypesZone() {}

  public static String text() {
    var text =
        new StringBuilder(
            "$TTL 300\n@ SOA ns.example.net. host 1 7200 3600 1209600 300\n@ NS ns.example.net.\n");
    RECORDS
        .lines()
        .forEach(line ->
            text.append("%s %s\n".formatted(line.split(" ", 2)[0].toLowerCase(Locale.ROOT), line)));
    for (int each = 0; each < 256; each++) {
      text.append("x\\%03d.bytes A 192.0.2.1\n".formatted(each));
    }
    return text + "ns DS 1 13 2 " + HASH + "\n";
  }

  /// Creates an UPDATE that deletes some RRsets and restores some records, chosen at random.
  ///
  /// @param first the initial records of the zone
  public static Update edit(Name origin, List<Record> first, RandomGenerator random)
      throws IOException {
    var update = new Update(origin);
    update.replace(
        new Name("edit", origin), Type.TXT, 60 + random.nextInt(3), "" + random.nextLong());
    for (int i = random.nextInt(20); i > 0; i--) {
      var record = first.get(random.nextInt(first.size()));
      if (record.getType() == Type.SOA || record.getType() == Type.NS) {
        continue;
      }
      if (random.nextBoolean()) {
        update.add(record);
      } else {
        update.delete(record.getName(), record.getType());
      }
    }
    return update;
  }
}

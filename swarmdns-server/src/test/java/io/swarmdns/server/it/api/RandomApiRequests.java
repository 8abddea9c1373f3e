package io.swarmdns.server.it.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates requests to the PowerDNS API, valid and invalid, in the notation of `ApiClient`.
final class RandomApiRequests {
  /// Stands for the ID of one of the zone's DNSSEC keys.
  static final String KEY_ID = "{key}";

  static final List<String> ZONES = List.of("a.test.", "b.test.", "2.0.192.in-addr.arpa.");
  static final List<String> LABELS =
      List.of("", "www.", "mail.", "*.", "_sip._tcp.", "x.sub.", "sub.");

  private static final List<String> ODD_LABELS = List.of("a,b.", "http://www.", "a.*.", "Upper.");
  private static final Map<String, List<String>> RECORDS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("A", List.of("192.0.2.1", "192.0.2.10", "192.0.2.9", "198.51.100.1")),
              Map.entry("AAAA", List.of("2001:db8::1", "2001:db8::a:0", "2001:db8:1::")),
              Map.entry(
                  "CAA",
                  List.of("0 issue \\'ca.example\\'", "128 iodef \\'mailto:kim@example.net\\'")),
              Map.entry("CNAME", List.of("one.example.net.", "two.example.net.")),
              Map.entry("DNAME", List.of("example.net.")),
              Map.entry("DS", List.of("1 13 2 " + "ab".repeat(32))),
              Map.entry("HTTPS", List.of("1 . alpn=h2,h3", "0 svc.example.net.")),
              Map.entry(
                  "MX",
                  List.of("10 spare.example.net.", "5 main.example.net.", "100 Last.example.net.")),
              Map.entry("NS", List.of("ns1.example.net.", "ns2.example.net.")),
              Map.entry("PTR", List.of("host.example.net.")),
              Map.entry("SRV", List.of("0 5 5060 sip.example.net.", "10 0 5061 sip.example.net.")),
              Map.entry("SSHFP", List.of("4 2 " + "0f".repeat(32))),
              Map.entry("TLSA", List.of("3 1 1 " + "c0".repeat(32))),
              Map.entry("TXT", List.of("\\'v=spf1 -all\\'", "\\'a\\' \\'b\\'", "\\'A; b\\'"))));
  static final List<String> TYPES = List.copyOf(RECORDS.keySet());

  /// The types for EXTEND and PRUNE. Their TTL never changes, because PowerDNS would then store
  /// different TTLs within one RRset.
  private static final Set<String> EXTENDED_TYPES = Set.of("A", "CNAME", "MX", "TXT");

  private static final List<String> BAD_RECORDS =
      List.of("", "192.0.2", "relative", "10 mail@example.net.", "10 relative");

  private final Random random;
  private final String otherServer;
  private final boolean isVersion5;
  private String zone = "";

  /// @param otherServer an address that may be configured as a primary or secondary server
  /// @param isVersion5 whether to use what PowerDNS has added or changed since version 4.7
  RandomApiRequests(long seed, String otherServer, boolean isVersion5) {
    random = new Random(seed);
    this.otherServer = otherServer;
    this.isVersion5 = isVersion5;
  }

  /// Returns the zone of the latest request.
  String zone() {
    return zone;
  }

  String next() {
    zone = pick(ZONES);
    return switch (random.nextInt(24)) {
      case 0, 1, 2 -> createZone();
      case 3 -> oneIn(3) ? "DELETE zones/" + zone : "GET zones?zone=" + zone;
      case 4, 5 -> "PUT zones/%s {%s}".formatted(zone, property());
      case 6, 7 -> metadata();
      case 8 -> tsigKey();
      case 9, 10 -> isVersion5 ? cryptokey() : read();
      case 11, 12 -> read();
      default -> "PATCH zones/%s {'rrsets':[%s]}".formatted(zone, some(1, 2, this::change));
    };
  }

  private String createZone() {
    var content =
        switch (random.nextInt(6)) {
          case 0 -> "'nameservers':[]";
          case 1 -> "'rrsets':[%s]".formatted(allRRsets());
          case 2 ->
              "'nameservers':['ns1.example.net.'],"
                  + pick("'account':'kim'", "'soa_edit_api':''", "'dnssec':true");
          default -> "'nameservers':['ns2.example.net.','ns1.example.net.']";
        };
    var name = oneIn(20) ? pick("a,b.test.", "relative") : zone;
    return "POST zones {'name':'%s','kind':'%s',%s}"
        .formatted(name, pick("Native", "Master", "master"), content);
  }

  private String allRRsets() {
    return ("{'name':'%1$s','type':'SOA','ttl':60,'records':[{'content':'%2$s'}]},"
            + "{'name':'%1$s','type':'NS','ttl':60,'records':[{'content':'ns1.example.net.'}]},{%3$s,%4$s}")
        .formatted(zone, soa(), key("www." + zone, "A"), records("A", 1));
  }

  private String soa() {
    return "ns1.example.net. kim.example.net. %d 7200 900 1209600 %d"
        .formatted(random.nextInt(1, 9), pick(60, 300));
  }

  private String property() {
    return switch (random.nextInt(isVersion5 ? 8 : 5)) {
      case 0 -> "'kind':'%s'".formatted(pick("Native", "Master", "MASTER"));
      case 1 -> "'masters':[%s]".formatted(pick("", "'" + otherServer + "'", "'no address'"));
      case 2 -> "'account':'%s'".formatted(pick("", "kim", "alex"));
      case 3 -> pick("'soa_edit_api':'INCREASE'", "'soa_edit':'EPOCH'", "'api_rectify':true");
      case 4 -> "'master_tsig_key_ids':[%s]".formatted(pick("", "'k1.'", "'missing.'"));
      case 5 -> "'nsec3param':'%s'".formatted(pick("", "1 0 0 -", "1 0 0 abcd", "1 1 0 -"));
      case 6 -> "'dnssec':" + random.nextBoolean();
      default -> "'rrsets':[%s]".formatted(allRRsets());
    };
  }

  private String change() {
    if (oneIn(20)) {
      return "{%s,'changetype':'REPLACE','ttl':60,'records':[{'content':'%s'}]}"
          .formatted(key(zone, "SOA"), soa());
    }
    var type = oneIn(3) ? "A" : pick(TYPES);
    var name = oneIn(40) ? "other.example." : pick(oneIn(20) ? ODD_LABELS : LABELS) + zone;
    var change =
        switch (random.nextInt(10)) {
          case 0, 1 -> "'DELETE'";
          case 2 -> "'REPLACE'," + comments();
          case 3 -> "'REPLACE',%s,%s".formatted(records(type, 2), comments());
          case 4, 5 ->
              "'%s',%s"
                  .formatted(
                      isVersion5 && EXTENDED_TYPES.contains(type)
                          ? pick("EXTEND", "PRUNE")
                          : "replace",
                      records(type, 1));
          default -> "'REPLACE'," + records(type, random.nextInt(4));
        };
    return "{%s,'changetype':%s}"
        .formatted(key(name, name.startsWith("www.") && oneIn(10) ? "BOGUS" : type), change);
  }

  private static String key(String name, String type) {
    return "'name':'%s','type':'%s'".formatted(name, type);
  }

  private String records(String type, int countMax) {
    var contents = new ArrayList<>(Objects.requireNonNull(RECORDS.get(type)));
    Collections.shuffle(contents, random);
    if (oneIn(20)) {
      contents.addFirst(pick(BAD_RECORDS));
    }
    int ttl = EXTENDED_TYPES.contains(type) || oneIn(2) ? 60 : 3600;
    var records =
        contents.stream()
            .limit(countMax)
            .map(content -> "{'content':'%s','disabled':%b}".formatted(content, oneIn(8)))
            .collect(Collectors.joining(","));
    return "'ttl':%d,'records':[%s]".formatted(ttl, records);
  }

  private String comments() {
    return "'comments':[%s]"
        .formatted(
            some(
                0,
                2,
                () -> "{'content':'%s','account':'kim'}".formatted(pick("spare", "main", "old"))));
  }

  private String metadata() {
    var entry =
        pick(
            Map.entry("ALLOW-AXFR-FROM", pick("192.0.2.0/24", "2001:db8::1")),
            Map.entry("ALLOW-DNSUPDATE-FROM", "192.0.2.0/24"),
            Map.entry("ALSO-NOTIFY", otherServer),
            Map.entry("PUBLISH-CDNSKEY", "1"),
            Map.entry("SOA-EDIT-DNSUPDATE", "DEFAULT"),
            Map.entry("X-Owner", pick("kim", "alex")),
            Map.entry("PRESIGNED", "1"),
            Map.entry("UNKNOWN", "1"));
    var path = "zones/%s/metadata".formatted(zone);
    return switch (random.nextInt(6)) {
      case 0 -> "GET " + path;
      case 1 -> "GET %s/%s".formatted(path, entry.getKey());
      case 2 -> "%s %s/%s".formatted(isVersion5 ? "DELETE" : "GET", path, entry.getKey());
      case 3 ->
          "POST %s {'kind':'%s','metadata':['%s']}"
              .formatted(path, entry.getKey(), entry.getValue());
      default -> "PUT %s/%s {'metadata':['%s']}".formatted(path, entry.getKey(), entry.getValue());
    };
  }

  // The key k1 is never deleted, because zones may use it.
  private String tsigKey() {
    var name = pick("k1", "k2");
    var secret = "'key':'%s='".formatted(pick("A", "Q").repeat(43));
    return switch (random.nextInt(6)) {
      case 0 -> "GET tsigkeys";
      case 1 -> "GET tsigkeys/%s.".formatted(name);
      case 2 -> "DELETE tsigkeys/k2.";
      case 3 -> "PUT tsigkeys/%s. {%s}".formatted(name, secret);
      default ->
          "POST tsigkeys {'name':'%s','algorithm':'%s',%s}"
              .formatted(name, pick("hmac-sha256", "hmac-sha512", "rot13"), secret);
    };
  }

  private String cryptokey() {
    var path = "zones/%s/cryptokeys".formatted(zone);
    return switch (random.nextInt(7)) {
      case 0 -> "GET " + path;
      case 1 -> "GET %s/%s".formatted(path, KEY_ID);
      case 2 -> "DELETE %s/%s".formatted(path, KEY_ID);
      case 3, 4 ->
          "PUT %s/%s {'active':%b,'published':%b}"
              .formatted(path, KEY_ID, random.nextBoolean(), !oneIn(4));
      default ->
          "POST %s {'keytype':'%s','active':%b,'algorithm':'%s'}"
              .formatted(
                  path,
                  pick("ksk", "zsk", "csk", "ksk", "none"),
                  !oneIn(3),
                  pick("ecdsa256", "ECDSAP256SHA256", "ed25519"));
    };
  }

  private String read() {
    var name = pick(LABELS) + zone;
    return switch (random.nextInt(isVersion5 ? 0 : 1, 6)) {
      case 1 -> "GET zones/%s?rrsets=false".formatted(zone);
      case 0 ->
          "GET zones/%s?rrset_name=%s&rrset_type=%s&include_disabled=%b"
              .formatted(zone, name, pick("A", "NS", "TXT"), random.nextBoolean());
      case 2 -> "GET zones/%s/export".formatted(zone);
      case 3 -> "GET zones";
      default ->
          "GET search-data?max=1000&q=%s&object_type=%s"
              .formatted(
                  pick("www.*", "192.0.2.1*", "main.example.net", "*spare*", "a.test"),
                  pick("all", "record", "comment", "zone"));
    };
  }

  private String some(int min, int max, Supplier<String> item) {
    return Stream.generate(item)
        .limit(random.nextInt(min, max + 1))
        .collect(Collectors.joining(","));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}

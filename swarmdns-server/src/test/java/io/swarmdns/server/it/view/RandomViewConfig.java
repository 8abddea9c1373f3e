package io.swarmdns.server.it.view;

import io.swarmdns.server.it.migration.AccessScenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Type;

/// A random `named.conf` with views, query ACLs and zones, and the queries that test it.
///
/// Every view has a TSIG key with which the nodes transfer its zones. The records of each zone have
/// their own TTL, which identifies the source of an answer.
///
/// A parent zone repeats its records for a child zone under a *twin* label, at which no zone
/// exists. A query for the twin name therefore shows how BIND would answer without the child zone.
final class RandomViewConfig {
  static final String SECRET = AccessScenario.SECRET;
  static final String TWIN = "-twin";

  /// A zone's TTL is this value plus the zone's number.
  static final int TTL_BASE = 1000;

  /// The labels of the child zones, deepest first.
  static final List<String> CHILD_LABELS = List.of("deep", "sub");

  private static final List<String> SOURCES =
      List.of(
          "127.0.1.1",
          "127.0.1.2",
          "127.0.1.9",
          "127.0.1.200",
          "127.0.2.1",
          "127.0.3.255",
          "127.0.4.0",
          "127.0.200.1");
  private static final List<String> NETWORKS =
      List.of(
          "127.0.1.0/30",
          "127.0.1.0/25",
          "127.0.1.0/24",
          "127.0.2.0/23",
          "127.0.0.0/22",
          "127.0.128.0/17",
          "2001:db8::/32",
          "any");
  private static final List<String> KEYS = List.of("red", "green", "blue");
  private static final List<String> UPDATERS =
      List.of(
          "none;",
          "key red;",
          "key red; key green; transfer;",
          "127.0.1.0/24; key blue;",
          "any;",
          "any;");
  static final List<String> TRANSFER_KEYS = List.of("xfr0", "xfr1", "xfr2", "xfr3");
  private static final List<String> DESTINATIONS =
      List.of("local0;", "local1;", "!local0; any;", "{ !local1; any; };", "local0; local1;");
  private static final List<String> OWNERS =
      List.of("", "", "www.", "www.", "ns.", "near.", "far.", "far.", "absent.");
  private static final List<Integer> TYPES =
      List.of(Type.A, Type.A, Type.A, Type.SOA, Type.NS, Type.MX, Type.DS, Type.DS);

  /// A query and its sender.
  ///
  /// @param key the TSIG key; empty for an unsigned query
  /// @param local which of each node's two addresses receives the query
  record Probe(String name, int type, String source, String key, int local) {
    Probe withName(String other) {
      return new Probe(other, type, source, key, local);
    }
  }

  private final Random random;
  private final Path directory;
  private final List<String> origins;
  private final StringBuilder acls = new StringBuilder();
  private final StringBuilder views = new StringBuilder();
  private final String globalAcl;

  /// For each origin, the views that define a zone for it.
  private final Map<String, List<String>> definitions = new HashMap<>();

  private boolean hasDestinations;
  private int aclCount;
  private int zoneCount;

  /// Generates a configuration and writes its zone files.
  RandomViewConfig(long seed, Path directory) throws IOException {
    // Consecutive seeds would give Random similar first values.
    random = new Random(new SplittableRandom(seed).nextLong());
    this.directory = directory;
    var top = "s" + seed + ".test.";
    origins = List.of(top, "sub." + top, "deep.sub." + top, "s" + seed + ".example.");
    globalAcl = oneIn(5) ? allowQuery(KeyUse.ALLOW) : "";
    int count = random.nextInt(TRANSFER_KEYS.size() + 1);
    views.append(count == 0 ? zones("") : "");
    for (int i = 0; i < count; i++) {
      views.append(view(i, count));
    }
  }

  /// Returns whether any view depends on the local address.
  boolean hasDestinations() {
    return hasDestinations;
  }

  /// Returns `named.conf`.
  ///
  /// @param locals the addresses in each of the two lists that `match-destinations` uses
  String text(int port, List<List<String>> locals) {
    var keys =
        Stream.concat(KEYS.stream(), TRANSFER_KEYS.stream())
            .map(key ->
                "key %s { algorithm hmac-sha256; secret \"%s\"; };\n".formatted(key, SECRET));
    return """
    controls { };
    %sacl transfer { key %s; };
    acl local0 { %s; };
    acl local1 { %s; };
    %soptions {
      directory "%s"; pid-file none; session-keyfile none;
      port %d; listen-on { 127.0.0.1; }; listen-on-v6 { none; };
      recursion no; dnssec-validation no; notify no; max-cache-size 2m;
      minimal-responses yes; zero-no-soa-ttl no; check-integrity no;
      allow-transfer { transfer; }; %s
    };
    %s\
    """
        .formatted(
            keys.collect(Collectors.joining()),
            String.join("; key ", TRANSFER_KEYS),
            String.join("; ", locals.get(0)),
            String.join("; ", locals.get(1)),
            acls,
            directory,
            port,
            globalAcl,
            views);
  }

  private String view(int index, int count) throws IOException {
    var name = pick(List.of("view", "View.")) + index;
    var options = new StringBuilder();
    if (index < count - 1 || oneIn(3)) {
      options.append(
          "  match-clients { key %s; !transfer; %s};\n"
              .formatted(TRANSFER_KEYS.get(index), matchList(KeyUse.ALLOW_OR_DENY)));
    }
    if (oneIn(6)) {
      hasDestinations = true;
      options.append("  match-destinations { %s };\n".formatted(pick(DESTINATIONS)));
    }
    options.append(oneIn(4) ? "  " + allowQuery(KeyUse.ALLOW) + "\n" : "");
    return "view \"%s\" {\n%s%s};\n".formatted(name, options, zones(name));
  }

  private String zones(String view) throws IOException {
    var text = new StringBuilder();
    for (var origin : origins.stream().filter(_ -> !oneIn(3)).toList()) {
      var earlier = definitions.computeIfAbsent(origin, _ -> new ArrayList<>());
      if (!earlier.isEmpty() && oneIn(3)) {
        text.append("  zone %s { in-view \"%s\"; };\n".formatted(origin, pick(earlier)));
        continue;
      }
      earlier.add(view);
      // The exception for a denied key would also apply to the zones below.
      var keys = children(origin).isEmpty() ? KeyUse.ALLOW_OR_DENY : KeyUse.ALLOW;
      var acl = oneIn(3) ? allowQuery(keys) : oneIn(5) ? "allow-query { any; };" : "";
      text.append(
          "  zone %s { type primary; file \"%s\"; %s allow-update { %s }; };\n"
              .formatted(origin, zoneFile(origin), acl, pick(UPDATERS)));
    }
    return text.toString();
  }

  /// Returns the origins below a zone, as relative names.
  private List<String> children(String origin) {
    return origins.stream()
        .filter(each -> each.endsWith("." + origin))
        .map(each -> each.substring(0, each.length() - origin.length() - 1))
        .toList();
  }

  private String zoneFile(String origin) throws IOException {
    int number = ++zoneCount;
    var text =
        new StringBuilder(
            """
            $TTL %1$d
            @ SOA ns.invalid. hostmaster 1 7200 3600 1209600 %1$d
            @ NS ns.invalid.
            @ MX 10 www.%3$s
            www A 192.0.2.%2$d
            near CNAME www
            far CNAME %4$s
            """
                .formatted(
                    TTL_BASE + number,
                    number,
                    pick(origins),
                    pick(List.of("www.", "absent.")) + pick(origins)));
    text.append(oneIn(4) ? "* A 198.51.100." + number + "\n" : "");
    for (var child : children(origin)) {
      var records = childRecords(number);
      Stream.of(child)
          .flatMap(name -> Stream.of(name, name.replace("deep", "deep" + TWIN)))
          .flatMap(name -> Stream.of(name, name.replace("sub", "sub" + TWIN)))
          .distinct()
          .forEach(name -> text.append(records.replace("CHILD", name)));
    }
    return Files.writeString(directory.resolve(number + ".zone"), text).getFileName().toString();
  }

  private String childRecords(int number) {
    var delegation = "CHILD NS ns.CHILD\nns.CHILD A 203.0.113." + number + "\n";
    var ds = "CHILD DS " + number + " 13 2 " + "ab".repeat(32) + "\n";
    return pick(List.of("", "www.CHILD A 203.0.113." + number + "\n", delegation, delegation + ds));
  }

  /// The permitted uses of TSIG keys in an address match list.
  private enum KeyUse {
    NONE,
    ALLOW,
    ALLOW_OR_DENY
  }

  private String allowQuery(KeyUse keys) {
    return "allow-query { transfer; " + matchList(keys) + "};";
  }

  /// Uses each network once, because BIND's result for a repeated network is not the first match.
  private String matchList(KeyUse keys) {
    var unused = new ArrayList<>(Stream.concat(SOURCES.stream(), NETWORKS.stream()).toList());
    Collections.shuffle(unused, random);
    return elements(new ArrayDeque<>(unused), keys, 0) + (oneIn(6) ? "any; " : "");
  }

  private String elements(Deque<String> unused, KeyUse keys, int depth) {
    var text = new StringBuilder();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      boolean isNegated = oneIn(4);
      var use = isNegated && keys == KeyUse.ALLOW ? KeyUse.NONE : keys;
      text.append(isNegated ? "!" : "").append(element(unused, use, depth)).append("; ");
    }
    return text.toString();
  }

  private String element(Deque<String> unused, KeyUse keys, int depth) {
    if (keys != KeyUse.NONE && oneIn(4)) {
      return "key " + pick(KEYS);
    }
    if (depth < 2 && oneIn(5)) {
      var inner = "{ " + elements(unused, keys, depth + 1) + "}";
      if (oneIn(2)) {
        return inner;
      }
      acls.append("acl list%d %s;\n".formatted(++aclCount, inner));
      return "list" + aclCount;
    }
    return unused.isEmpty() ? "192.0.2." + ++aclCount : unused.remove();
  }

  Probe probe() {
    var key = oneIn(2) ? "" : pick(oneIn(3) ? TRANSFER_KEYS : KEYS);
    return new Probe(
        pick(OWNERS) + pick(origins), pick(TYPES), pick(SOURCES), key, random.nextInt(2));
  }

  List<String> origins() {
    return origins;
  }

  /// Returns the numbers of the zones in which BIND has stored a text through an UPDATE.
  Set<Integer> updatedZones(String text) throws IOException {
    var numbers = new TreeSet<Integer>();
    for (int number = 1; number <= zoneCount; number++) {
      var journal = directory.resolve(number + ".zone.jnl");
      if (Files.exists(journal)
          && Files.readString(journal, StandardCharsets.ISO_8859_1).contains(text)) {
        numbers.add(number);
      }
    }
    return numbers;
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }
}

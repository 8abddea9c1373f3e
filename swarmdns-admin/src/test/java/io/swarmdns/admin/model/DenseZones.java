package io.swarmdns.admin.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/// Draws records on so few names that most targets exist, and that most changes affect other
/// records.
final class DenseZones {
  static final String PARENT = "a.test.";
  static final String OVERLAY = PARENT + ".office";
  static final String CHILD = "sub." + PARENT;
  static final String PRIVATE = "lan." + PARENT;
  static final String SIGNED = "sig." + PARENT;
  static final String REMOTE = "b.test.";

  /// A base zone precedes its overlay.
  static final List<String> ALL = List.of(PARENT, OVERLAY, CHILD, PRIVATE, SIGNED, REMOTE);

  /// The hosts of the pools, by the pool's name.
  static final Map<String, String> POOLS =
      Map.of("p0", "192.0.2.1", "p1", "x." + PARENT, "p2", "y." + CHILD, "p3", "x." + REMOTE);

  private static final List<String> HOSTS = List.of("@", "x", "x", "y", "x.y", "ns", "z.y", "x.d");
  private static final List<String> OWNERS =
      List.of("@", "x", "x", "y", "x.y", "ns", "*", "*.y", "_443._tcp.x", "_443._tcp.y", "x.d");

  /// The names in the parent that a child zone can hide.
  private static final List<String> IN_CHILDREN = List.of("ns.sub", "x.sub", "x.lan", "ns.sig");

  private static final List<String> TYPES =
      List.of(
          "A", "A", "A", "A", "AAAA", "CNAME", "CNAME", "CNAME", "MX", "SRV", "NS", "NS", "DS",
          "DNAME", "TXT", "TXT", "TXT", "DMARC", "HTTPS", "HTTPS", "ALIAS", "POOL");

  private final Random random;

  /// The RRsets of each zone's last file, by owner and type.
  private final Map<String, Map<String, RRset>> files = new HashMap<>();

  /// The DS record that matches the key of the signed zone.
  String matchingDs = "";

  record RRset(String owner, String type, List<String> records) {
    /// Whether the RRset replaces the other records of its name.
    boolean isExclusive() {
      return List.of("CNAME", "POOL", "ALIAS", "NS", "DNAME").contains(type) && !owner.equals("@");
    }
  }

  DenseZones(Random random) {
    this.random = random;
  }

  <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private static String origin(String id) {
    return id.equals(OVERLAY) ? PARENT : id;
  }

  String owner(String id) {
    return pick(origin(id).equals(PARENT) && oneIn(5) ? IN_CHILDREN : OWNERS);
  }

  private String cut(String id) {
    return pick(origin(id).equals(PARENT) ? List.of("sub", "sig", "sig", "y") : List.of("y", "d"));
  }

  private String target(String id) {
    var origin = origin(oneIn(2) ? id : pick(ALL));
    var host = pick(HOSTS);
    return host.equals("@") ? origin : host + "." + origin;
  }

  RRset rrset(String id) {
    var kind = pick(TYPES);
    var owner =
        switch (kind) {
          case "NS" -> oneIn(5) ? "@" : cut(id);
          case "DS" -> cut(id);
          case "DNAME" -> "d";
          case "DMARC" -> "_dmarc";
          default -> owner(id);
        };
    // An ALIAS at a service name would hide a wildcard only after the commit, when it is resolved.
    if ((owner.equals("@") && List.of("CNAME", "POOL").contains(kind))
        || (owner.startsWith("_") && kind.equals("ALIAS"))) {
      return rrset(id);
    }
    var records = new ArrayList<>(List.of(data(id, owner, kind)));
    if (oneIn(4) && !List.of("CNAME", "DNAME", "ALIAS", "POOL").contains(kind)) {
      records.add(data(id, owner, kind));
    }
    return new RRset(
        owner, kind.equals("DMARC") ? "TXT" : kind, records.stream().distinct().toList());
  }

  private String data(String id, String owner, String kind) {
    return switch (kind) {
      case "A" -> "192.0.2." + (1 + random.nextInt(2));
      case "AAAA" -> "2001:db8::" + (1 + random.nextInt(2));
      case "CNAME", "ALIAS" -> target(id);
      case "MX" -> oneIn(8) ? "0 ." : "10 " + target(id);
      case "SRV" -> "1 1 443 " + target(id);
      case "NS" -> oneIn(2) && !owner.equals("@") ? "ns." + owner + "." + origin(id) : target(id);
      case "DS" -> oneIn(2) && !matchingDs.isEmpty() ? matchingDs : "1 13 2 " + "AB".repeat(32);
      case "DNAME" -> pick(List.of("", "y.")) + origin(pick(ALL));
      case "TXT" -> '"' + spf(id) + '"';
      case "DMARC" ->
          pick(List.of("\"v=DMARC1; p=none\"", "\"v=DMARC1; p=never\"", "\"v=DMARC1\""));
      case "HTTPS" ->
          "1 %s %s"
              .formatted(
                  oneIn(3) ? "." : target(id),
                  pick(
                      List.of("ipv4hint=192.0.2.1", "ipv4hint=192.0.2.2", "ipv6hint=2001:db8::1")));
      case "POOL" -> "p" + random.nextInt(POOLS.size());
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private String spf(String id) {
    return switch (random.nextInt(8)) {
      case 0 -> "plain";
      case 1 -> "v=spf1 -all";
      case 2 -> "v=spf1 a:" + target(id) + " -all";
      case 3 -> "v=spf1 redirect=" + target(id);
      case 4 -> "v=spf1 a a a a a a include:" + target(id) + " -all";
      default -> "v=spf1 include:" + target(id) + " -all";
    };
  }

  /// Returns a zone file that differs from the zone's last file in a few RRsets, or in all.
  String file(String id) {
    var rrsets = files.computeIfAbsent(id, _ -> new TreeMap<>());
    if (oneIn(4)) {
      rrsets.clear();
    }
    rrsets.values().removeIf(_ -> oneIn(5));
    for (int count = rrsets.isEmpty() ? 14 : 3; count > 0; count--) {
      var next = rrset(id);
      add(rrsets, next);
      if (next.type().equals("NS") && !next.owner().equals("@") && oneIn(2)) {
        add(rrsets, new RRset(next.owner(), "DS", List.of(data(id, next.owner(), "DS"))));
      }
    }
    var text =
        new StringBuilder("@ 60 SOA ns.example. hostmaster.example. 1 7200 900 1209600 60\n");
    if (!rrsets.containsKey("@ NS")) {
      text.append("@ 60 NS ns.example.\n");
    }
    for (var rrset : rrsets.values()) {
      if (isLoadable(rrsets, rrset) && !(id.equals(OVERLAY) && isOccluded(rrsets, rrset))) {
        for (var data : rrset.records()) {
          text.append("%s 60 %s %s\n".formatted(rrset.owner(), rrset.type(), data));
        }
      }
    }
    return text.toString();
  }

  private static void add(Map<String, RRset> rrsets, RRset next) {
    rrsets
        .values()
        .removeIf(old ->
            old.owner().equals(next.owner())
                && !next.type().equals("DS")
                && (old.isExclusive() || next.isExclusive()));
    rrsets.put(next.owner() + " " + next.type(), next);
  }

  /// An overlay drops an inherited delegation that would occlude its own records, so it would
  /// differ from its file.
  private static boolean isOccluded(Map<String, RRset> rrsets, RRset rrset) {
    var cut = rrset.owner().substring(rrset.owner().lastIndexOf('.') + 1);
    return !cut.equals("@")
        && rrsets.containsKey(cut + " NS")
        && !(rrset.owner().equals(cut) && List.of("NS", "DS").contains(rrset.type()));
  }

  private static boolean isLoadable(Map<String, RRset> rrsets, RRset rrset) {
    if (rrset.type().equals("DS")) {
      return rrsets.containsKey(rrset.owner() + " NS");
    }
    var cut = rrset.owner().substring(rrset.owner().lastIndexOf('.') + 1);
    if (List.of("ALIAS", "POOL").contains(rrset.type())
        && !cut.equals("@")
        && rrsets.containsKey(cut + " NS")) {
      return false;
    }
    return !rrset.owner().endsWith(".d") || !rrsets.containsKey("d DNAME");
  }
}

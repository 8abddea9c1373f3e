package io.swarmdns.bench.steer;

import io.swarmdns.testkit.geo.MmdbWriter;
import io.swarmdns.zone.name.DomainName;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The cases of [SteerBench], with the zones, the geolocation database and the queries that all
/// servers share. Every query has an EDNS Client Subnet option with a random /24 network.
enum SteerWorkload {
  STATIC("s", SteerWorkload.UNSIGNED),
  WEIGHTED("w", SteerWorkload.UNSIGNED),
  GEO("g", SteerWorkload.UNSIGNED),
  STATIC_SIGNED("s", SteerWorkload.SIGNED),
  GEO_SIGNED("g", SteerWorkload.SIGNED);

  static final String UNSIGNED = "steer.test.";
  static final String SIGNED = "signed.test.";

  /// A continent, the country that stands for it in the database, and the target for its clients.
  record Site(String continent, String country, String address) {}

  /// The last site also serves the clients of all other continents.
  static final List<Site> SITES =
      List.of(
          new Site("EU", "DE", "192.0.2.1"),
          new Site("AS", "JP", "192.0.2.2"),
          new Site("SA", "BR", "192.0.2.3"),
          new Site("NA", "US", "192.0.2.4"));

  /// The targets of the weighted names, with weights 90 and 10.
  static final String HEAVY = "198.51.100.1";

  static final String LIGHT = "198.51.100.2";
  static final String STATIC_ADDRESS = "203.0.113.1";

  /// The number of names of each kind: static, weighted and geographic.
  static final int NAMES = 100;

  /// The database has this many consecutive /20 networks, starting at 11.0.0.0.
  static final int NETWORKS = 100_000;

  private static final int FIRST_ADDRESS = 11 << 24;
  private static final int NETWORK_SHIFT = 12;
  private static final int QUERIES = 500_000;

  /// The flags of loadgen.c that require an authoritative response with an answer.
  private static final int EXPECTED_FLAGS = 1 | 4;

  private final String prefix;
  private final String origin;

  SteerWorkload(String prefix, String origin) {
    this.prefix = prefix;
    this.origin = origin;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isSigned() {
    return origin.equals(SIGNED);
  }

  /// Returns the lines that `line` makes of this case's names, which are relative to the origin.
  String forEachName(UnaryOperator<String> line) {
    return IntStream.range(0, NAMES)
        .mapToObj(i -> line.apply(prefix + i) + "\n")
        .collect(Collectors.joining());
  }

  /// Returns the zone file, given the type and data of the weighted and of the geographic names.
  static String zone(String weighted, String geo) {
    return """
    $TTL 30
    @ SOA ns hostmaster 1 3600 600 86400 30
    @ NS ns
    ns A 192.0.2.53
    """
        + STATIC.forEachName(name -> name + " A " + STATIC_ADDRESS)
        + WEIGHTED.forEachName(name -> name + " " + weighted)
        + GEO.forEachName(name -> name + " " + geo);
  }

  private static Site siteOf(int network) {
    return SITES.get(new SplittableRandom(network).nextInt(SITES.size()));
  }

  static Path writeDatabase(Path file) throws IOException {
    var writer = new MmdbWriter();
    for (int network = 0; network < NETWORKS; network++) {
      int address = FIRST_ADDRESS + (network << NETWORK_SHIFT);
      String text =
          "%d.%d.%d.0/20".formatted(address >>> 24, address >> 16 & 255, address >> 8 & 255);
      writer.add(text, siteOf(network).continent, siteOf(network).country, "");
    }
    return writer.write(file);
  }

  /// Returns the addresses of which one must be in the answer for a client in the network.
  List<String> correctAddresses(int network) {
    return switch (this) {
      case STATIC, STATIC_SIGNED -> List.of(STATIC_ADDRESS);
      case WEIGHTED -> List.of(HEAVY, LIGHT);
      case GEO, GEO_SIGNED -> List.of(siteOf(network).address);
    };
  }

  /// Returns a query for one of this case's names, from a client in the network.
  byte[] query(int name, int network) {
    byte[] wire = DomainName.parse(prefix + name + "." + origin).wire();
    int client = FIRST_ADDRESS + (network << NETWORK_SHIFT) + (name % 16 << 8);
    var query = ByteBuffer.allocate(12 + wire.length + 4 + 11 + 11);
    query.putInt(0).putInt(0x0001_0000).putInt(1).put(wire).putInt(0x0001_0001);
    query.put((byte) 0).putShort((short) 41).putShort((short) 1232);
    query.putInt(isSigned() ? 0x8000 : 0).putShort((short) 11);
    query.putInt(0x0008_0007).putInt(0x0001_1800); // ECS, IPv4, source prefix length 24
    return query.putShort((short) (client >>> 16)).put((byte) (client >>> 8)).array();
  }

  /// Writes the query file for the load generator.
  Path writeQueries(Path directory) throws IOException {
    Path file = directory.resolve("queries-" + label());
    var random = new SplittableRandom(1);
    try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      for (int i = 0; i < QUERIES; i++) {
        byte[] query = query(random.nextInt(NAMES), random.nextInt(NETWORKS));
        out.writeShort(query.length);
        out.writeByte(0); // NOERROR
        out.writeByte(EXPECTED_FLAGS);
        out.write(query);
      }
    }
    return file;
  }
}

package io.swarmdns.server.it.migration;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/// The inputs for one random access configuration. Zone and key names are unique to the scenario.
///
/// @param directory the directory for the old server's files
/// @param port the port on 127.0.0.1 on which the old server listens
/// @param node the address from which the node transfers zones
/// @param zones three absolute zone names; the third zone is a child of the first
/// @param keys two absolute TSIG key names; both keys use hmac-sha256 and [#SECRET]
public record AccessScenario(
    Random random, Path directory, int port, String node, List<String> zones, List<String> keys) {
  public static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  /// The source addresses of the test's requests.
  static final List<String> SOURCES = List.of("127.0.1.1", "127.0.1.2", "127.0.1.9", "127.0.2.1");

  /// Networks that contain some of the [#SOURCES], but neither 127.0.0.1 nor the node.
  static final List<String> NETWORKS = List.of("127.0.1.0/30", "127.0.1.0/24", "127.0.2.0/23");

  /// The owner names that the test updates, relative to each zone. The test also updates the names
  /// of the keys, which are in the first zone.
  static final List<String> OWNERS = List.of("host", "a.host", "other");

  /// The record types that the test updates.
  static final List<String> TYPES = List.of("A", "TXT");

  /// Returns a zone's file, which exists before the configuration is generated.
  Path zoneFile(String zone) {
    return directory.resolve(zone + "zone");
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// Returns true with a probability of 1 in `n`.
  boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  /// Returns one of the [#SOURCES] or [#NETWORKS].
  String addressOrNetwork() {
    return pick(random.nextBoolean() ? SOURCES : NETWORKS);
  }
}

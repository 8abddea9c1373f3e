package io.swarmdns.server.it.dnssec;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.Type;

/// A signed zone, and a chain of zones below it with managed delegations. All timers are a few
/// seconds, and each zone of the chain is in its own placement group.
///
/// @param chain starts with the child of [#ANCHOR]
record NestedZones(List<String> chain) {
  static final String ANCHOR = "anchor.test.";
  static final String POLICY = "fast";
  static final String ADDRESS = "192.0.2.3";

  private static final String TEXT =
      """
      $TTL 2
      @ SOA ns hostmaster 1 2 1 864000 2
      @ NS ns
      ns A 192.0.2.53
      *.any A %s
      """
          .formatted(ADDRESS);

  List<String> all() {
    return Stream.concat(Stream.of(ANCHOR), chain.stream()).toList();
  }

  void create(TestCluster cluster, TestNode node, int copies, Path directory) throws Exception {
    var file = Files.writeString(directory.resolve("text"), TEXT).toString();
    node.ctl("group", "spread", "" + chain.size(), "--copies", "" + copies).mustSucceed();
    cluster.awaitStable();
    node.ctl(
            "dnssec",
            "policy",
            POLICY,
            "--two-keys",
            "true",
            "--key-ttl",
            "2",
            "--propagation",
            "1")
        .mustSucceed();
    node.ctl("dnssec", "policy", "anchor", "--key-ttl", "2", "--propagation", "1").mustSucceed();
    node.ctl("zone", "create", ANCHOR, "--file", file, "--group", "0").mustSucceed();
    node.ctl("zone", "sign", ANCHOR, "--policy", "anchor").mustSucceed();
    for (var zone : chain) {
      node.ctl(
              "zone",
              "create",
              zone,
              "--file",
              file,
              "--group",
              "" + (chain.indexOf(zone) + 1),
              "--delegate")
          .mustSucceed();
    }
  }

  /// Returns the zone's only DS record, if the secondary server also has exactly one KSK and one
  /// ZSK for the zone. This is the state between rollovers.
  static Optional<DSRecord> settledDs(DistantSecondary secondary, String zone) throws IOException {
    var ds = secondary.query(zone, Type.DS);
    return ds.size() == 1 && secondary.query(zone, Type.DNSKEY).size() == 2
        ? Optional.of((DSRecord) ds.getFirst())
        : Optional.empty();
  }
}

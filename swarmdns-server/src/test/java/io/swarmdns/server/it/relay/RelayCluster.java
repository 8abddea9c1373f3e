package io.swarmdns.server.it.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonParser;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Three nodes and their zones. The *holder* leads the zones' placement group and is its only
/// voter, so it is always current. The *follower* holds the zones too. The *relay* does not hold
/// them, and prefers the follower, which is nearer.
final class RelayCluster {
  static final String PUBLIC_CLIENT = "127.1.101.1";

  /// The client in the view `office`, which may also query the private zone.
  static final String OFFICE_CLIENT = "127.1.102.1";

  static final String UNSIGNED = "unsigned.test.";
  static final String NSEC = "nsec.test.";
  static final String NSEC3 = "nsec3.test.";
  static final String PRIVATE = "private.test.";
  static final String PRIVATE_CHILD = "private." + NSEC;
  static final List<String> PROBED_ZONES = List.of(UNSIGNED, NSEC, NSEC3, PRIVATE, PRIVATE_CHILD);

  /// No probe queries this zone, so a change of it does not affect the next comparison.
  static final String UPDATED = "updated.test.";

  private static final String SEPARATE = "unsigned.test..office";
  private static final String OVERLAY = "nsec.test..office";
  private static final Duration ROUND_TRIP_TO_HOLDER = Duration.ofMillis(80);

  /// The default rate limits apply to the test's clients. The small share of a core lets a modest
  /// flood overload the holders.
  private static final String CONFIGURATION =
      """
      rate-limit: {exempt: ["::1"]}
      relay: {core-percent: 2}
      """;

  final TestNode holder;
  final TestNode follower;
  final TestNode relay;

  private final TestCluster cluster;
  private final NodeNetwork network;
  private final Operator owner;
  private int changes;

  RelayCluster(TestCluster cluster, NodeNetwork network, Path home) throws IOException {
    this.cluster = cluster;
    this.network = network;
    cluster.configure(CONFIGURATION);
    holder = cluster.add("holder");
    follower = cluster.add("follower");
    relay = cluster.add("relay");
    owner = new Operator(holder, home);
  }

  /// The order in which the nodes join determines their roles.
  void start() throws Exception {
    network.addDistant(holder, ROUND_TRIP_TO_HOLDER);
    holder.init();
    network.start(holder);
    cluster.awaitStable();
    owner.run("group spread 1 --copies 1");
    createZones();
    join(follower);
    owner.run("group spread 1 --copies 2");
    cluster.awaitStable();
    join(relay);
    checkRoles();
  }

  private void join(TestNode node) throws Exception {
    network.add(node);
    node.join(cluster.token(holder)).mustSucceed();
    network.start(node);
    cluster.awaitStable();
  }

  private void createZones() throws IOException {
    owner.run("view create office --from " + OFFICE_CLIENT);
    for (String zone : List.of(UNSIGNED, NSEC, NSEC3, UPDATED)) {
      owner.load(zone, Probe.records("192.0.2"));
    }
    owner.load(SEPARATE, Probe.records("198.51.100"));
    for (String zone : List.of(PRIVATE, PRIVATE_CHILD)) {
      owner.load(zone + " --private", Probe.records("203.0.113"));
      owner.run("grant query " + zone + " --from " + OFFICE_CLIENT);
    }
    owner.run("dnssec policy hashed --denial nsec3");
    owner.run("zone sign " + NSEC);
    owner.run("zone sign " + NSEC3 + " --policy hashed");
    owner.run("zone create " + OVERLAY + " --overlay");
    owner.run("record set " + OVERLAY + " *.wild A 198.51.100.251");
    owner.run("grant transfer --all-zones --from " + PUBLIC_CLIENT);
    owner.run("grant update " + UPDATED + " --from " + PUBLIC_CLIENT);
  }

  void checkRoles() {
    var list = JsonParser.parseString(holder.ctl("group", "list", "-o", "json").mustSucceed());
    var groups = list.getAsJsonObject().getAsJsonArray("groups");
    var group = groups.get(1).getAsJsonObject();
    assertEquals(0, groups.get(0).getAsJsonObject().get("zones").getAsInt(), list::toString);
    assertFalse(group.get("nodes").toString().contains(relay.name()), list::toString);
    assertEquals("[\"holder\"]", group.get("voters").toString(), list::toString);
  }

  int changes() {
    return changes;
  }

  /// Adds a wildcard to each zone, and changes an address. The overlay inherits both.
  void changeZones() throws IOException {
    changes++;
    String address = "10.0." + changes / 256 + "." + changes % 256;
    for (String zone : List.of(UNSIGNED, SEPARATE, NSEC, NSEC3, PRIVATE, PRIVATE_CHILD)) {
      owner.run("record set %s *.added%d A %s".formatted(zone, changes, address));
      owner.run("record set %s www A %s".formatted(zone, address));
    }
  }
}

package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Changes and queries zones while a follower applies the log late. Every node holds [#EVERYWHERE],
/// and two of the three nodes hold [#PLACED].
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by JUnit
class LaggingFollowerIT {
  private static final String EVERYWHERE = "everywhere.test.";
  private static final String PLACED = "placed.test.";

  /// The relay chooses among the holders at random, so one query could miss the lagging one.
  private static final int QUERIES = 20;

  private static final int LAG_ENTRIES = 6;

  private final AtomicInteger addresses = new AtomicInteger();
  private TestCluster cluster;
  private List<TestNode> nodes;
  private Path home;
  private ApiClient api;
  private ApiClient router;

  enum EntryPoint {
    UPDATE,
    SWARMCTL,
    POWERDNS_API,
    SWARMDNS_API,
    DYNDNS
  }

  private enum Part {
    LEADER,
    FOLLOWER,
    NO_COPY
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    home = directory;
    cluster = new TestCluster().inProcess();
    cluster.configure(ApiClient.CONFIGURATION);
    var first = cluster.found("n1");
    nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
    cluster.awaitStable();
    var owner = new Operator(first, home);
    owner.run("group spread 1 --copies 2");
    cluster.awaitStable();
    owner.load(EVERYWHERE + " --group 0", "www A 192.0.2.1\n");
    owner.load(PLACED + " --group 1", "www A 192.0.2.1\n");
    owner.run("grant update " + EVERYWHERE + " --from 127.0.0.0/8");
    owner.run("grant update " + PLACED + " --from 127.0.0.0/8");
    api = ApiClient.of(cluster, first, "editor");
    router = ApiClient.of(cluster, first, "router", "--dyndns", "www." + EVERYWHERE);
  }

  @BeforeEach
  void awaitStable() {
    cluster.awaitStable();
  }

  @AfterAll
  void stop() throws IOException {
    cluster.close();
  }

  private static Part part(TestNode node, int group) throws ReflectiveOperationException {
    return LaggingCopy.replica(node, group)
        .map(replica -> replica.status().isLeader() ? Part.LEADER : Part.FOLLOWER)
        .orElse(Part.NO_COPY);
  }

  private TestNode node(Part part, int group) throws ReflectiveOperationException {
    for (var node : nodes) {
      if (part(node, group) == part) {
        return node;
      }
    }
    throw new AssertionError("group " + group + " has no " + part);
  }

  /// Sets a new address for `www` through a node, and returns the address once it is acknowledged.
  private String change(EntryPoint entry, TestNode node, String zone) throws Exception {
    int number = addresses.incrementAndGet();
    var address = "198.18." + number / 256 % 256 + "." + number % 256;
    switch (entry) {
      case UPDATE -> {
        var update = new Update(Name.fromString(zone));
        update.replace(Name.fromString("www." + zone), Type.A, 60, address);
        var client = new SimpleResolver(node.dns());
        client.setTimeout(TestCluster.TIMEOUT);
        assertEquals(Rcode.NOERROR, client.send(update).getRcode());
      }
      case SWARMCTL -> new Operator(node, home).run("record set " + zone + " www A " + address);
      case POWERDNS_API -> api.at(node).expect(204, ApiClient.replace(zone, "www", "A", address));
      case SWARMDNS_API -> {
        var rrset = "{'owner':'www','type':'A','records':['%s']}".formatted(address);
        var edit =
            "{'origin':'%s','operations':{'operations':[{'set':%s}]}}".formatted(zone, rrset);
        api.at(node).expect(200, "POST changesets {'zones':[" + edit + "]}");
      }
      case DYNDNS -> {
        var url =
            "http://%s:8245/nic/update?myip=%s&hostname=www.%s"
                .formatted(node.address(), address, zone);
        var login = (":" + router.key()).getBytes(StandardCharsets.UTF_8);
        var request =
            HttpRequest.newBuilder(URI.create(url))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        Operator.assertHas(ApiClient.send(request).body(), "good");
      }
    }
    return address;
  }

  /// Stops a node's copy of a group until the result is closed.
  private LaggingCopy pause(TestNode node, int group) throws Exception {
    var paused = new LaggingCopy(LaggingCopy.replica(node, group).orElseThrow(), _ -> false);
    change(EntryPoint.SWARMCTL, node(Part.LEADER, group), group == 0 ? EVERYWHERE : PLACED);
    cluster.await("the copy has stopped", paused::hasBegun);
    return paused;
  }

  private static void assertServes(TestNode node, String name, String address) throws IOException {
    for (int i = 0; i < QUERIES; i++) {
      assertEquals(List.of(address), node.query(name, Type.A).orElse(List.of()));
    }
  }

  @ParameterizedTest
  @EnumSource(names = "DYNDNS", mode = EnumSource.Mode.EXCLUDE)
  void aFollowerServesTheChangeThatItHasAcknowledged(EntryPoint entry) throws Exception {
    var follower = node(Part.FOLLOWER, 0);
    try (var _ = pause(follower, 0)) {
      assertServes(follower, "www." + EVERYWHERE, change(entry, follower, EVERYWHERE));
    }
  }

  /// DynDNS refuses a request if the copy lags already, so the lock stops it at this very change.
  @Test
  void aFollowerServesTheAddressThatItHasAcknowledgedToARouter() throws Exception {
    var follower = node(Part.FOLLOWER, 0);
    synchronized (LaggingCopy.rootStore(follower)) {
      assertServes(follower, "www." + EVERYWHERE, change(EntryPoint.DYNDNS, follower, EVERYWHERE));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"UPDATE", "POWERDNS_API"})
  void aNodeWithoutACopyServesTheChangeThatItHasForwarded(EntryPoint entry) throws Exception {
    var forwarding = node(Part.NO_COPY, 1);
    var relay = LaggingCopy.relay(forwarding);
    try (var _ = pause(node(Part.FOLLOWER, 1), 1)) {
      var address = change(entry, forwarding, PLACED);
      var atLeader = LaggingCopy.replica(node(Part.LEADER, 1), 1).orElseThrow().state().position();
      assertEquals(atLeader.index(), relay.seenEdit(1), "the edit that answers must include");
      assertServes(forwarding, "www." + PLACED, address);
    }
  }

  @Test
  void aNodeWithoutACopyServesTheZoneThatItHasCreated() throws Exception {
    var forwarding = node(Part.NO_COPY, 1);
    if (part(forwarding, 0) == Part.LEADER) {
      LaggingCopy.replica(forwarding, 0).orElseThrow().transferLeadership(_ -> true);
      cluster.await("another node leads", () -> part(forwarding, 0) == Part.FOLLOWER);
      cluster.awaitStable();
    }
    try (var _ = pause(forwarding, 0)) {
      new Operator(forwarding, home).run("zone create new.test --group 1 --ns ns=192.0.2.53");
      assertServes(forwarding, "ns.new.test.", "192.0.2.53");
    }
  }

  @Test
  void aRestartedFollowerBecomesReadyUnderContinuousChangesAndQueries() throws Exception {
    var leader = node(Part.LEADER, 0);
    var follower = node(Part.FOLLOWER, 0);
    follower.stop();
    try (var clients = Executors.newVirtualThreadPerTaskExecutor();
        var timer = Executors.newSingleThreadScheduledExecutor()) {
      // No request waits for an earlier one, which may itself wait for the follower.
      Runnable send =
          () -> {
            var _ = clients.submit(() -> change(EntryPoint.UPDATE, leader, EVERYWHERE));
            var _ = clients.submit(() -> follower.rcode(EVERYWHERE));
          };
      var _ = timer.scheduleAtFixedRate(send, 0, 50, TimeUnit.MILLISECONDS);
      follower.start();
      var replica = LaggingCopy.replica(follower, 0).orElseThrow();
      var atLeader = LaggingCopy.replica(leader, 0).orElseThrow().state();
      try (var lagging =
          new LaggingCopy(replica, index -> atLeader.position().index() >= index + LAG_ENTRIES)) {
        cluster.await("the follower is ready", follower::isReady);
        assertTrue(lagging.hasBegun());
      }
    }
  }
}

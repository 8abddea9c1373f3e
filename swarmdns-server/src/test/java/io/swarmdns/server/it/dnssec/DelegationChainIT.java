package io.swarmdns.server.it.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Takes a parent, a child and a grandchild zone from unsigned through two KSK rollovers and an
/// algorithm rollover back to unsigned, while leaders are killed. Unbound validates all the time,
/// with answers from the nodes and from a secondary server that lags by more than any TTL.
@Tag("long")
@Timeout(3_600)
final class DelegationChainIT {
  private static final NestedZones ZONES =
      new NestedZones(List.of("a.anchor.test.", "b.a.anchor.test.", "c.b.a.anchor.test."));

  /// A transfer needs two round trips.
  private static final Duration LINK_DELAY = Duration.ofSeconds(2);

  private static final Duration DOWNTIME = Duration.ofSeconds(4);

  /// A rollover advances only while all nodes are up.
  private static final Duration UPTIME = Duration.ofSeconds(20);

  private static final Duration PHASE_MAX = Duration.ofMinutes(12);
  private static final Duration QUERY_INTERVAL = Duration.ofMillis(20);

  private final List<InetSocketAddress> inService = new CopyOnWriteArrayList<>();
  private final Map<String, DSRecord> lastDs = new HashMap<>();
  private final AtomicInteger answers = new AtomicInteger();
  private final AtomicInteger secureAnswers = new AtomicInteger();
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private List<TestNode> nodes = List.of();
  private int kills;

  @TempDir private Path directory;

  @Test
  void noAnswerIsBogus() throws Exception {
    Bind.PROGRAM.assumeInstalled();
    ValidatingResolver.Kind.UNBOUND.program().assumeInstalled();
    try (var cluster = new TestCluster().withFastFailover()) {
      var first = cluster.found("n1");
      nodes =
          List.of(
              first,
              cluster.join(first, "n2"),
              cluster.join(first, "n3"),
              cluster.join(first, "n4"));
      cluster.awaitStable();
      ZONES.create(cluster, first, 3, directory);
      first.ctl("grant", "transfer", NestedZones.ANCHOR, "--from", "127.0.0.0/8").mustSucceed();
      try (var secondary =
              new DistantSecondary(directory.resolve("bind"), nodes, ZONES.all(), LINK_DELAY);
          var balancer = new UdpBalancer(inService)) {
        first
            .ctl("secondary", "add", secondary.configuredAddress(), "--zone", NestedZones.ANCHOR)
            .mustSucceed();
        for (var zone : ZONES.all()) {
          cluster.await(
              "the secondary server has " + zone, () -> !secondary.query(zone, Type.SOA).isEmpty());
        }
        cluster.await(
            "the anchor is signed",
            () -> !secondary.query(NestedZones.ANCHOR, Type.DNSKEY).isEmpty());
        for (var node : nodes) {
          inService.addAll(List.of(node.dns(), secondary.address())); // It gets every second query.
        }
        var anchor = (DNSKEYRecord) secondary.query(NestedZones.ANCHOR, Type.DNSKEY).getFirst();
        var kind =
            new ValidatingResolver(
                ValidatingResolver.Kind.UNBOUND, balancer.address(), List.of(anchor));
        var zone = new TestZoneFile(NestedZones.ANCHOR, directory);
        try (var unbound =
            RunningServer.start(
                kind, directory.resolve("unbound"), FreePort.choose(), List.of(zone))) {
          new Phases(cluster, secondary, unbound).run();
        }
      }
    } finally {
      thread.shutdownNow();
    }
  }

  /// Returns whether the answer for a new name in the zone is secure. Fails for a wrong answer.
  private boolean resolve(RunningServer unbound, String zone) throws IOException {
    var resolver = new SimpleResolver(unbound.address());
    resolver.setEDNS(0, 4096, ExtendedFlags.DO, List.of());
    resolver.setTimeout(Poll.TIMEOUT);
    var name = Name.fromString("n" + answers.incrementAndGet() + ".any." + zone);
    var response = resolver.send(Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)));
    assertEquals(Rcode.NOERROR, response.getRcode(), () -> response + unbound.logTail());
    assertEquals(
        NestedZones.ADDRESS, response.getSection(Section.ANSWER).getFirst().rdataToString());
    boolean isSecure = response.getHeader().getFlag(Flags.AD);
    secureAnswers.addAndGet(isSecure ? 1 : 0);
    return isSecure;
  }

  private final class Phases {
    private final TestCluster cluster;
    private final DistantSecondary secondary;
    private final RunningServer unbound;
    private final Future<?> queries;

    /// Whether all zones must be secure, and not only valid.
    private volatile boolean requiresSecure;

    Phases(TestCluster cluster, DistantSecondary secondary, RunningServer unbound) {
      this.cluster = cluster;
      this.secondary = secondary;
      this.unbound = unbound;
      queries = thread.submit(this::queryUntilInterrupted);
    }

    private Void queryUntilInterrupted() throws IOException, InterruptedException {
      while (true) {
        for (var zone : ZONES.chain()) {
          boolean isRequired = requiresSecure;
          assertTrue(
              resolve(unbound, zone) || !(isRequired && requiresSecure), zone + " is insecure");
          Thread.sleep(QUERY_INTERVAL);
        }
      }
    }

    void run() throws Exception {
      forEachZone("zone sign %s --policy " + NestedZones.POLICY);
      await("signing", this::haveNewKeys);
      cluster.await("the chain is secure", () -> resolve(unbound, ZONES.chain().getLast()));
      requiresSecure = true;
      for (int rollover = 1; rollover <= 2; rollover++) {
        forEachZone("dnssec roll %s --ksk");
        await("KSK rollover " + rollover, this::haveNewKeys);
      }
      nodes
          .getFirst()
          .ctl("dnssec", "policy", NestedZones.POLICY, "--algorithm", "ed25519")
          .mustSucceed();
      await("algorithm rollover", this::haveNewKeys);
      lastDs.values().forEach(ds -> assertEquals(DNSSEC.Algorithm.ED25519, ds.getAlgorithm()));
      requiresSecure = false;
      forEachZone("zone unsign %s");
      await("unsigning", this::areUnsigned);
      assertFalse(resolve(unbound, ZONES.chain().getFirst()));
      assertTrue(resolve(unbound, NestedZones.ANCHOR));
    }

    private void forEachZone(String command) {
      for (var zone : ZONES.chain()) {
        nodes.getFirst().ctl(command.formatted(zone).split(" ")).mustSucceed();
      }
    }

    /// Whether each zone has finished a step that ends with another DS record.
    private boolean haveNewKeys() throws IOException {
      var found = new HashMap<String, DSRecord>();
      for (var zone : ZONES.chain()) {
        NestedZones.settledDs(secondary, zone)
            .filter(ds -> !ds.equals(lastDs.get(zone)))
            .filter(_ ->
                !nodes.getFirst().ctl("dnssec", "status", zone).mustSucceed().contains("NEXT STEP"))
            .ifPresent(ds -> found.put(zone, ds));
      }
      boolean isComplete = found.size() == ZONES.chain().size();
      if (isComplete) {
        lastDs.putAll(found);
      }
      return isComplete;
    }

    private boolean areUnsigned() throws IOException {
      for (var zone : ZONES.chain()) {
        if (!secondary.query(zone, Type.DNSKEY).isEmpty()
            || !secondary.query(zone, Type.DS).isEmpty()) {
          return false;
        }
      }
      return true;
    }

    /// Kills one leader after another until the phase is complete.
    private void await(String phase, Callable<Boolean> isComplete) throws Exception {
      var start = Instant.now();
      do {
        assertTrue(
            Instant.now().isBefore(start.plus(PHASE_MAX)),
            () -> phase + " is incomplete\n" + cluster.logs());
        killLeader(kills++ % (ZONES.chain().size() + 1));
        Thread.sleep(UPTIME);
        if (queries.isDone()) {
          var _ = queries.get();
        }
      } while (!isComplete.call());
      System.out.printf(
          "%s took %d s; so far %d leaders were killed, and %d of %d answers were secure%n",
          phase,
          Duration.between(start, Instant.now()).toSeconds(),
          kills,
          secureAnswers.get(),
          answers.get());
    }

    private void killLeader(int group) throws Exception {
      var leader = leader(group);
      inService.remove(leader.dns());
      leader.kill();
      Thread.sleep(DOWNTIME);
      leader.start();
      cluster.await(leader.name() + " is ready", leader::isReady);
      inService.add(leader.dns());
    }
  }

  /// Returns the node whose log last named the node itself as the group's leader.
  private TestNode leader(int group) throws IOException {
    var label = group == 0 ? "the cluster" : "placement group " + group;
    var announcement = Pattern.compile("(\\S+) leads " + label + "\\b");
    for (var node : nodes) {
      var names =
          announcement
              .matcher(Files.readString(node.log()))
              .results()
              .map(match -> match.group(1))
              .toList();
      if (!names.isEmpty() && names.getLast().equals(node.name())) {
        return node;
      }
    }
    throw new AssertionError("no node leads " + label);
  }
}

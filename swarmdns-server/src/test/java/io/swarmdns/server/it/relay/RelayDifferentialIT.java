package io.swarmdns.server.it.relay;

import static io.swarmdns.server.it.relay.RelayCluster.NSEC;
import static io.swarmdns.server.it.relay.RelayCluster.NSEC3;
import static io.swarmdns.server.it.relay.RelayCluster.OFFICE_CLIENT;
import static io.swarmdns.server.it.relay.RelayCluster.PRIVATE;
import static io.swarmdns.server.it.relay.RelayCluster.PRIVATE_CHILD;
import static io.swarmdns.server.it.relay.RelayCluster.PROBED_ZONES;
import static io.swarmdns.server.it.relay.RelayCluster.PUBLIC_CLIENT;
import static io.swarmdns.server.it.relay.RelayCluster.UNSIGNED;
import static io.swarmdns.server.it.relay.RelayCluster.UPDATED;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.TsigRequester;
import io.swarmdns.server.it.relay.Comparison.Sample;
import io.swarmdns.server.it.relay.Comparison.Series;
import io.swarmdns.server.it.relay.Probe.Kind;
import io.swarmdns.server.it.relay.Probe.Target;
import io.swarmdns.server.it.relay.Probe.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// Sends the same queries to a relaying node and to a holder, during floods and after changes and
/// cut links. The answers must be equal, and be served about equally often.
///
/// Each run begins with [#FIRST_STEPS]. The properties `relay.random-steps` and `relay.seeds` add
/// more; see `scripts/soak relaying`.
class RelayDifferentialIT {
  /// The time that the cluster has to adapt to a change or a cut.
  private static final Duration ADAPTATION = Duration.ofSeconds(15);

  /// A follower without a leader withdraws for a while, and offers its outdated copy again about 15
  /// seconds after the cut. The comparison after a change must come later than that.
  private static final Duration CUT_BEFORE_CHANGE = Duration.ofSeconds(5);

  /// The time that the relaying node has to adapt to a flood.
  private static final Duration FLOOD_ADAPTATION = Duration.ofSeconds(2);

  /// A busy machine loses queries for a moment, whereas a defect loses them in every attempt.
  private static final int ATTEMPTS = 3;

  /// If the holder is silent for this long, the relaying node accepts the answer of a lagging
  /// follower (docs/routing.md, "Choosing a peer").
  private static final Duration HOLDER_AWAITED = Duration.ofMillis(1_500);

  private static final int PROBES_PER_KIND = 30;
  private static final int PROBES_PER_TRANSPORT = 100;

  private static final int TOLERANCE_PERCENT = 10;

  /// Each node serves a random half of the probes that share the limit of a flood. This tolerance
  /// is four standard deviations of the difference.
  private static final int LIMITED_TOLERANCE_PERCENT = 50;

  /// Enough networks for each to stay below the rate limits.
  private static final List<String> MANY_NETWORKS =
      IntStream.range(0, 32).mapToObj(i -> "127.2." + (100 + i) + ".1").toList();

  private static final List<String> CLIENTS = List.of(PUBLIC_CLIENT, OFFICE_CLIENT);

  private static final List<Step> FIRST_STEPS =
      List.of(
          new Step(Flood.NONE, Change.NONE, Cut.NONE),
          new Step(Flood.FROM_MANY_NETWORKS, Change.NONE, Cut.NONE),
          new Step(Flood.FROM_CLIENT_NETWORK, Change.ALL_ZONES, Cut.NONE),
          new Step(Flood.NONE, Change.ALL_ZONES, Cut.FOLLOWER_FROM_HOLDER));

  private enum Flood {
    NONE,
    /// Exceeds the rate limits of a legitimate client's network.
    FROM_CLIENT_NETWORK,
    /// Exceeds no rate limit, but the CPU time that the holders allow for relayed queries.
    FROM_MANY_NETWORKS
  }

  private enum Change {
    NONE,
    ALL_ZONES
  }

  /// After each cut, the relaying node still reaches a current copy.
  private enum Cut {
    NONE,
    FOLLOWER_FROM_HOLDER,
    RELAY_FROM_HOLDER,
    RELAY_FROM_FOLLOWER
  }

  private record Step(Flood flood, Change change, Cut cut) {}

  static LongStream seeds() {
    long first = Long.getLong("tests.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("relay.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aClientCannotTellARelayingNodeFromAHolder(long seed, @TempDir Path home) throws Exception {
    try (var network = new NodeNetwork();
        var cluster = new TestCluster()) {
      var nodes = new RelayCluster(cluster, network, home);
      nodes.start();
      var run = new Run(seed, cluster, network, nodes);
      run.checkZones();
      for (var step : FIRST_STEPS) {
        run.perform(step);
      }
      for (int i = 0; i < Integer.getInteger("relay.random-steps", 0); i++) {
        run.perform(run.drawStep());
      }
      assertTrue(
          run.failures.isEmpty(), () -> String.join("\n", run.failures) + "\n" + cluster.logs());
      nodes.checkRoles();
    }
  }

  private static final class Run {
    final List<String> failures = new ArrayList<>();

    private final long seed;
    private final Random random;
    private final TestCluster cluster;
    private final NodeNetwork network;
    private final RelayCluster nodes;
    private final ProbeClient holder;
    private final ProbeClient relay;
    private List<TestNode> cutNodes = List.of();
    private int steps;
    private String stepName = "";

    Run(long seed, TestCluster cluster, NodeNetwork network, RelayCluster nodes) {
      this.seed = seed;
      this.cluster = cluster;
      this.network = network;
      this.nodes = nodes;
      random = new Random(seed);
      holder = new ProbeClient(nodes.holder);
      relay = new ProbeClient(nodes.relay);
    }

    /// Equal answers would prove little if the zones lacked their signatures, views or privacy.
    void checkZones() throws Exception {
      awaitAnswer(PUBLIC_CLIENT, "missing." + NSEC, "\tNSEC\t");
      awaitAnswer(PUBLIC_CLIENT, "missing." + NSEC3, "\tNSEC3\t");
      awaitAnswer(OFFICE_CLIENT, "any.wild." + NSEC, "198.51.100.251");
      awaitAnswer(OFFICE_CLIENT, "www." + UNSIGNED, "198.51.100.253");
      awaitAnswer(OFFICE_CLIENT, "www." + PRIVATE, "203.0.113.253");
      awaitAnswer(PUBLIC_CLIENT, "www." + PRIVATE, "REFUSED");
      awaitAnswer(OFFICE_CLIENT, "www." + PRIVATE_CHILD, "203.0.113.253");
      awaitAnswer(PUBLIC_CLIENT, "www." + PRIVATE_CHILD, "NXDOMAIN");
    }

    private void awaitAnswer(String source, String name, String part) throws Exception {
      var probe = new Probe(source, Transport.TCP, name, Type.A, true);
      cluster.await(
          "the relayed response to " + probe + " contains " + part,
          () -> relay.send(probe).join().orElse("").contains(part));
    }

    Step drawStep() {
      return new Step(pick(Flood.values()), pick(Change.values()), pick(Cut.values()));
    }

    private <T> T pick(T[] values) {
      return pick(List.of(values));
    }

    private <T> T pick(List<T> values) {
      return values.get(random.nextInt(values.size()));
    }

    private Target drawTarget() {
      return new Target(pick(CLIENTS), pick(PROBED_ZONES));
    }

    /// The probes of a zone that is hidden from the client would not differ from the flood.
    private Target drawVisibleTarget() {
      var target = drawTarget();
      boolean isPrivate = List.of(PRIVATE, PRIVATE_CHILD).contains(target.zone());
      return isPrivate ? new Target(OFFICE_CLIENT, target.zone()) : target;
    }

    void perform(Step step) throws Exception {
      var target = drawVisibleTarget();
      stepName = "seed %d, step %d, %s, %s".formatted(seed, ++steps, step, target);
      long stepSeed = random.nextLong();
      repairLink();
      cutLink(step.cut());
      try (var _ = startFlood(step.flood(), target, stepSeed)) {
        if (step.change() == Change.ALL_ZONES) {
          if (step.cut() != Cut.NONE) {
            Thread.sleep(CUT_BEFORE_CHANGE);
          }
          nodes.changeZones();
        }
        if (step.change() != Change.NONE || step.cut() != Cut.NONE) {
          Thread.sleep(ADAPTATION);
        } else if (step.flood() != Flood.NONE) {
          Thread.sleep(FLOOD_ADAPTATION);
        }
        compareQueries(drawSamples(target, step.flood()));
        compareRequests();
      }
    }

    private void cutLink(Cut cut) throws Exception {
      cutNodes =
          switch (cut) {
            case NONE -> List.of();
            case FOLLOWER_FROM_HOLDER -> List.of(nodes.follower, nodes.holder);
            case RELAY_FROM_HOLDER -> List.of(nodes.relay, nodes.holder);
            case RELAY_FROM_FOLLOWER -> List.of(nodes.relay, nodes.follower);
          };
      if (!cutNodes.isEmpty()) {
        network.cut(cutNodes.getFirst(), cutNodes.getLast());
      }
    }

    /// Waits for the recovery, because the next cut could otherwise leave no current holder.
    private void repairLink() throws Exception {
      if (cutNodes.isEmpty()) {
        return;
      }
      network.repair(cutNodes.getFirst(), cutNodes.getLast());
      cluster.awaitStable();
      cluster.await(
          "the follower is current",
          () -> export(nodes.follower, UPDATED).equals(export(nodes.holder, UPDATED)));
      awaitLinkTo(nodes.holder);
      awaitLinkTo(nodes.follower);
    }

    private void awaitLinkTo(TestNode peer) throws Exception {
      String metric = "swarmdns_trail_open{node=\"" + peer.name() + "\"}";
      cluster.await("the relay reaches " + peer.name(), () -> nodes.relay.metric(metric) == 1);
    }

    private boolean isFollowerLagging() {
      return cutNodes.containsAll(List.of(nodes.follower, nodes.holder));
    }

    private AutoCloseable startFlood(Flood flood, Target target, long floodSeed)
        throws IOException {
      var both = List.of(nodes.holder.dns(), nodes.relay.dns());
      return switch (flood) {
        case NONE -> () -> {};
        case FROM_CLIENT_NETWORK ->
            new RandomNameFlood(target.zone(), List.of(target.source()), both, floodSeed);
        case FROM_MANY_NETWORKS ->
            new RandomNameFlood(
                pick(List.of(UNSIGNED, NSEC, NSEC3)), MANY_NETWORKS, both, floodSeed);
      };
    }

    private void compareQueries(List<Sample> samples) throws Exception {
      for (String source : CLIENTS) {
        holder.fetchCookie(source);
        relay.fetchCookie(source);
      }
      check(() -> {
        var comparison = Comparison.of(samples, holder, relay);
        System.out.println(stepName + ": " + comparison);
        var unserved = new ArrayList<>(comparison.differentRates());
        comparison.differentAnswers().stream()
            .findFirst()
            .ifPresent(it -> unserved.addAll(judge(it, comparison.longestRelayTime())));
        return unserved;
      });
    }

    /// Fails the run, unless a stall of the holder explains a different answer. In that case, it
    /// returns the difference as a reason for another attempt.
    private List<String> judge(String difference, Duration relayTime) {
      var description = difference + "\nthe relay needed up to " + relayTime.toMillis() + " ms";
      if (isFollowerLagging() && relayTime.compareTo(HOLDER_AWAITED) >= 0) {
        return List.of(description);
      }
      fail(description);
      return List.of();
    }

    /// Each kind of query is counted separately for the target, which a flood affects most.
    private List<Sample> drawSamples(Target target, Flood flood) {
      var samples = new ArrayList<Sample>();
      for (var kind : Kind.values()) {
        boolean isLimited = flood == Flood.FROM_CLIENT_NETWORK && kind == Kind.MISSING_NAME;
        int tolerance = isLimited ? LIMITED_TOLERANCE_PERCENT : TOLERANCE_PERCENT;
        var series = new Series(kind + " in the target zone", tolerance);
        for (int i = 0; i < PROBES_PER_KIND; i++) {
          var probe = Probe.draw(random, target, Transport.UDP, kind, nodes.changes());
          samples.add(new Sample(series, probe));
        }
      }
      for (var transport : Transport.values()) {
        var series = new Series(transport + " in all zones", TOLERANCE_PERCENT);
        for (int i = 0; i < PROBES_PER_TRANSPORT; i++) {
          var probe =
              Probe.draw(random, drawTarget(), transport, pick(Kind.values()), nodes.changes());
          samples.add(new Sample(series, probe));
        }
      }
      Collections.shuffle(samples, random);
      return samples;
    }

    /// Checks the requests that the relaying node forwards by other means than queries.
    private void compareRequests() throws Exception {
      String zone = pick(List.of(UNSIGNED, NSEC, NSEC3));
      compare("AXFR of " + zone, node -> transfer(node, zone));
      compare("zone export of " + zone, node -> export(node, zone));

      String address = "10.1." + steps / 256 + "." + steps % 256;
      var requester = new TsigRequester(nodes.relay.dns(), PUBLIC_CLIENT, "");
      checkChange(
          "UPDATE", "www", address, () -> requester.update(UPDATED, address).equals("NOERROR"));
      checkChange(
          "record set",
          "host0",
          address,
          () ->
              nodes
                      .relay
                      .ctl("record", "set", UPDATED, "host0", "A", address, "--timeout", "10s")
                      .code()
                  == 0);
    }

    private interface Request {
      /// Returns empty if the node does not serve the request.
      Optional<String> sendTo(TestNode node) throws IOException;
    }

    private void compare(String subject, Request request) throws Exception {
      check(() -> {
        var atHolder = request.sendTo(nodes.holder);
        long start = System.nanoTime();
        var atRelay = request.sendTo(nodes.relay);
        var relayTime = Duration.ofNanos(System.nanoTime() - start);
        if (atHolder.isEmpty() || atRelay.isEmpty()) {
          return List.of(subject + " fails at the " + (atHolder.isEmpty() ? "holder" : "relay"));
        }
        return atHolder.equals(atRelay) ? List.of() : judge(subject + " differs", relayTime);
      });
    }

    private void checkChange(String subject, String owner, String address, Callable<Boolean> change)
        throws Exception {
      check(() -> {
        if (!change.call()) {
          return List.of(subject + " fails at the relay");
        }
        cluster.await(
            "the holder serves the " + subject,
            () -> nodes.holder.answers(owner + "." + UPDATED, address));
        return List.of();
      });
    }

    /// Repeats an attempt that returns descriptions of unserved requests, up to [#ATTEMPTS] times.
    private void check(Callable<List<String>> attempt) throws Exception {
      var unserved = whileLinked(attempt);
      for (int i = 1; i < ATTEMPTS && !unserved.isEmpty(); i++) {
        System.out.println(stepName + ": retrying after " + unserved);
        unserved = whileLinked(attempt);
      }
      unserved.forEach(this::fail);
    }

    /// After a stall, the relaying node uses the lagging follower until it has a new link.
    private List<String> whileLinked(Callable<List<String>> attempt) throws Exception {
      if (isFollowerLagging()) {
        awaitLinkTo(nodes.holder);
      }
      return attempt.call();
    }

    private void fail(String difference) {
      failures.add(stepName + ": " + difference);
    }
  }

  private static Optional<String> export(TestNode node, String zone) {
    var result = node.ctl("zone", "export", zone, "--timeout", "10s");
    return result.code() == 0 ? Optional.of(result.text()) : Optional.empty();
  }

  private static Optional<String> transfer(TestNode node, String zone) throws IOException {
    var transfer = ZoneTransferIn.newAXFR(Name.fromString(zone), node.dns(), null);
    transfer.setLocalAddress(new InetSocketAddress(PUBLIC_CLIENT, 0));
    transfer.setTimeout(TestCluster.TIMEOUT);
    try {
      transfer.run();
    } catch (ZoneTransferException _) {
      return Optional.empty();
    }
    return Optional.of(
        transfer.getAXFR().stream().map(Record::toString).sorted().toList().toString());
  }
}

package io.swarmdns.bench.availability;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.DelayLine;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.proto.GroupNode;
import io.swarmdns.proto.SetVotersRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Checks that packet loss, latency and a busy machine cause no election while all nodes run.
@Command(
    name = "elections",
    hidden = true,
    description = "Checks that packet loss, latency and a busy machine cause no election.")
public final class ElectionsSoak extends ClusterBenchCommand {
  private static final int WAN_ROUND_TRIP_MILLIS = 300;

  /// The round trip cycles through one third, two thirds and all of its maximum.
  private static final int ROUND_TRIP_STEPS = 3;

  private static final int STEP_SECONDS = 20;

  /// Of the groups that a node leads, one in this many receives changes.
  private static final int GROUPS_PER_ACTIVE_GROUP = 4;

  private static final int EDITS_PER_SECOND = 2;
  private static final Duration SETTLED_AFTER = Duration.ofSeconds(10);
  private static final String RELEASED_NODE = "n1";

  @Option(names = "--profile", description = "lan or wan; default: ${DEFAULT-VALUE}")
  Profile profile = Profile.LAN;

  @Option(names = "--minutes", description = "duration; default: ${DEFAULT-VALUE}")
  int minutes = 30;

  @Option(names = "--groups", description = "number of placement groups; default: ${DEFAULT-VALUE}")
  int groups = 16;

  @Option(
      names = "--voters",
      description = "number of nodes, which all vote in every group: 3 or 5; default: 3")
  int voters = 3;

  @Option(
      names = "--round-trip",
      paramLabel = "MS",
      description = "longest round trip between the nodes; default: 0 for lan, and 300 for wan")
  @Nullable Integer roundTripMillis;

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      description = "packet loss in each direction; default: ${DEFAULT-VALUE}")
  int lossPercent = 2;

  @Option(
      names = "--released-leader",
      paramLabel = "ARCHIVE",
      description = "run the first node, which must lead groups, from this archive or directory")
  @Nullable Path release;

  @Override
  public Integer call() throws Exception {
    if (isSkipped(NetworkNamespaces.missingPrerequisite())) {
      return NOT_RUN;
    }
    // Each run has its own directory, so that the next run does not delete the logs.
    Path directory = bench.freshDirectory("elections-" + ProcessHandle.current().pid());
    System.out.println("starting " + voters + " nodes; their logs are in " + directory);
    try (var _ = GracefulShutdown.install();
        var network = NetworkNamespaces.create(voters);
        var line = DelayLine.start(bench.home().delayLine(), network);
        var cluster = startCluster(network, directory)) {
      var zones = createGroups(cluster);
      var terms = awaitSettled(cluster);
      var active = activeZones(zones, terms);
      for (int node = 1; node <= voters && lossPercent > 0; node++) {
        network.dropPackets(node, lossPercent);
      }
      return measure(cluster, line, active, new ElectionMonitor(cluster, terms)) ? 0 : 1;
    }
  }

  private BenchCluster startCluster(NetworkNamespaces network, Path directory)
      throws IOException, InterruptedException {
    var first = firstLauncher(directory);
    var homes = profile.homes(network, ports(), directory);
    return BenchCluster.create(
        homes,
        home -> {
          var launcher = home.name().equals(RELEASED_NODE) ? first : program();
          return launcher.wrappedIn(network.execPrefix(homes.indexOf(home) + 1));
        });
  }

  private NodeLauncher firstLauncher(Path directory) throws IOException, InterruptedException {
    if (release == null) {
      return program();
    }
    if (Files.isDirectory(release)) {
      return NodeLauncher.installed(release.toAbsolutePath());
    }
    System.out.println("unpacking " + release + ", and creating its AOT cache");
    return NodeLauncher.installed(bench.unpack(release, directory.getFileName() + "/release"));
  }

  private PlacedZones createGroups(BenchCluster cluster)
      throws IOException, StatusException, InterruptedException {
    System.out.println("creating " + groups + " placement groups");
    var admin = cluster.node(0).admin();
    admin.callWhenSupported(
        stub -> stub.setVoters(SetVotersRequest.newBuilder().setVoters(voters).build()));
    var zones = PlacedZones.createOnePerGroup(cluster, groups, voters);
    Await.until(
        "every group has " + voters + " voters", BenchCluster.TIMEOUT, () -> allVote(cluster));
    cluster.awaitHealthy();
    return zones;
  }

  private boolean allVote(BenchCluster cluster) throws IOException {
    try {
      return cluster.node(0).admin().groups().stream()
          .allMatch(
              group -> group.getNodesList().stream().filter(GroupNode::getVotes).count() == voters);
    } catch (StatusException e) {
      throw new IOException("cannot list the placement groups", e);
    }
  }

  /// Waits until the elections of the cluster's creation have ended, and returns the terms. After
  /// that, a healthy cluster has no reason to transfer a leadership.
  private Map<Integer, GroupTerm> awaitSettled(BenchCluster cluster)
      throws IOException, InterruptedException {
    System.out.println("waiting until the terms have settled");
    Await.until(
        "no term changes for " + SETTLED_AFTER.toSeconds() + " s",
        BenchCluster.TIMEOUT,
        () -> {
          var before = GroupTerm.read(cluster);
          Thread.sleep(SETTLED_AFTER);
          return before.equals(GroupTerm.read(cluster));
        });
    var terms = GroupTerm.read(cluster);
    if (terms.size() != groups + 1) {
      throw new IOException("the data directories contain only the groups " + terms.keySet());
    }
    return terms;
  }

  /// Selects the zones that receive changes, so that each leader has both active and idle groups.
  /// Idle groups share their heartbeats, whereas active groups send their own.
  private List<String> activeZones(PlacedZones zones, Map<Integer, GroupTerm> terms)
      throws IOException {
    var ledGroups = new TreeMap<String, List<Integer>>();
    var active = new HashMap<Integer, String>();
    for (String origin : zones.origins()) {
      int group = Objects.requireNonNull(zones.groupOf().get(origin));
      String leader = Objects.requireNonNull(terms.get(group)).leader().orElse("unknown");
      var led = ledGroups.computeIfAbsent(leader, _ -> new ArrayList<>());
      if (led.size() % GROUPS_PER_ACTIVE_GROUP == 0) {
        active.put(group, origin);
      }
      led.add(group);
    }
    System.out.println("leaders: " + ledGroups + "; groups with changes: " + active.keySet());
    if (release != null && !ledGroups.containsKey(RELEASED_NODE)) {
      throw new IOException("the released node " + RELEASED_NODE + " leads no placement group");
    }
    return List.copyOf(active.values());
  }

  private boolean measure(
      BenchCluster cluster, DelayLine line, List<String> active, ElectionMonitor monitor)
      throws IOException, InterruptedException {
    long releasedLeads = release == null ? 0 : monitor.groupsLedBy(RELEASED_NODE);
    long retransmittedBefore = retransmittedSegments(cluster);
    var streams = new ArrayList<SteadyEdits>();
    for (String origin : active) {
      var entry = cluster.node(streams.size() % voters);
      streams.add(SteadyEdits.start(entry, origin, EDITS_PER_SECOND));
    }
    var busyLoop = Thread.ofPlatform().daemon().start(ElectionsSoak::spin);
    long edits = 0;
    long failedEdits = 0;
    try {
      observe(line, monitor);
      for (SteadyEdits stream : streams) {
        var result = stream.end();
        edits += result.edits();
        failedEdits += result.failed();
      }
    } finally {
      busyLoop.interrupt();
      streams.forEach(SteadyEdits::close);
    }
    System.out.printf(
        "RESULT elections case=%s minutes=%d groups=%d voters=%d round_trip_ms=%d loss_percent=%d"
            + " released_leads=%d retransmitted_segments=%d edits=%d failed_edits=%d"
            + " false_elections=%d%n",
        profile,
        minutes,
        groups,
        voters,
        longestRoundTrip().toMillis(),
        lossPercent,
        releasedLeads,
        retransmittedSegments(cluster) - retransmittedBefore,
        edits,
        failedEdits,
        monitor.elections());
    return monitor.elections() == 0 && edits > 0;
  }

  private void observe(DelayLine line, ElectionMonitor monitor)
      throws IOException, InterruptedException {
    int steps = minutes * 60 / STEP_SECONDS;
    for (int step = 0; step < steps; step++) {
      var roundTrip =
          longestRoundTrip().multipliedBy(step % ROUND_TRIP_STEPS + 1).dividedBy(ROUND_TRIP_STEPS);
      line.setRoundTrip(roundTrip);
      monitor.observe(Duration.ofSeconds(STEP_SECONDS));
      System.out.printf(
          "%d of %d s: round trip %d ms, %d false elections so far%n",
          (step + 1) * STEP_SECONDS, minutes * 60, roundTrip.toMillis(), monitor.elections());
    }
  }

  private Duration longestRoundTrip() {
    int byDefault = profile == Profile.WAN ? WAN_ROUND_TRIP_MILLIS : 0;
    return Duration.ofMillis(Objects.requireNonNullElse(roundTripMillis, byDefault));
  }

  private static void spin() {
    while (!Thread.currentThread().isInterrupted()) {
      // Keeps one core busy.
    }
  }

  /// Returns the number of TCP retransmissions of all nodes, as evidence of the packet loss.
  private static long retransmittedSegments(BenchCluster cluster) throws IOException {
    long total = 0;
    for (BenchNode node : cluster.nodes()) {
      // The first of the two rows has the names of the counters, and the second has their values.
      List<List<String>> rows =
          Files.readAllLines(Path.of("/proc/" + node.pid() + "/net/snmp")).stream()
              .filter(row -> row.startsWith("Tcp:"))
              .map(row -> List.of(row.split(" ")))
              .toList();
      total += Long.parseLong(rows.getLast().get(rows.getFirst().indexOf("RetransSegs")));
    }
    return total;
  }
}

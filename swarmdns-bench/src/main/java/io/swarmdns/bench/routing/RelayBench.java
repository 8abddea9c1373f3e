package io.swarmdns.bench.routing;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.RelayPeerFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures query relaying: each node holds only some of the zones, but receives queries for all of
/// them.
@Command(
    name = "relay",
    description =
        "Measures relayed queries: their cost, and the effect"
            + " of node faults, floods and rebalancing.",
    footer = {
      "%nThe parts many-zones and large-zone flood a relaying node with random names, in",
      "10,000 zones or in one zone of two million names. They fail if that node's live",
      "heap grows by more than "
          + RelayBounds.HEAP_GROWTH_MAX_MIB
          + " MiB or its resident memory by more than "
          + RelayBounds.RESIDENT_GROWTH_MAX_MIB
          + " MiB,",
      "or if the holder uses more than " + RelayBounds.HOLDER_CORE_MAX_PERCENT + " %% of a core.",
      "A run also fails if the flood is too slow or makes the node fetch no names.",
      "%nExample:%n  scripts/bench relay --quick --only cost,trouble"
    })
public final class RelayBench extends ClusterBenchCommand {
  private static final int NODES = 6;
  private static final int GROUPS = 8;
  private static final int COPIES = 3;
  private static final int ZONES = 64;
  private static final List<RelayPeerFault> FAULTS = List.of(RelayPeerFault.values());
  private static final String RANDOM_ROUTING = "relay:\n  compared-peers: 1\n";

  /// The parts of the benchmark, as selected by `--only`.
  public enum Part {
    /// The cost of a relayed query compared with a local one, on two nodes with one core each.
    COST,
    /// A node that holds some of the zones is killed, suspended or slowed down. For comparison, the
    /// test is repeated with nodes that relay each query to a randomly chosen peer.
    PEER_FAULTS,
    /// One node is flooded with queries for zones that it does not hold.
    FLOOD,
    /// See [RelayReflection].
    REFLECTION,
    /// See [RelayBounds#floodManyZones].
    MANY_ZONES,
    /// See [RelayBounds#floodLargeZone].
    LARGE_ZONE,
    /// See [DnsdistComparison].
    DNSDIST,
    /// One node is added and another is removed, so that placement groups move.
    MOVES;

    /// Returns the value that `--only` accepts. The value must stay the same when an enum constant
    /// is renamed.
    @Override
    public String toString() {
      return this == PEER_FAULTS ? "TROUBLE" : name().replace('_', '-');
    }
  }

  @Option(
      names = "--quick",
      description = "run phases of 3 seconds instead of 10, and a quarter of the long floods")
  boolean quick;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "PART",
      description = "parts to run, from ${COMPLETION-CANDIDATES}; default: all")
  Set<Part> parts = EnumSet.allOf(Part.class);

  @Option(
      names = "--rate",
      description = "queries per second sent to each node; default: ${DEFAULT-VALUE}")
  int perSecond = 400;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    double seconds = quick ? 3 : 10;
    boolean withFaults = parts.contains(Part.PEER_FAULTS);
    if (withFaults || parts.contains(Part.FLOOD)) {
      var pheromone = measure("trails", "", parts, seconds);
      var random =
          withFaults
              ? measure("random", RANDOM_ROUTING, EnumSet.of(Part.PEER_FAULTS), seconds)
              : pheromone;
      for (int i = 0; i < pheromone.size(); i++) {
        compare(FAULTS.get(i), pheromone.get(i), random.get(i));
      }
    }
    if (parts.contains(Part.COST)) {
      new RelayCost(this).measure(seconds);
    }
    if (parts.contains(Part.REFLECTION)) {
      new RelayReflection(this).measure(seconds);
    }
    int floodSeconds = RelayBounds.FULL_SECONDS / (quick ? 4 : 1);
    boolean isWithinBounds = true;
    if (parts.contains(Part.MANY_ZONES)) {
      try (var bounds = new RelayBounds(this, floodSeconds)) {
        isWithinBounds &= bounds.floodManyZones();
      }
    }
    if (parts.contains(Part.LARGE_ZONE)) {
      try (var bounds = new RelayBounds(this, floodSeconds)) {
        isWithinBounds &= bounds.floodLargeZone();
      }
    }
    if (parts.contains(Part.DNSDIST)) {
      DnsdistComparison.measure(this, seconds);
    }
    if (parts.contains(Part.MOVES)) {
      new RebalanceUnderLoad(this, perSecond).measure(quick);
    }
    return isWithinBounds ? 0 : 1;
  }

  /// Creates a new cluster and runs [Part#PEER_FAULTS] and [Part#FLOOD] on it, each only if
  /// `wanted` contains that part.
  ///
  /// @return the outcome of each fault in the order of [#FAULTS], or an empty list if `wanted` does
  ///   not contain [Part#PEER_FAULTS]
  private List<RelayPeerFault.Outcome> measure(
      String name, String more, Set<Part> wanted, double seconds)
      throws IOException, StatusException, InterruptedException {
    Path home = bench.freshDirectory("relay-" + name);
    List<BenchNodeConfig> homes =
        oversubscribedHomes(home, NODES).stream().map(each -> each.withExtraConfig(more)).toList();
    try (var cluster = BenchCluster.create(lightweightProgram(), homes)) {
      var zones = PlacedZones.create(cluster, GROUPS, COPIES, ZONES, home);
      cluster.awaitIdle();
      var outcomes = new ArrayList<RelayPeerFault.Outcome>();
      for (RelayPeerFault fault :
          wanted.contains(Part.PEER_FAULTS) ? FAULTS : List.<RelayPeerFault>of()) {
        outcomes.add(fault.measure(cluster, cluster.node(NODES - 1), zones, perSecond, seconds));
        cluster.awaitHealthy();
        zones.awaitAnswers(cluster);
      }
      if (wanted.contains(Part.FLOOD)) {
        new RelayFlood(bench.home().loadGenerator(), cluster, zones, home).measure(seconds);
      }
      return outcomes;
    }
  }

  private static void compare(
      RelayPeerFault fault, RelayPeerFault.Outcome ours, RelayPeerFault.Outcome random) {
    String name = fault.name().toLowerCase(Locale.ROOT);
    System.out.printf(
        "RESULT relay case=%s lost_first_s=%d lost_after_1s=%d p99_before_us=%.0f"
            + " p99_during_us=%.0f p99_after_us=%.0f random_lost_first_s=%d random_lost_after_1s=%d"
            + " random_p99_during_us=%.0f %s_p99_ratio=%.3f refused=%d queries=%d%n",
        name,
        ours.firstSecond().lost(),
        ours.during().lost() + ours.after().lost(),
        ours.before().p99Micros(),
        ours.during().p99Micros(),
        ours.after().p99Micros(),
        random.firstSecond().lost(),
        random.during().lost() + random.after().lost(),
        random.during().p99Micros(),
        name,
        ours.during().p99Micros() / random.during().p99Micros(),
        refused(ours),
        ours.before().sent()
            + ours.firstSecond().sent()
            + ours.during().sent()
            + ours.after().sent());
  }

  private static long refused(RelayPeerFault.Outcome outcome) {
    return outcome.before().refused()
        + outcome.firstSecond().refused()
        + outcome.during().refused()
        + outcome.after().refused();
  }
}

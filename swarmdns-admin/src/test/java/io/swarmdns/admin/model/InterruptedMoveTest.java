package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.admin.model.MovingZone.Operation;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Interrupts the move of a zone at each step, and runs another operation at that moment. No clock
/// is advanced, so nothing is repaired by the periodic maintenance.
@Tag("slow")
class InterruptedMoveTest {
  /// Exceeds the number of requests and pauses in the longest move of a single zone.
  private static final int STEPS = 12;

  private static final List<Operation> OPERATIONS = List.of(Operation.values());
  private static final int SEEDS_IN_CI = STEPS * OPERATIONS.size();

  /// The limit for the time from a leader's return to the first accepted change. Only `scripts/soak
  /// model` lowers it, because the machines of CI can stall.
  private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("moves.seconds", 120));

  private final AtomicLong slowestMillis = new AtomicLong();

  private enum Fault {
    KILL,
    /// Another node is elected, and the former leader continues its step later.
    DEPOSITION,
    /// A group has no leader for some time.
    OUTAGE
  }

  @Test
  void aMoveEndsAndNothingIsLostOrDoubled(@TempDir Path directory) {
    var wanted = new ArrayList<Object>(List.of(Fault.values()));
    wanted.addAll(OPERATIONS);
    new SeededRuns(SEEDS_IN_CI, directory).check(this::run, wanted);
    System.out.printf("RESULT moves slowest_change_ms=%d%n", slowestMillis.get());
  }

  private Set<Object> run(long seed, Path directory, ClusterCa authority, StringBuilder trace)
      throws Exception {
    var random = new Random(new Random(seed).nextLong());
    var operation = OPERATIONS.get((int) (seed / STEPS % OPERATIONS.size()));
    var fault = List.of(Fault.values()).get(random.nextInt(Fault.values().length));
    var thresholds = random.nextBoolean() ? SizeThresholds.DEFAULT : new SizeThresholds(0, 1, 0, 0);
    try (var cluster = new ModelCluster(directory, authority, thresholds)) {
      var zone = new MovingZone(cluster, random, trace, operation);
      // An overlay doubles the number of steps.
      int step = (int) (seed % STEPS) + (zone.hasOverlay && random.nextBoolean() ? STEPS : 0);
      trace.append("\n%s and %s at step %d".formatted(operation, fault, step));
      var interrupter = new MoveInterrupter(cluster, step);
      try {
        return interrupt(cluster, zone, interrupter, fault, random);
      } finally {
        cluster.nodes().forEach(node -> node.node.workers.shutdownNow());
      }
    }
  }

  private Set<Object> interrupt(
      ModelCluster cluster,
      MovingZone zone,
      MoveInterrupter interrupter,
      Fault fault,
      Random random)
      throws Exception {
    var seen = new HashSet<Object>();
    var move = zone.beginMove();
    var suspended = interrupter.awaitSuspension(move);
    boolean isBeforeFault = random.nextInt(4) > 0;
    if (isBeforeFault) {
      zone.operate();
    }
    if (suspended.isPresent()) {
      seen.addAll(List.of(fault, zone.operation));
      switch (fault) {
        case KILL -> kill(cluster, suspended.get());
        case DEPOSITION -> depose(cluster, zone, suspended.get(), interrupter);
        case OUTAGE -> removeLeader(cluster, zone.someGroup(), interrupter, random);
      }
    }
    long returnNanos = System.nanoTime();
    if (!isBeforeFault) {
      zone.operate();
    }
    zone.awaitChange();
    var delay = Duration.ofNanos(System.nanoTime() - returnNanos);
    slowestMillis.accumulateAndGet(delay.toMillis(), Math::max);
    assertTrue(delay.compareTo(LIMIT) < 0, "the first change was accepted after " + delay);

    interrupter.resume();
    boolean hasSucceeded = move.get();
    zone.awaitRest();
    if (hasSucceeded && !zone.wasDeleted()) {
      assertEquals(zone.target, zone.group(), "the move has reported success");
    }
    zone.check();
    return seen;
  }

  private static void kill(ModelCluster cluster, String node) throws Exception {
    cluster.node(node).node.workers.shutdownNow();
    cluster.restart(node);
  }

  private static void depose(
      ModelCluster cluster, MovingZone zone, String node, MoveInterrupter interrupter) {
    var other = node.equals("n1") ? "n2" : "n1";
    cluster.log(0).elect(other);
    cluster.log(1).elect(other);
    if (node.equals("n2") && zone.involves(ModelCluster.LAST_GROUP)) {
      interrupter.resume(); // No other node can lead that group.
    }
  }

  private static void removeLeader(
      ModelCluster cluster, int group, MoveInterrupter interrupter, Random random)
      throws InterruptedException {
    var copies = cluster.nodes().stream().filter(it -> it.node.groups.containsKey(group)).toList();
    copies.forEach(node -> node.group(group).log.leader(false));
    interrupter.resume();
    Thread.sleep(random.nextInt(300)); // The requests of the move fail after about 100 ms.
    copies.forEach(node -> node.group(group).log.leader(true));
  }
}

package io.swarmdns.authority.health;

import static io.swarmdns.authority.health.HealthSimulation.TIMING;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.swarmdns.authority.health.HealthSimulation.Node;
import io.swarmdns.authority.health.HealthSimulation.Role;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Injects partitions, crashes, restarts and slow links while targets fail and recover. Override
/// the range of seeds with, for example, `-Dsim.from=1 -Dsim.to=100000`.
class HealthSimulationTest {
  private static final long FIRST = Long.getLong("sim.from", 1);
  private static final long LAST = Long.getLong("sim.to", 20);

  @Test
  void everyPartOfTheClusterFollowsTheTargets() {
    for (long seed = FIRST; seed <= LAST; seed++) {
      assertDoesNotThrow(new Scenario(seed)::run, "seed " + seed);
    }
  }

  @Test
  void aSeedRepeatsItsRun() {
    assertEquals(new Scenario(1).run(), new Scenario(1).run());
    assertNotEquals(new Scenario(1).run(), new Scenario(2).run());
  }

  private static final class Scenario {
    private static final int ROUNDS = 6;

    /// The time from a target's failure until no node serves the target.
    private static final Duration FAILOVER =
        TIMING.interval().multipliedBy(TIMING.fall()).plus(TIMING.timeout()).plusSeconds(1);

    /// The additional time if nodes or links fail at the same moment.
    private static final Duration TAKEOVER = Duration.ofSeconds(4);

    private final Random random;
    private final HealthSimulation sim;
    private final List<Assignment> checks =
        IntStream.range(0, 6).mapToObj(HealthSimulation::check).toList();

    /// The first target never fails.
    private final Assignment steady = checks.getFirst();

    private final Set<Assignment> failed = new HashSet<>();

    Scenario(long seed) {
      random = new Random(seed * 0x9e3779b97f4a7c15L);
      sim = new HealthSimulation(seed);
    }

    /// @return the verdicts that each node has published
    List<List<String>> run() {
      int size = random.nextInt(1, 8);
      for (int i = 0; i < size; i++) {
        var role = i > 0 && random.nextInt(4) == 0 ? Role.BACKUP : Role.PRIMARY;
        assignZones(sim.add("n" + i, "region" + random.nextInt(4), role));
      }
      for (int round = 0; round < ROUNDS; round++) {
        runRound();
      }
      sim.nodes().forEach(node -> assertFalse(node.history.contains(steady.id() + " down")));
      return sim.nodes().stream().map(node -> node.history).toList();
    }

    /// Half of the checks are in the settings, and half in placement groups that few nodes hold.
    private void assignZones(Node node) {
      node.know(
          checks.stream().filter(it -> checks.indexOf(it) < 3 || random.nextBoolean()).toList());
    }

    private void runRound() {
      for (int step = random.nextInt(6); step > 0; step--) {
        sim.nodes().forEach(node -> node.latency = Duration.ofMillis(random.nextInt(1, 3000)));
        injectFaults();
        sim.run(Duration.ofMillis(random.nextInt(8000)));
      }
      sim.nodes().forEach(node -> node.latency = Duration.ofMillis(random.nextInt(1, 100)));
      sim.run(Duration.ofSeconds(30));
      assertVerdicts();
      assertCheckers();

      changeTargets();
      sim.run(FAILOVER);
      assertVerdicts();

      injectFaults();
      sim.run(FAILOVER.plus(TAKEOVER));
      assertVerdicts();
    }

    private void injectFaults() {
      boolean isPartitioned = random.nextBoolean();
      for (var node : sim.nodes()) {
        node.side = isPartitioned ? random.nextInt(2) : 0;
        switch (random.nextInt(8)) {
          case 0 -> node.kill();
          case 1 -> node.powerOff();
          case 2 -> assignZones(node);
          case 3, 4 -> {
            node.kill();
            node.start();
          }
          default -> {}
        }
      }
      changeTargets();
    }

    private void changeTargets() {
      for (var check : checks.subList(1, checks.size())) {
        if (random.nextBoolean()) {
          failed.add(check);
          sim.fail(check);
        } else {
          failed.remove(check);
          sim.repair(check);
        }
      }
    }

    /// Returns the nodes that can run a check for one side of a partition.
    private List<Node> candidates(Assignment check, int side) {
      return sim.live().stream()
          .filter(node -> node.side == side && node.role == Role.PRIMARY && node.knows(check))
          .toList();
    }

    private void assertVerdicts() {
      for (var check : checks) {
        for (var node : sim.live()) {
          if (node.knows(check) && !candidates(check, node.side).isEmpty()) {
            assertEquals(
                failed.contains(check) ? Verdict.DOWN : Verdict.UP,
                node.verdict(check),
                () -> check.target() + " on " + node + ": " + node.health().status(check.id()));
          }
        }
      }
    }

    private void assertCheckers() {
      for (var check : checks) {
        for (int side : List.of(0, 1)) {
          var candidates = candidates(check, side);
          var checkers = sim.checkers(check).stream().filter(node -> node.side == side).toList();
          assertEquals(Math.min(3, candidates.size()), checkers.size(), "number of checkers");
          assertEquals(Math.min(3, regions(candidates)), regions(checkers), "number of regions");
        }
      }
    }

    private static long regions(List<Node> nodes) {
      return nodes.stream().map(node -> node.region).distinct().count();
    }
  }
}

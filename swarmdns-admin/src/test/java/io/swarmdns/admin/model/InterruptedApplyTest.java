package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Two teams commit, revert and apply random files, while DHCP servers, routers and API clients
/// write to their zones. Runs are interrupted, and are then repeated or abandoned. [TeamPipeline]
/// has the checks within a scope.
@Tag("slow")
class InterruptedApplyTest {
  private static final int ROUNDS = Integer.getInteger("model.rounds", 3);

  static LongStream seeds() {
    long first = Long.getLong("model.first", 0);
    var range = LongStream.range(first, first + Integer.getInteger("model.seeds", 3));
    // This seed removes an exception together with the metadata that it overrides, in several log
    // entries.
    return LongStream.concat(range, LongStream.of(263)).distinct();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aRunChangesOnlyItsScopeAndGrantsNoMoreThanEitherState(long seed, @TempDir Path home)
      throws Exception {
    var random = new Random(new SplittableRandom(seed).nextLong());
    // With the lowered threshold, each setting takes its own log entry.
    var thresholds = seed % 4 == 3 ? new SizeThresholds(0, 1, 0, 0) : SizeThresholds.DEFAULT;
    try (var cluster =
            new ModelCluster(
                home, ClusterCa.found(InstantSource.system()).authority(), thresholds);
        var command = new ModelCommandLine(cluster)) {
      var teams = new ArrayList<TeamPipeline>();
      for (var name : List.of("shop", "mail")) {
        teams.add(
            new TeamPipeline(
                new RandomDirectory(name, 10 + teams.size(), home, random), cluster, command));
      }
      for (int round = 0; round < ROUNDS; round++) {
        int choices = round == 0 ? 1 : 8;
        inTurn(
            teams,
            random,
            team -> {
              change(team, random.nextInt(choices), random);
              team.begin();
              team.interrupt(callCount(random));
            });
        inTurn(teams, random, TeamPipeline::complete);
      }
    } catch (AssertionError e) {
      throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
    }
  }

  private static int callCount(Random random) {
    return 4 + random.nextInt(5);
  }

  private static void change(TeamPipeline team, int choice, Random random) throws Exception {
    switch (choice) {
      case 1, 2 -> team.directory.revert();
      case 3 -> team.drift(random);
      case 4 -> {
        team.directory.commit();
        team.interrupt(callCount(random));
        team.directory.revert();
      }
      default -> team.directory.commit();
    }
  }

  @FunctionalInterface
  private interface Turn {
    void take(TeamPipeline team) throws Exception;
  }

  private static void inTurn(List<TeamPipeline> teams, Random random, Turn turn) throws Exception {
    Collections.shuffle(teams, random);
    for (int i = 0; i < teams.size(); i++) {
      var other = teams.get(1 - i);
      var before = other.state();
      turn.take(teams.get(i));
      assertEquals(before, other.state(), "the other team's scope");
    }
  }
}

package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Draws requests for a small tree of zones. The preview predicts each refusal, and a refused
/// request changes nothing.
@Tag("slow")
class RandomRefusalsTest {

  private static final int STEPS = 14;
  private static final List<String> ZONES = List.of("a.test", "b.a.test", "c.a.test", "d.b.a.test");
  private static final List<String> CODES = List.of("hides-parent", "public-below-private");

  @Test
  void aRefusedRequestChangesNothing(@TempDir Path directory) {
    new SeededRuns(8, directory).check(RandomRefusalsTest::run, CODES);
  }

  private static Set<String> run(
      long seed, Path directory, ClusterCa authority, StringBuilder trace) throws Exception {
    var random = new SplittableRandom(seed);
    var seen = new HashSet<String>();
    try (var cluster = new ModelCluster(directory, authority, SizeThresholds.DEFAULT);
        var command = new ModelCommandLine(cluster)) {
      var file = directory.resolve("parent");
      Files.writeString(
          file, ZoneOperations.apex(1) + "www.b A 192.0.2.1\nx.d.b NS ns.other.example.\n");
      command.expect(0, "zone", "import", "a.test", file, "--group", random.nextInt(3));
      for (int step = 0; step < STEPS; step++) {
        var isSetting = random.nextInt(4) == 0;
        var line = isSetting ? setting(random) : edit(random);
        trace.append('\n').append(line);
        if (isSetting) {
          command.run((Object[]) line.split(" "));
          continue;
        }
        cluster.settle("");
        var before = ClusterSnapshot.of(cluster);
        var preview = command.run((Object[]) (line + " --dry-run").split(" "));
        var commit = command.run((Object[]) (line + " -o json").split(" "));
        assertEquals(preview.code(), commit.code(), () -> preview.output() + commit.output());
        if (commit.code() != 0) {
          assertEquals(before, ClusterSnapshot.of(cluster), commit::output);
          CODES.stream().filter(commit.output()::contains).forEach(seen::add);
        }
      }
    }
    return seen;
  }

  private static String pick(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String zone(RandomGenerator random) {
    return ZONES.get(random.nextInt(ZONES.size()));
  }

  private static String setting(RandomGenerator random) {
    var zone = random.nextBoolean() ? ZONES.getFirst() : zone(random);
    return pick(
            random,
            "zone set %s --private",
            "zone set %s --public",
            "zone sign %s",
            "record lock %s www.b A")
        .formatted(zone);
  }

  private static String edit(RandomGenerator random) {
    var override = pick(random, "", "", "", " --override outage", " --override exposure,outage");
    if (random.nextBoolean()) {
      return "zone create %s --ns ns.example. --group %d".formatted(zone(random), random.nextInt(3))
          + pick(random, "", "", " --private", " --public")
          + pick(random, "", "", " --delegate", " --no-delegate")
          + pick(random, "", " --protect")
          + pick(random, "", "", " --sign")
          + override;
    }
    var owner = pick(random, "b", "c", "d");
    return pick(
                random,
                "record set %s www." + owner + " A 192.0.2.2",
                "record set %s " + owner + " NS ns.example.",
                "record set %s " + owner + " DS 1 13 2 " + "ab".repeat(32),
                "record delete %s www." + owner + " A",
                "zone undo %s --yes")
            .formatted(random.nextBoolean() ? ZONES.getFirst() : zone(random))
        + override;
  }
}

package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The preview of zone files beside new settings equals their preview once the settings are stored.
@Tag("slow")
class RandomPlannedSettingsTest {

  private static final List<String> CASES =
      List.of("refused", "mass-deletion", "STEER", "a.test..lab");

  @Test
  void aPreviewSeesThePlannedSettings(@TempDir Path directory) {
    new SeededRuns(16, directory).check(RandomPlannedSettingsTest::run, CASES);
  }

  private static Set<String> run(
      long seed, Path directory, ClusterCa authority, StringBuilder trace) throws Exception {
    var random = new SplittableRandom(seed);
    var files = Files.createDirectory(directory.resolve("dns"));
    try (var cluster = new ModelCluster(directory, authority, SizeThresholds.DEFAULT);
        var command = new ModelCommandLine(cluster)) {
      var hosts = "$GENERATE 1-12 h$ A 192.0.2.1\n";
      var parent = Files.writeString(files.resolve("a.test.zone"), ZoneOperations.apex(1) + hosts);
      command.expect(0, "zone", "import", parent, "--group", random.nextInt(3));
      command.expect(0, "zone", "create", "team.a.test", "--ns", "ns.example.", "--delegate");
      var settings = Files.writeString(files.resolve("settings.yaml"), settings(random));
      trace.append('\n').append(Files.readString(settings));
      for (var zone : List.of("a.test", "b.test", "a.test..lab")) {
        if (zone.equals("a.test") || random.nextBoolean()) {
          var text = ZoneOperations.apex(2) + pick(random, hosts, hosts, "") + records(random);
          Files.writeString(files.resolve(zone + ".zone"), text);
          trace.append(zone).append(":\n").append(text);
        }
      }
      cluster.settle("");

      var planned = preview(command, files);
      command.expect(0, "apply", settings, "--yes");
      assertEquals(preview(command, files), planned);
      return CASES.stream().filter(planned::contains).collect(Collectors.toSet());
    }
  }

  /// Returns the plans of the zones and their warnings, without the age of the statistics.
  private static String preview(ModelCommandLine command, Path files) throws Exception {
    var output = command.run("diff", files, "--no-prune", "-o", "json").output();
    var line = output.lines().filter(it -> it.startsWith("{")).findFirst();
    var all =
        JsonParser.parseString(line.orElseThrow(() -> new AssertionError(output)))
            .getAsJsonObject();
    var text = new StringBuilder(all.get("zones").toString());
    for (var finding :
        all.has("diagnostics") ? all.getAsJsonArray("diagnostics") : new JsonArray()) {
      if (!finding.getAsJsonObject().get("owner").isJsonNull()) {
        text.append(finding);
      }
    }
    return text.toString().replaceAll("\"notes\":\\[[^]]*]", "");
  }

  private static String pick(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String settings(RandomGenerator random) {
    var target = pick(random, "192.0.2.7", "'2001:db8::7'", "h1.a.test.", "gone.a.test.");
    return "version: swarmdns/1\n"
        + "views: [{name: lab, from: 10.0.0.0/8%s}]\n"
            .formatted(pick(random, "", ", no-inherit: true"))
        + "pools: [{name: web, targets: [{address: %s}]}]\n".formatted(target)
        + pick(
            random,
            "",
            "policies: [{name: geo, default-pools: web}]\n",
            "policies: [{name: geo, default-pools: web}]\n")
        + pick(random, "", "zone-defaults: {protect: true}\n", "zone-defaults: {sign: true}\n")
        + "zones: [{name: a.test%s}, {name: team.a.test%s}]\n"
            .formatted(
                pick(random, "", ", protect: true", ", protect: false"),
                pick(random, "", ", delegate: false"));
  }

  private static String records(RandomGenerator random) {
    return pick(random, "", "www POOL web\n", "www POOL web\nwww TXT text\n", "@ POOL web\n")
        + pick(random, "", "", "shop STEER geo\n")
        + pick(random, "", "team NS other.example.\n")
        + pick(random, "", "", "", "", "loop ALIAS loop\n");
  }
}

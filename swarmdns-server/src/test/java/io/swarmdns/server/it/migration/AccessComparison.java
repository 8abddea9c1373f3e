package io.swarmdns.server.it.migration;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.migration.MigrationSourceServer.Language;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A differential test of `swarmctl import-config`. A real server loads a random access
/// configuration, a node imports it, and both receive the same requests. The node must never allow
/// a request that the server denies, and the plan must explain every additional denial.
final class AccessComparison implements AutoCloseable {
  private static final int CONFIGURATIONS = Integer.getInteger("swarmdns.access.configurations", 3);
  private static final long FIRST_SEED = Long.getLong("swarmdns.access.seed", 1);

  private final TestCluster cluster = new TestCluster().inProcess();
  private final TestNode node = cluster.found("n1");

  /// The number of requests by operation and outcome.
  private final Map<String, Integer> outcomes = new TreeMap<>();

  AccessComparison() throws Exception {
    cluster.await("the node is the leader", () -> !cluster.leader(node).isEmpty());
  }

  void run(AccessConfigGenerator generator) throws Exception {
    var missing = generator.language().missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    outcomes.clear();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + CONFIGURATIONS; seed++) {
      var scenario = scenario(generator, seed);
      try (var old = start(generator, scenario)) {
        compare(generator, scenario, old);
      } catch (AssertionError | IOException e) {
        var file = scenario.directory().resolve(generator.language().file);
        var text = Files.exists(file) ? Files.readString(file) : "";
        throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n" + text, e);
      }
    }
    System.out.println(generator.language() + ", " + CONFIGURATIONS + " seeds: " + outcomes);
    assertTrue(
        outcomes.containsKey("TRANSFER allowed") && outcomes.containsKey("TRANSFER denied"),
        () -> "the configurations are too uniform: " + outcomes);
  }

  private AccessScenario scenario(AccessConfigGenerator generator, long seed) throws IOException {
    var name = generator.language().name().toLowerCase(Locale.ROOT) + seed;
    var first = name + ".example.";
    return new AccessScenario(
        // Consecutive seeds would give Random similar first values.
        new Random(new SplittableRandom(seed).nextLong()),
        Files.createDirectory(node.configuration().resolveSibling(name)),
        FreePort.choose(),
        node.address(),
        List.of(first, "other-" + first, "sub." + first),
        List.of("k1." + first, "k2." + first));
  }

  private static RunningServer start(AccessConfigGenerator generator, AccessScenario scenario)
      throws IOException, InterruptedException {
    var text =
        "$TTL 300\n@ SOA ns %s 7 7200 3600 1209600 300\n@ NS ns\nns A 127.0.0.1\n"
            .formatted(AccessRequest.MAILBOX);
    var zones = new ArrayList<TestZoneFile>();
    for (var zone : scenario.zones()) {
      zones.add(new TestZoneFile(zone, Files.writeString(scenario.zoneFile(zone), text)));
    }
    var kind = new PreparedServer(generator.language().name(), generator.prepare(scenario));
    return RunningServer.start(kind, scenario.directory(), scenario.port(), zones);
  }

  private record PreparedServer(String name, List<String> command) implements ServerKind {
    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones) {
      return command;
    }
  }

  private void compare(AccessConfigGenerator generator, AccessScenario scenario, RunningServer old)
      throws IOException {
    var plan = importAndRelease(generator, scenario);
    for (var zone : scenario.zones()) {
      outcomes.merge(plan.lacks(zone) ? "zones not imported" : "zones imported", 1, Integer::sum);
      var requests = AccessRequest.all(scenario, zone);
      assertFalse(requests.getFirst().getsOtherView(node.dns()), zone + " is from the wrong view");
      for (var request : requests) {
        boolean before = request.isAllowedBy(old.address());
        boolean after = request.isAllowedBy(node.dns());
        // Except in BIND, a rule without a key matches unsigned requests only, whereas a grant also
        // matches signed ones. The client gains nothing, because it could omit the signature.
        if (after
            && !before
            && generator.language() != Language.BIND
            && request.unsigned().isAllowedBy(old.address())) {
          outcomes.merge(request.operation() + " allowed before only if unsigned", 1, Integer::sum);
          continue;
        }
        assertTrue(before || !after, () -> "only the node allows " + request + "\n" + plan);
        assertTrue(
            after || !before || plan.explainsDenial(request, generator),
            () -> "the plan does not explain the denial of " + request + "\n" + plan);
        var outcome = after ? " allowed" : before ? " denied in addition" : " denied";
        outcomes.merge(request.operation() + outcome, 1, Integer::sum);
      }
    }
  }

  /// Imports the configuration and releases its zones, so that the node forwards no updates.
  private Plan importAndRelease(AccessConfigGenerator generator, AccessScenario scenario)
      throws IOException {
    var file = scenario.directory().resolve(generator.language().file).toString();
    var command = new ArrayList<>(List.of("import-config", file, "--yes", "-o", "json"));
    command.addAll(List.of("--from", "127.0.0.1:" + scenario.port()));
    command.addAll(generator.importOptions(scenario));
    var result = node.ctl(command.toArray(String[]::new));
    int start = result.text().indexOf('{'); // error messages surround the JSON object
    assertTrue(result.code() <= 1 && start >= 0, result.text());
    var json = new JsonReader(new StringReader(result.text().substring(start)));
    var plan = new Plan(JsonParser.parseReader(json).getAsJsonObject());
    var zones = scenario.zones().stream().filter(zone -> !plan.skips(zone)).toList();
    if (!zones.isEmpty()) {
      node.ctl(Stream.concat(Stream.of("zone", "release"), zones.stream()).toArray(String[]::new))
          .mustSucceed();
    }
    return plan;
  }

  /// The JSON output of `import-config`.
  private record Plan(JsonObject json) {
    private Stream<JsonElement> array(String name) {
      return json.getAsJsonArray(name).asList().stream();
    }

    private static String text(JsonElement object, String field) {
      return object.getAsJsonObject().get(field).getAsString();
    }

    boolean skips(String zone) {
      return array("skipped_zones").anyMatch(each -> text(each, "zone").equals(zone));
    }

    /// Returns whether the zone is skipped, or the old server denies its transfer as predicted.
    boolean lacks(String zone) {
      return skips(zone)
          || (array("closed_zones").anyMatch(each -> each.getAsString().equals(zone))
              && array("problems").anyMatch(each -> each.getAsString().startsWith(zone + ":")));
    }

    boolean explainsDenial(AccessRequest request, AccessConfigGenerator generator) {
      var operation = request.operation().name().toLowerCase(Locale.ROOT);
      var notes = new ArrayList<>(generator.denialNotes(request.operation()));
      notes.add("may " + operation + " " + request.zone() + " on the old server will be denied");
      return lacks(request.zone())
          || array("skipped_grants")
              .filter(each -> text(each, "zone").equals(request.zone()))
              .anyMatch(each -> text(each, "operation").equals(operation))
          || array("left_out")
              .anyMatch(each -> notes.stream().anyMatch(text(each, "text")::contains));
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}

package io.swarmdns.server.it.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.server.it.AgingCluster;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.ValidatingClient;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Creates, signs, queries and deletes many zones in three rounds; see `scripts/soak churn`.
@EnabledIfSystemProperty(named = "churn.zones", matches = ".+")
class ChurnIT {
  private static final int ZONES = Integer.getInteger("churn.zones", 0);
  private static final int ROUNDS = Integer.getInteger("churn.rounds", 3);

  /// The heap and the disk hold a varying number of log segments. The audit log has no retention
  /// period, and grows up to its size limit. The serials of 10,000 deleted zones are kept, so
  /// smaller rounds add objects. The other files alternate between 2 KiB and 1.1 MiB.
  private static final Map<String, Long> GROWTH_MAX_KIB =
      Map.of(
          "own objects",
          64L + (ZONES < 5_000 ? ZONES / 6 : 0),
          "heap",
          16L << 10,
          "zone memory",
          64L,
          "resident",
          32L << 10,
          "logs",
          16L << 10,
          "backups",
          4L << 10,
          "other files",
          2L << 10);

  /// With a heap of a fixed size, any growth of the resident memory is native.
  private static final String FIXED_HEAP =
      "-Xms256m -XX:MarkSweepDeadRatio=0 -XX:+AlwaysPreTouch -XX:-UseTransparentHugePages -XX:NativeMemoryTracking=summary";

  /// Keeps each command below the timeout of the tests.
  private static final int ZONES_PER_COMMAND = 500;

  private static final Program JCMD =
      new Program(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), "a JDK");

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  @Test
  void memoryAndDiskUseAreLevelFromTheSecondRound() throws Exception {
    var rounds = new ArrayList<Map<String, Long>>();
    try (var site = new AgingCluster(home)) {
      var node = site.found();
      node.stop();
      node.start(Map.of("_JAVA_OPTIONS", FIXED_HEAP));
      site.cluster.awaitStable();
      site.replaceIssuer(7_000);
      site.addRecipient();
      site.owner().run("group spread 1 --copies 1");
      for (int round = 1; round <= ROUNDS; round++) {
        churn(site, "round" + round + ".test");
        // The zones expire in the first period. Their last backup is superseded in the second
        // period, and expires in the third.
        List<ObjectName> superseded = List.of();
        for (int period = 0; period < 3; period++) {
          superseded = passRetention(site, superseded);
        }
        long deleted = round * (long) ZONES;
        site.await("the keys have expired", () -> expiredKeys(node) >= deleted);
        assertEquals(deleted, expiredKeys(node));
        Thread.sleep(Duration.ofSeconds(70)); // Surplus serials are pruned once a minute.
        rounds.add(measure(node, round));
        System.out.println("round " + round + ", in KiB: " + rounds.getLast());
      }
    }
    GROWTH_MAX_KIB.forEach((part, allowed) ->
        assertTrue(
            rounds.getLast().getOrDefault(part, Long.MAX_VALUE)
                <= rounds.get(1).getOrDefault(part, 0L) + allowed,
            part + " grows: " + rounds));
  }

  /// The commands run as processes, because a client with another clock than the node's cannot use
  /// batches.
  private void churn(AgingCluster site, String suffix) throws Exception {
    var parents = new ArrayList<String>();
    for (int created = 0; created < ZONES; created += ZONES_PER_COMMAND) {
      parents.add("from" + created + "." + suffix);
      createSignAndQuery(site, parents.getLast(), Math.min(ZONES_PER_COMMAND, ZONES - created));
    }
    site.cluster.awaitStable();
    for (var parent : parents) {
      site.first().ctlProcess("zone delete --zones *." + parent + " --yes").mustSucceed();
    }
    site.cluster.awaitStable();
  }

  private void createSignAndQuery(AgingCluster site, String parent, int count) throws Exception {
    var directory = Files.createDirectory(home.resolve(parent));
    var zones = IntStream.range(0, count).mapToObj(i -> "z" + i + "." + parent + ".").toList();
    for (var zone : zones) {
      Files.writeString(directory.resolve(zone + "zone"), Operator.APEX + "www A 192.0.2.1\n");
    }
    site.first().ctlProcess("apply " + directory + " --yes").mustSucceed();
    site.first().ctlProcess("zone sign --zones *." + parent + " --yes").mustSucceed();
    for (var zone : zones) {
      site.await(
          zone + " is signed",
          () ->
              new ValidatingClient(zone)
                  .validates(site.first(), List.of("www." + zone), site.now()));
    }
  }

  private static long expiredKeys(TestNode node) throws IOException {
    return Files.readString(node.log())
        .lines()
        .filter(line -> line.contains("DNSSEC keys of the deleted zone"))
        .count();
  }

  /// @param superseded the backups that had a successor before this period
  /// @return the backups that have a successor after this period
  private static List<ObjectName> passRetention(AgingCluster site, List<ObjectName> superseded)
      throws Exception {
    site.owner().run("backup now");
    var old = site.points(site.first().vault());
    site.skipDays(450);
    site.owner().run("backup now");
    site.confirmTime();
    site.await(
        "the backups are pruned",
        () -> Collections.disjoint(superseded, site.points(site.first().vault())));
    site.change();
    site.cluster.awaitStable();
    return old;
  }

  private Map<String, Long> measure(TestNode node, int round) throws Exception {
    var use = new TreeMap<String, Long>();
    var pid = Long.toString(node.pid());
    JCMD.run(home, List.of(pid, "GC.run")).mustSucceed(); // Starts the cleaners of native objects.
    var histogram = JCMD.run(home, List.of(pid, "GC.class_histogram")).mustSucceed();
    var nativeMemory = JCMD.run(home, List.of(pid, "VM.native_memory")).mustSucceed();

    use.put(
        "own objects",
        histogram
                .lines()
                .filter(line -> line.contains(" io.swarmdns."))
                .mapToLong(line -> number(line, "([0-9]+) +io"))
                .sum()
            >> 10);
    use.put(
        "zone memory", number(node.httpGet("/metrics"), "(?m)^swarmdns_off_heap_bytes (.+)") >> 10);
    use.put("heap", number(histogram, "Total +[0-9]+ +([0-9]+)") >> 10);
    JCMD.run(home, List.of(pid, "System.trim_native_heap")).mustSucceed();
    var mappings = JCMD.run(home, List.of(pid, "System.map")).mustSucceed();
    var allocator = JCMD.run(home, List.of(pid, "System.native_heap_info")).mustSucceed();
    Files.writeString(
        Path.of("target", "churn-" + round + ".txt"),
        nativeMemory + allocator + mappings + histogram);
    use.put(
        "resident",
        number(Files.readString(Path.of("/proc", pid, "status")), "RssAnon:\\s+([0-9]+)"));
    try (var files =
        Files.find(node.data(), Integer.MAX_VALUE, (_, file) -> file.isRegularFile())) {
      files.forEach(file ->
          use.merge(kind(node.data().relativize(file)), file.toFile().length() >> 10, Long::sum));
    }
    return use;
  }

  private static String kind(Path file) {
    return switch (file.getName(0).toString()) {
      case "log", "groups" -> "logs";
      case "audit" -> "audit";
      case "backup" -> "backups";
      default -> "other files";
    };
  }

  private static long number(String text, String pattern) {
    return (long)
        Double.parseDouble(
            Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1));
  }
}

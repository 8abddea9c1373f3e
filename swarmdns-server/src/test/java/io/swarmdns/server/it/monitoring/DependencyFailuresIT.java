package io.swarmdns.server.it.monitoring;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Breaks each outside dependency in turn; see `scripts/soak oncall --dependencies`.
@EnabledIfSystemProperty(named = "dependencies.mode", matches = "refuse|hang")
class DependencyFailuresIT {
  private static final String MODE = System.getProperty("dependencies.mode", "");
  private static final String NAMES = System.getProperty("dependencies.names", ".*");
  private static final Duration REPORT_MAX = Duration.ofMinutes(2);
  private static final Duration RESOLUTION_MAX = Duration.ofMinutes(5);

  @Test
  void everyNodeReportsEachFailureUntilItIsRepaired(@TempDir Path home) throws Exception {
    try (var site = new DependentCluster(home)) {
      site.start();
      var faults = new DependencyFaults(site);
      var owners = site.nodes.stream().map(node -> new Operator(node, home)).toList();
      assertAll(
          (MODE.equals("hang") ? faults.hangs() : faults.refusals())
              .stream()
                  .filter(fault -> fault.name().matches(NAMES))
                  .<Executable>map(fault -> () -> run(fault, owners)));
    }
  }

  private static void run(DependencyFaults.Fault fault, List<Operator> owners) throws Exception {
    awaitHealthy(owners);
    var broken = Instant.now();
    Duration reported;
    try (var _ = fault.injection().call()) {
      boolean isReported =
          holdsWithin(
              REPORT_MAX,
              () ->
                  owners.stream()
                      .allMatch(owner ->
                          owner
                              .problem(
                                  fault.code(),
                                  "\"subject\":\"" + fault.subject() + "\"",
                                  fault.cause())
                              .isPresent()));
      reported = Duration.between(broken, Instant.now());
      problems(owners).forEach(problem -> System.out.println(fault.name() + ": " + problem));
      assertTrue(
          isReported && reported.compareTo(REPORT_MAX) <= 0, fault.name() + " is reported in time");
    }
    var repaired = Instant.now();
    awaitHealthy(owners);
    System.out.printf(
        "RESULT oncall case=%s-%s reported_s=%d ended_s=%d%n",
        fault.name(),
        MODE,
        reported.toSeconds(),
        Duration.between(repaired, Instant.now()).toSeconds());
  }

  private static void awaitHealthy(List<Operator> owners) throws InterruptedException {
    if (!holdsWithin(RESOLUTION_MAX, () -> problems(owners).isEmpty())) {
      assertEquals(List.of(), problems(owners));
    }
  }

  private static boolean holdsWithin(Duration limit, BooleanSupplier condition)
      throws InterruptedException {
    var end = Instant.now().plus(limit);
    while (Instant.now().isBefore(end)) {
      if (condition.getAsBoolean()) {
        return true;
      }
      Thread.sleep(Duration.ofSeconds(2));
    }
    return false;
  }

  /// Omits the problems that a busy machine causes.
  private static List<String> problems(List<Operator> owners) {
    return owners.stream()
        .flatMap(owner -> owner.problems().stream())
        .filter(problem -> !problem.get("code").getAsString().matches("cpu|slow"))
        .map(problem ->
            problem.get("code") + " " + problem.get("subject") + " " + problem.get("message"))
        .distinct()
        .toList();
  }
}

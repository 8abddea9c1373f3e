package io.swarmdns.bench.oncall;

import io.swarmdns.bench.swarm.PacedQueries;
import io.swarmdns.bench.swarm.RecordEdits;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What operators do on a busy day, under queries and edits. No alert may fire.
///
/// @param next the build that the swarm is upgraded to
/// @param largeZone the text of a million records
public record OrdinaryWork(WatchedSwarm swarm, Path next, Path largeZone) {
  private static final Duration BETWEEN_EDITS = Duration.ofSeconds(2);
  private static final int QUERIES_PER_SECOND = 50;

  @FunctionalInterface
  private interface Step {
    void run() throws Exception;
  }

  private Map<String, Step> steps(Prometheus prometheus) {
    var steps = new LinkedHashMap<String, Step>();
    steps.put("upgrade", () -> swarm.upgrade(next));
    steps.put("rolling restart", swarm::restartAll);
    steps.put("import", () -> swarm.node(2).admin().importZone("large.test.", largeZone));
    steps.put("backup", () -> swarm.ctl("backup now"));
    steps.put("a zone is signed", () -> swarm.ctl("zone sign " + WatchedSwarm.ZONE));
    steps.put(
        "a node is added",
        () -> {
          swarm.join(WatchedSwarm.SPARE);
          prometheus.watch(swarm.targets());
        });
    steps.put(
        "a node that votes is removed",
        () -> {
          swarm.remove(3);
          prometheus.watch(swarm.targets());
        });
    steps.put("another backup", () -> swarm.ctl("backup now"));
    return steps;
  }

  /// @return whether no alert has fired
  public boolean run(Duration length) throws Exception {
    swarm.found();
    try (var prometheus = swarm.watch();
        var _ = ask(1);
        var _ = ask(2)) {
      var steps = steps(prometheus);
      var due = Instant.now();
      int edits = 0;
      for (var step : steps.entrySet()) {
        System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + step.getKey());
        step.getValue().run();
        due = due.plus(length.dividedBy(steps.size()));
        while (Instant.now().isBefore(due)) {
          swarm.processes.edit(
              RecordEdits.address(WatchedSwarm.ZONE, "www", edits++, Wait.COMMITTED));
          Thread.sleep(BETWEEN_EDITS);
        }
      }
      var fired = prometheus.ever("firing");
      System.out.println("fired: " + fired + "; pending at times: " + prometheus.ever("pending"));
      System.out.printf(
          "RESULT oncall case=ordinary minutes=%d edits=%d alerts=%d%n",
          length.toMinutes(), edits, fired.size());
      return fired.isEmpty();
    }
  }

  private PacedQueries ask(int node) throws IOException {
    return PacedQueries.start(
        swarm.node(node).home().dns(), List.of(WatchedSwarm.ZONE), QUERIES_PER_SECOND);
  }
}

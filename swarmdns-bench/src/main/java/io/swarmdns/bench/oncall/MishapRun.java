package io.swarmdns.bench.oncall;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Causes mishaps, prints what alerts, logs and `swarmctl status` say of each, and mends them.
public final class MishapRun {
  private static final Duration LOOK = Duration.ofSeconds(2);
  private static final Duration ALERT_MAX = Duration.ofMinutes(20);
  private static final Duration ENDING_MAX = Duration.ofMinutes(3);

  /// Nodes look at themselves every few seconds, and want to see a flood twice.
  private static final Duration STATUS_LAG = Duration.ofSeconds(15);

  /// It tells of the last quarter of an hour.
  private static final String LASTING = "LeaderChangesOften";

  /// How long each mishap lasts.
  public enum Until {
    /// Its alert has begun to wait for its rule's time.
    PENDING,
    FIRING,
    /// Somebody else has mended it, who is shown nothing but the alert.
    MENDED
  }

  private final WatchedSwarm swarm;
  private final Until until;
  private boolean isRight = true;

  public MishapRun(WatchedSwarm swarm, Until until) {
    this.swarm = swarm;
    this.until = until;
  }

  /// @param names of the mishaps; none: all
  /// @return whether each was told everywhere, and its alert has ended with it
  public boolean run(List<String> names) throws Exception {
    var rounds = new Mishaps(swarm).rounds();
    var known = rounds.stream().flatMap(List::stream).map(Mishap::name).toList();
    if (!known.containsAll(names)) {
      System.err.println("these faults are known: " + String.join(", ", known));
      return false;
    }
    swarm.found();
    for (var round : rounds) {
      var wanted =
          round.stream().filter(each -> names.isEmpty() || names.contains(each.name())).toList();
      if (!wanted.isEmpty()) {
        try (var prometheus = swarm.watch()) {
          round(wanted, prometheus);
        }
        swarm.processes.awaitWhole();
      }
    }
    return isRight;
  }

  private void round(List<Mishap> mishaps, Prometheus prometheus) throws Exception {
    var earlier = Set.copyOf(logLines());
    var begun = new LinkedHashMap<Mishap, Instant>();
    var mends = new ArrayList<AutoCloseable>();
    for (var mishap : mishaps) {
      begun.put(mishap, Instant.now());
      mends.add(mishap.cause().begin());
    }
    var fired = await(mishaps, ALERT_MAX, mishap -> alert(mishap, prometheus).isPresent());
    Thread.sleep(STATUS_LAG);
    for (var mishap : mishaps) {
      tell("alert Swarmdns" + mishap.alert(), alert(mishap, prometheus));
      if (until != Until.MENDED) {
        tell(
            "  log",
            first(logLines().stream().filter(line -> !earlier.contains(line)), mishap.logged()));
        tell("  status", first(status().lines(), mishap.shown()));
      }
    }
    if (until != Until.MENDED) {
      System.out.println("all that fired: " + prometheus.ever("firing"));
      for (var mend : mends.reversed()) {
        mend.close();
      }
    }
    var mended = Instant.now();
    var ending = mishaps.stream().filter(mishap -> !mishap.alert().equals(LASTING)).toList();
    var ended =
        await(
            ending,
            until == Until.MENDED ? ALERT_MAX : ENDING_MAX,
            mishap -> alert(mishap, prometheus).isEmpty());
    begun.forEach((mishap, start) ->
        System.out.printf(
            "RESULT oncall case=%s alert=%s %s_s=%s ended_s=%s%n",
            mishap.name(),
            mishap.alert(),
            until == Until.PENDING ? "pending" : "fired",
            seconds(start, fired.get(mishap)),
            seconds(mended, ended.get(mishap))));
  }

  private static String seconds(Instant from, @Nullable Instant to) {
    return to == null ? "none" : "" + Duration.between(from, to).toSeconds();
  }

  @FunctionalInterface
  private interface State {
    boolean holds(Mishap mishap) throws IOException;
  }

  /// When it came to hold for each; without those for which it has not in time.
  private Map<Mishap, Instant> await(List<Mishap> mishaps, Duration max, State state)
      throws IOException, InterruptedException {
    var times = new HashMap<Mishap, Instant>();
    var end = Instant.now().plus(max);
    while (times.size() < mishaps.size() && Instant.now().isBefore(end)) {
      Thread.sleep(LOOK);
      for (var mishap : mishaps) {
        if (!times.containsKey(mishap) && state.holds(mishap)) {
          times.put(mishap, Instant.now());
        }
      }
    }
    isRight &= times.size() == mishaps.size();
    return times;
  }

  private Optional<String> alert(Mishap mishap, Prometheus prometheus) throws IOException {
    return prometheus.alerts().stream()
        .filter(alert -> alert.name().equals("Swarmdns" + mishap.alert()))
        .filter(alert -> alert.isFiring() || until == Until.PENDING)
        .map(Prometheus.Alert::text)
        .findFirst();
  }

  private String status() throws IOException, InterruptedException {
    return swarm.ctl(swarm.node(swarm.node(2).isRunning() ? 2 : 1), "status");
  }

  /// Of all nodes, by time.
  private List<String> logLines() throws IOException {
    var lines = new TreeSet<String>();
    for (var node : swarm.processes.nodes()) {
      Files.readAllLines(node.home().log())
          .forEach(line -> lines.add(line + " [" + node.name() + "]"));
    }
    return List.copyOf(lines);
  }

  private static Optional<String> first(Stream<String> lines, String pattern) {
    return lines.filter(Pattern.compile(pattern).asPredicate()).findFirst();
  }

  private void tell(String where, Optional<String> text) {
    isRight &= text.isPresent();
    System.out.println(where + ": " + text.orElse("NOTHING"));
  }
}

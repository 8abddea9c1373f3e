package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.RecordEdits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Compares what `swarmctl status` says about changes through a node with the result of actual
/// changes.
///
/// @param zones one zone of each placement group, by group
record StatusCheck(Path swarmctl, Map<Integer, String> zones) {
  private static final Pattern EDITABLE = Pattern.compile("([Zz]ones|, and) can be changed");
  private static final Pattern EXCEPTED =
      Pattern.compile("except for zones in placement groups[^:]*: ([0-9, ]+)");

  private static final Pattern TERM = Pattern.compile("TERM: +([0-9]+)");

  /// Two voters that cannot reach each other's peer port each give up the leadership twice.
  private static final int ELECTIONS_MAX = 4;

  /// With slow disks, a change can take between these two times. Either statement is then right.
  private static final long PROMPT_MILLIS = 2_500;

  private static final long FAILED_MILLIS = 11_000;

  /// Checks the running nodes concurrently, and describes the wrong statements.
  List<String> run(List<SoakNode> nodes) throws IOException, InterruptedException {
    try (var threads = Executors.newCachedThreadPool()) {
      var checks =
          nodes.stream()
              .filter(SoakNode::isRunning)
              .map(node -> threads.submit(() -> check(node.process())))
              .toList();
      var problems = new ArrayList<String>();
      for (var check : checks) {
        check.get().ifPresent(problems::add);
      }
      return problems;
    } catch (ExecutionException e) {
      throw new IOException("cannot check the status", e);
    }
  }

  /// A difference counts only if it repeats in the same term, because an election may fall between
  /// the status and the change.
  private Optional<String> check(BenchNode node) throws IOException, InterruptedException {
    var difference = compare(node);
    for (int i = 0; i < ELECTIONS_MAX && difference.isPresent(); i++) {
      var term = term(difference);
      difference = compare(node);
      if (term.equals(term(difference))) {
        break;
      }
    }
    return difference;
  }

  private static Optional<String> term(Optional<String> status) {
    return status.map(TERM::matcher).filter(Matcher::find).map(match -> match.group(1));
  }

  private Optional<String> compare(BenchNode node) throws IOException, InterruptedException {
    // At normal priority, several starting JVMs would starve the nodes and cause elections.
    // On a saturated machine, the start then takes most of the timeout.
    var command =
        new ProcessBuilder("timeout", "90", "nice", "-n12", swarmctl.toString(), "status")
            .redirectErrorStream(true);
    command.environment().put("SWARMCTL_SOCKET", node.home().adminSocket().toString());
    String status;
    try (var output = command.start().inputReader()) {
      status = output.readAllAsString();
    }
    boolean isEditable = EDITABLE.matcher(status).find();
    boolean isBlocked =
        status.contains("No zone can be changed")
            || status.contains("cannot accept changes, because");
    if (!isEditable && !isBlocked) {
      return Optional.of("swarmctl status failed at " + node.name() + ": " + status);
    }
    var excepted =
        EXCEPTED
            .matcher(status)
            .results()
            .flatMap(match -> Arrays.stream(match.group(1).split("[, ]+")))
            .map(Integer::valueOf)
            .toList();
    for (var zone : zones.entrySet()) {
      int group = zone.getKey();
      if (isEditable || group == 0) {
        var edit =
            RecordEdits.texts(
                zone.getValue(), List.of(UUID.randomUUID() + " " + RegisterClient.text(0)));
        boolean isPromised = isEditable && !excepted.contains(group);
        var result =
            EditAttempt.send(node.admin(), edit, isPromised ? FAILED_MILLIS : PROMPT_MILLIS);
        if (isPromised != (result instanceof AttemptResult.Done)) {
          return Optional.of(
              "the status at %s is wrong about group %d, in which a change ended with %s:%n%s"
                  .formatted(node.name(), group, result, status));
        }
      }
    }
    return Optional.empty();
  }
}

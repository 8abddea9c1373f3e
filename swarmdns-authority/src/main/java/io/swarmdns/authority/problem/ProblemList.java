package io.swarmdns.authority.problem;

import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.ClusterProblem.Severity;
import io.swarmdns.proto.NodeTrouble;
import io.swarmdns.proto.StatusWarning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Completes warnings from the table of problems, and remembers when each one first appeared.
/// Thread-safe.
public final class ProblemList {
  private static final String SEPARATOR = ". ";

  private Map<List<String>, Long> firstSeenMillis = Map.of();

  /// Converts a warning that a node has gossiped.
  public static StatusWarning warning(String node, NodeTrouble own) {
    var text = own.getText();
    int remedyStart = Math.clamp((long) text.length() - own.getRemedyLength(), 0, text.length());
    return StatusWarning.newBuilder()
        .setCode(own.getCode())
        .addNodes(node)
        .setSinceMillis(own.getSinceMillis())
        .setSubject(own.getSubject())
        .setText(text)
        .setRemedy(text.substring(remedyStart))
        .build();
  }

  /// Returns the problems for all current warnings, the most severe first.
  public synchronized List<ClusterProblem> update(List<StatusWarning> warnings, long nowMillis) {
    var seen = new HashMap<List<String>, Long>();
    var problems = new ArrayList<ClusterProblem>();
    for (var warning : warnings) {
      var problem = problem(warning);
      if (problem.getSinceMillis() == 0) {
        var key = List.of(problem.getCode(), problem.getSubject());
        problem.setSinceMillis(Math.min(nowMillis, firstSeenMillis.getOrDefault(key, nowMillis)));
        seen.put(key, problem.getSinceMillis());
      }
      problems.add(problem.build());
    }
    firstSeenMillis = seen;
    problems.sort(Comparator.comparing(ClusterProblem::getSeverity).reversed());
    return problems;
  }

  private static ClusterProblem.Builder problem(StatusWarning warning) {
    var problem =
        ClusterProblem.newBuilder()
            .setCode(warning.getCode().isEmpty() ? "unknown" : warning.getCode())
            .setSeverity(Severity.WARNING)
            .setSubject(subject(warning))
            .setSinceMillis(warning.getSinceMillis())
            .setMessage(warning.getText())
            .addAllNodes(warning.getNodesList())
            .setZone(warning.getZone());
    ProblemKind.of(warning.getCode())
        .ifPresent(kind ->
            problem
                .setCode(kind.code())
                .setSeverity(kind.severity())
                .setTitle(kind.title())
                .setRemedy(kind.remedy())
                .setManual(kind.page()));
    // During an upgrade, nodes do not mark the remedy in their text.
    var remedy = warning.getRemedy().isEmpty() ? problem.getRemedy() : warning.getRemedy();
    var ending = SEPARATOR + remedy;
    var text = warning.getText();
    if (text.endsWith(ending)) {
      problem.setMessage(text.substring(0, text.length() - ending.length())).setRemedy(remedy);
    }
    return problem;
  }

  private static String subject(StatusWarning warning) {
    if (!warning.getSubject().isEmpty()) {
      return warning.getSubject();
    }
    if (!warning.getZone().isEmpty()) {
      return "zone " + warning.getZone();
    }
    return warning.getNodesCount() == 0
        ? "cluster"
        : "node " + String.join(", ", warning.getNodesList());
  }
}

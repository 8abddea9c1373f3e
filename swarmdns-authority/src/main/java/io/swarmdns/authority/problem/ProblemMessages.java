package io.swarmdns.authority.problem;

import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeTrouble;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Converts a [Problem] to and from its messages: [NodeTrouble] in gossip, and [StatusWarning] and
/// [ClusterProblem] in the admin API.
public final class ProblemMessages {
  private static final Pattern EXPIRY_TIME = Pattern.compile(" at \\d{4}-[-\\dT:]+Z");

  private ProblemMessages() {}

  public static NodeTrouble toGossip(Problem problem) {
    return NodeTrouble.newBuilder()
        .setCode(problem.code())
        .setSubject(problem.subject())
        .setText(problem.text())
        .setRemedyLength(problem.remedy().text().length())
        .setSinceMillis(problem.sinceMillis())
        .build();
  }

  /// Returns whether a node gossips a problem of this kind.
  public static boolean isGossiped(ProblemKind kind, NodeMetadata node) {
    return node.getTroublesList().stream()
        .anyMatch(trouble -> trouble.getCode().equals(kind.code()));
  }

  public static List<Problem> fromGossip(NodeMetadata node) {
    return node.getTroublesList().stream()
        .map(trouble -> decode(trouble, List.of(node.getName())))
        .toList();
  }

  /// Returns the problems of several nodes. Reports of the same condition become one problem, which
  /// has the earliest start time.
  public static List<Problem> fromGossip(List<NodeMetadata> nodes) {
    var byCondition = new LinkedHashMap<String, Report>();
    for (var node : nodes) {
      for (var trouble : node.getTroublesList()) {
        byCondition.merge(
            condition(trouble), new Report(trouble, List.of(node.getName())), Report::merge);
      }
    }
    return byCondition.values().stream()
        .map(report -> decode(report.trouble(), report.nodes()))
        .toList();
  }

  /// Each holder of a secondary zone computes its own expiry time, so their texts differ.
  private static String condition(NodeTrouble trouble) {
    boolean isAboutPrimaries = trouble.getCode().equals(ProblemKind.PRIMARIES.code());
    return isAboutPrimaries
        ? EXPIRY_TIME.matcher(trouble.getText()).replaceAll("")
        : trouble.getText();
  }

  private record Report(NodeTrouble trouble, List<String> nodes) {
    Report merge(Report other) {
      long sinceMillis = Math.min(trouble.getSinceMillis(), other.trouble.getSinceMillis());
      return new Report(
          trouble.toBuilder().setSinceMillis(sinceMillis).build(),
          Stream.concat(nodes.stream(), other.nodes.stream()).toList());
    }
  }

  private static Problem decode(NodeTrouble trouble, List<String> nodes) {
    var kind = WarningCodes.kind(trouble.getCode());
    var text = trouble.getText();
    int start = Math.clamp((long) text.length() - trouble.getRemedyLength(), 0, text.length());
    var marked = Remedy.of(text.substring(start));
    var remedy = start < text.length() && text.endsWith(marked.ending()) ? marked : Remedy.NONE;
    return new Problem(
        kind,
        kind.map(ProblemKind::code).orElse(trouble.getCode()),
        trouble.getSubject(),
        text.substring(0, text.length() - remedy.ending().length()),
        remedy,
        nodes,
        Optional.empty(),
        Problem.Mentions.UNKNOWN,
        trouble.getSinceMillis());
  }

  /// Returns the warning of a request that has caused the problem.
  public static TextProblem toFinding(Problem problem) {
    return TextProblem.newBuilder()
        .setCode(problem.code())
        .setZone(problem.zone().map(ZoneId::toString).orElse(""))
        .addAllZones(problem.mentions().zones().stream().map(ZoneId::toString).toList())
        .setOwner(problem.mentions().owner())
        .setMessage(problem.text())
        .build();
  }

  public static StatusWarning toWarning(Problem problem) {
    return StatusWarning.newBuilder()
        .setCode(WarningCodes.of(problem))
        .setZone(problem.zone().map(ZoneId::toString).orElse(""))
        .setText(problem.text())
        .addAllNodes(problem.nodes())
        .setSinceMillis(problem.sinceMillis())
        .setSubject(problem.subject())
        .setRemedy(problem.remedy().text())
        .build();
  }

  /// Returns an element of `SwarmStatus.warnings`.
  public static String toSentence(Problem problem) {
    if (problem.nodes().isEmpty()) {
      return problem.text();
    }
    var since = Instant.ofEpochMilli(problem.sinceMillis()).truncatedTo(ChronoUnit.SECONDS);
    return "at %s since %s: %s"
        .formatted(String.join(", ", problem.nodes()), since, problem.text());
  }

  public static ClusterProblem toClusterProblem(Problem problem) {
    var encoded =
        ClusterProblem.newBuilder()
            .setCode(problem.code())
            .setSeverity(problem.severity())
            .setSubject(problem.effectiveSubject())
            .setMessage(problem.message())
            .setRemedy(problem.remedy().text())
            .setSinceMillis(problem.sinceMillis())
            .addAllNodes(problem.nodes())
            .setZone(problem.zone().map(ZoneId::toString).orElse(""));
    problem
        .kind()
        .ifPresent(kind ->
            encoded.setTitle(kind.title()).setManual(kind.page()).setManualSection(kind.section()));
    return encoded.build();
  }

  public static Problem fromClusterProblem(ClusterProblem encoded) {
    return new Problem(
        ProblemKind.of(encoded.getCode()),
        encoded.getCode(),
        encoded.getSubject(),
        encoded.getMessage(),
        Remedy.of(encoded.getRemedy()),
        encoded.getNodesList(),
        Optional.of(encoded.getZone()).filter(zone -> !zone.isEmpty()).map(ZoneId::parse),
        Problem.Mentions.UNKNOWN,
        encoded.getSinceMillis());
  }
}

package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.node.NodeColumns;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Colours;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.JobInfo;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.PendingSummary;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Displays the status of the cluster and its nodes.
final class ClusterStatusView {
  static final Columns<SwarmStatus> COLUMNS =
      Columns.<SwarmStatus>none()
          .with("CLUSTER ID", "swarm", SwarmStatus::getSwarm)
          .with("REPORTED BY", "asked_node", SwarmStatus::getAskedNode)
          .with("LEADER", "leader", status -> Cells.orNull(status.getLeader()))
          .with("TERM", "term", SwarmStatus::getTerm)
          .with("COMMIT INDEX", "committed_index", SwarmStatus::getCommittedIndex)
          .with("VOTERS", "voters", ClusterStatusView::voters)
          .with("DESIRED VOTERS", "wanted_voters", SwarmStatus::getWantedVoters)
          .with("ZONES", "zones", SwarmStatus::getZones)
          .with("LOCAL RECORDS", "records", SwarmStatus::getRecords)
          .with("EXPIRED ZONES", "expired_zones", SwarmStatus::getExpiredZones);

  static final Columns<JobInfo> JOBS =
      Columns.<JobInfo>none()
          .with("JOB", "name", JobInfo::getName)
          .with("BACKLOG", "backlog", JobInfo::getBacklog)
          .with(
              "SECONDS SINCE SUCCESS",
              "last_success_seconds_ago",
              job -> job.hasLastSuccessMillisAgo() ? job.getLastSuccessMillisAgo() / 1_000 : null);

  private static final Columns<StatusWarning> WARNINGS =
      Columns.<StatusWarning>none()
          .with("CODE", "code", StatusWarning::getCode)
          .with("ZONE", "zone", warning -> Cells.orNull(warning.getZone()))
          .with("NODES", "nodes", warning -> List.copyOf(warning.getNodesList()))
          .with("TEXT", "text", StatusWarning::getText);

  private static final Columns<ClusterProblem> PROBLEMS =
      Columns.<ClusterProblem>none()
          .with("CODE", "code", ClusterProblem::getCode)
          .with(
              "SEVERITY",
              "severity",
              problem -> problem.getSeverity().name().toLowerCase(Locale.ROOT))
          .with("SUBJECT", "subject", ClusterProblem::getSubject)
          .with("NODES", "nodes", problem -> List.copyOf(problem.getNodesList()))
          .with("SINCE", "since", problem -> Cells.time(problem.getSinceMillis()))
          .with("MESSAGE", "message", ClusterProblem::getMessage)
          .with("REMEDY", "remedy", ClusterProblem::getRemedy)
          .with("MANUAL", "manual", problem -> Cells.orNull(problem.getManual()));

  private static final Columns<PendingSummary.Entry> PENDING =
      Columns.<PendingSummary.Entry>none()
          .with("CODE", "code", PendingSummary.Entry::getCode)
          .with("TITLE", "title", PendingSummary.Entry::getTitle)
          .with("ZONES", "zone_count", PendingSummary.Entry::getZoneCount)
          .with("FIRST ZONES", "first_zones", step -> List.copyOf(step.getFirstZonesList()));

  private static final int SILENT_MAX = 5;

  private ClusterStatusView() {}

  private static long voters(SwarmStatus status) {
    return status.getNodesList().stream()
        .map(NodeStatus::getVote)
        .filter(vote -> vote == NodeStatus.Vote.VOTER || vote == NodeStatus.Vote.LEADER)
        .count();
  }

  private static boolean isEditable(SwarmStatus status) {
    return obstacle(status).isEmpty();
  }

  /// Returns the statement that changes are impossible, with the reason. A node that does not reach
  /// a leader may be cut off from a working cluster, so the statement is then only about that node.
  private static Optional<String> obstacle(SwarmStatus status) {
    var notHere = Printable.of(status.getAskedNode()) + " cannot accept changes, because it ";
    if (status.getLeader().isEmpty()) {
      return Optional.of(notHere + "knows of no leader");
    }
    var name = Printable.of(status.getLeader());
    var leader =
        status.getNodesList().stream()
            .filter(node -> node.getVote() == NodeStatus.Vote.LEADER)
            .findFirst()
            .orElse(NodeStatus.getDefaultInstance());
    if (leader.getMetadata().getDiskFull()) {
      return Optional.of(
          "no zone can be changed, because the disk of the leader " + name + " is full");
    }
    if (leader.getLiveness() == NodeStatus.Liveness.SILENT) {
      return Optional.of(notHere + "cannot reach the leader " + name);
    }
    return status.getStalledGroupsList().contains(0)
        ? Optional.of(
            "no zone can be changed, because the leader "
                + name
                + " cannot receive or commit changes")
        : Optional.empty();
  }

  /// Summarizes the cluster's health in one line.
  private static String summary(SwarmStatus status) {
    var facts = new ArrayList<String>();
    facts.add(obstacle(status).orElse("zones can be changed"));
    if (isEditable(status) && status.getGroupsWithoutLeaderCount() > 0) {
      facts.add(
          "except for zones in placement groups without a leader: "
              + Cells.abbreviate(status.getGroupsWithoutLeaderList()));
    }
    if (isEditable(status) && status.getStalledGroupsCount() > 0) {
      facts.add(
          "except for zones in placement groups that are stalled: "
              + Cells.abbreviate(status.getStalledGroupsList()));
    }
    if (isEditable(status)
        && status.getProblemsList().stream()
            .anyMatch(problem -> problem.getCode().equals("key-seal"))) {
      facts.add("except for signed zones");
    }
    if (status.getExpiredZones() > 0) {
      facts.add(
          Plural.of(
                  status.getExpiredZones(),
                  "zone has expired, and queries for it",
                  "zones have expired, and queries for them")
              + " get SERVFAIL");
    }
    status.getNodesList().stream()
        .filter(node -> node.getLiveness() == NodeStatus.Liveness.SILENT)
        .limit(SILENT_MAX)
        .forEach(node ->
            facts.add(Printable.of(node.getMetadata().getName()) + describeSilence(node, status)));
    if (status.getWarningsCount() > 0) {
      facts.add(Plural.of(status.getWarningsCount(), "warning") + " below");
    }
    return String.join("; ", facts);
  }

  private static String describeSilence(NodeStatus node, SwarmStatus status) {
    long millis = node.getLastHeardMillisAgo();
    var text = " has not responded for " + NodeColumns.ago(millis);
    if (node.getNeverHeard()) {
      return text + " or longer";
    }
    return status.getTimeMillis() == 0 // older nodes do not send their time
        ? text
        : text
            + ", since "
            + Instant.ofEpochMilli(status.getTimeMillis() - millis).truncatedTo(ChronoUnit.SECONDS);
  }

  private static String toleranceLine(SwarmStatus status) {
    var reason = Printable.of(toleranceReason(status));
    return switch (status.getFailureTolerance().getVerdict()) {
      case TOLERANT -> "any one node may fail";
      case NOT_TOLERANT -> "not every node may fail: " + reason;
      case UNKNOWN, UNRECOGNIZED -> "unknown whether any one node may fail: " + reason;
    };
  }

  private static String toleranceReason(SwarmStatus status) {
    return status.hasFailureTolerance()
        ? status.getFailureTolerance().getReason()
        : status.getAskedNode() + " runs an earlier version";
  }

  private static @Nullable Boolean anyNodeMayFail(SwarmStatus status) {
    return switch (status.getFailureTolerance().getVerdict()) {
      case TOLERANT -> true;
      case NOT_TOLERANT -> false;
      case UNKNOWN, UNRECOGNIZED -> null;
    };
  }

  /// Prints the status as text: the summary, the failure tolerance, the cluster's details, the node
  /// table, the warnings and the pending steps.
  static void write(Terminal terminal, SwarmStatus status) {
    var colours = new Colours(terminal);
    var verdict = summary(status);
    terminal.out().println(isEditable(status) ? verdict : colours.bad(verdict));
    terminal.out().println(toleranceLine(status));
    status.getProblemsList().stream()
        .filter(problem -> problem.getSeverity() == ClusterProblem.Severity.CRITICAL)
        .map(problem -> "critical: %s (%s)".formatted(problem.getTitle(), problem.getSubject()))
        .distinct()
        .forEach(line -> terminal.out().println(colours.bad(Printable.of(line))));
    terminal.out().println();
    COLUMNS.printDetails(terminal, status);
    terminal.out().println();
    NodeColumns.COLUMNS.printTable(terminal, NodeColumns.rows(status));
    for (String warning : status.getWarningsList()) {
      terminal.out().println(colours.warning("warning: " + Printable.of(warning)));
    }
    for (var step : status.getPending().getStepsList()) {
      terminal.out().println(Printable.of(pendingLine(step)));
    }
  }

  private static String pendingLine(PendingSummary.Entry step) {
    var zones = String.join(", ", step.getFirstZonesList());
    int more = step.getZoneCount() - step.getFirstZonesCount();
    return "pending: %s, for %s%s; see %s"
        .formatted(
            step.getTitle(),
            zones,
            more > 0 ? " and " + Plural.of(more, "more zone") : "",
            step.getZoneCount() == 1
                ? ShellCommand.of("swarmctl dnssec status", zones)
                : "swarmctl zone list --pending");
  }

  /// Writes the status as one JSON object.
  static void write(JsonOutput json, SwarmStatus status) {
    json.object();
    COLUMNS.fields(json, status);
    json.field("editable", isEditable(status));
    json.field("any_node_may_fail", anyNodeMayFail(status));
    json.field("any_node_may_fail_reason", Cells.orNull(toleranceReason(status)));
    NodeColumns.COLUMNS.array(json, "nodes", NodeColumns.rows(status));
    WARNINGS.array(json, "warning_details", status.getWarningDetailsList());
    if (status.getProblemsCount() == 0 && status.getWarningsCount() > 0) {
      // An earlier release has replied, and an empty list would claim that all is well.
      json.field("problems", null);
    } else {
      PROBLEMS.array(json, "problems", status.getProblemsList());
    }
    if (status.hasPending()) {
      PENDING.array(json, "pending", status.getPending().getStepsList());
    } else {
      json.field("pending", null);
    }
    JOBS.array(json, "jobs", status.getJobsList());
    json.field("warnings", List.copyOf(status.getWarningsList()));
    json.endObject().end();
  }
}

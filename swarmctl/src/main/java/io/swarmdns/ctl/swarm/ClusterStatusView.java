package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.node.NodeColumns;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.JobInfo;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.PendingSummary;
import io.swarmdns.proto.StatusWarning;
import io.swarmdns.proto.SwarmStatus;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The fields of the cluster's status, and its JSON output.
final class ClusterStatusView {
  static final Columns<SwarmStatus> COLUMNS =
      Columns.<SwarmStatus>none()
          .with("CLUSTER ID", "swarm", SwarmStatus::getSwarm)
          .with("REPORTED BY", "asked_node", SwarmStatus::getAskedNode)
          .with("LEADER", "leader", status -> Cells.orNull(status.getLeader()))
          .with("TERM", "term", SwarmStatus::getTerm)
          .with("COMMIT INDEX", "committed_index", SwarmStatus::getCommittedIndex)
          .with("FEATURE LEVEL", "feature_level", ClusterStatusView::featureLevel)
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

  private ClusterStatusView() {}

  private static @Nullable Integer featureLevel(SwarmStatus status) {
    return status.getFeatureLevel() == 0 ? null : status.getFeatureLevel();
  }

  private static long voters(SwarmStatus status) {
    return status.getNodesList().stream()
        .map(NodeStatus::getVote)
        .filter(vote -> vote == NodeStatus.Vote.VOTER || vote == NodeStatus.Vote.LEADER)
        .count();
  }

  private static @Nullable Boolean anyNodeMayFail(SwarmStatus status) {
    return switch (status.getFailureTolerance().getVerdict()) {
      case TOLERANT -> true;
      case NOT_TOLERANT -> false;
      case UNKNOWN, UNRECOGNIZED -> null;
    };
  }

  /// Writes the status as one JSON object.
  static void write(JsonOutput json, SwarmStatus status) {
    json.object();
    COLUMNS.fields(json, status);
    json.field("editable", status.getVerdict().getEditable());
    json.field("any_node_may_fail", anyNodeMayFail(status));
    json.field("any_node_may_fail_reason", Cells.orNull(status.getFailureTolerance().getReason()));
    NodeColumns.COLUMNS.array(json, "nodes", NodeColumns.rows(status));
    WARNINGS.array(json, "warning_details", status.getWarningDetailsList());
    PROBLEMS.array(json, "problems", status.getProblemsList());
    PENDING.array(json, "pending", status.getPending().getStepsList());
    JOBS.array(json, "jobs", status.getJobsList());
    json.field("warnings", List.copyOf(status.getWarningsList()));
    json.endObject().end();
  }
}

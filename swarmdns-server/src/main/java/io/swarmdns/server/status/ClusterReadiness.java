package io.swarmdns.server.status;

import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.server.querylog.JsonText;
import java.util.List;
import java.util.Locale;

/// The cluster part of the `/ready` response.
///
/// @param summary the node's current cluster state
/// @param warnings the problems that need an operator's attention
public record ClusterReadiness(ClusterSummary summary, List<String> warnings) {
  public ClusterReadiness {
    warnings = List.copyOf(warnings);
  }

  /// Appends the JSON object that is described in docs/reference/monitoring.md.
  void append(StringBuilder json, NodeState phase) {
    json.append("{\"phase\":\"").append(phase).append("\",\"leader\":");
    JsonText.quote(json, summary.leader());
    json.append(",\"leader_silent_seconds\":").append(summary.leaderSilentSeconds());
    json.append(",\"zones_expired\":").append(summary.zonesExpired());
    json.append(",\"role\":");
    JsonText.quote(json, summary.role());
    json.append(",\"voters\":");
    list(json, summary.voters());
    json.append(",\"log\":");
    JsonText.quote(json, summary.log().name().toLowerCase(Locale.ROOT));
    json.append(",\"log_detail\":");
    JsonText.quote(json, summary.logDetail());
    json.append(",\"warnings\":");
    list(json, warnings);
    json.append('}');
  }

  private static void list(StringBuilder json, Iterable<String> texts) {
    json.append('[');
    String separator = "";
    for (var text : texts) {
      json.append(separator);
      JsonText.quote(json, text);
      separator = ",";
    }
    json.append(']');
  }
}

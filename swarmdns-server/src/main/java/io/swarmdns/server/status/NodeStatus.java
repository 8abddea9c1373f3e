package io.swarmdns.server.status;

import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.server.querylog.JsonText;
import java.util.List;
import java.util.Optional;

/// The node's status, as reported by `/ready` and `/serving`.
///
/// @param canAnswer whether the node is READY, or can answer although it is behind or has no leader
/// @param zonesServed the number of zones that the node serves
/// @param zonesFailed the number of zones for which the latest zone file was rejected
/// @param failed the first [#FAILED_MAX] of the failed zones
/// @param cluster empty if the node has no replicated log or has not joined its cluster yet
public record NodeStatus(
    NodeState state,
    boolean canAnswer,
    int zonesServed,
    int zonesFailed,
    List<FailedZone> failed,
    Optional<ClusterReadiness> cluster) {
  /// The maximum number of failed zones that are listed by name.
  public static final int FAILED_MAX = 100;

  /// Creates the status of a node that has no cluster state to report.
  public NodeStatus(NodeState state, int zonesServed, int zonesFailed, List<FailedZone> failed) {
    this(state, state == NodeState.READY, zonesServed, zonesFailed, failed, Optional.empty());
  }

  public NodeStatus {
    failed = failed.stream().limit(FAILED_MAX).toList();
  }

  /// A zone that could not be loaded.
  ///
  /// @param zone the zone's name
  /// @param problem the first error, with file and line
  public record FailedZone(String zone, String problem) {}

  /// Returns whether queries should be sent to this node: the node is in the state READY, and not
  /// all of its zones have expired.
  boolean isReady() {
    return state == NodeState.READY && isServing();
  }

  /// Like [#isReady], but also true for a node that is behind the leader or has none.
  boolean isServing() {
    int expired = cluster.map(each -> each.summary().zonesExpired()).orElse(0);
    return canAnswer && (expired == 0 || expired < zonesServed);
  }

  /// Returns the status of a node that should receive no queries, because it cannot relay them.
  public NodeStatus withdrawn() {
    return new NodeStatus(state, false, zonesServed, zonesFailed, failed, cluster);
  }

  /// Returns the JSON object that is described in docs/reference/monitoring.md.
  public String json() {
    var json = new StringBuilder(128);
    json.append("{\"state\":\"").append(state).append("\",\"zones_served\":").append(zonesServed);
    json.append(",\"zones_failed\":").append(zonesFailed).append(",\"failed\":[");
    String separator = "";
    for (var each : failed) {
      json.append(separator).append("{\"zone\":");
      JsonText.quote(json, each.zone());
      json.append(",\"problem\":");
      JsonText.quote(json, each.problem());
      json.append('}');
      separator = ",";
    }
    json.append(']');
    if (cluster.isPresent()) {
      cluster.get().append(json.append(",\"swarm\":"), state);
    }
    return json.append("}\n").toString();
  }
}

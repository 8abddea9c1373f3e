package io.swarmdns.admin.node;

import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.ClusterVerdict;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.system.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides what still works in a cluster. swarmctl and the web page show the result unchanged.
///
/// The texts contain no durations, because a status stream sends an update for every difference.
public record StatusVerdict(SwarmStatus status) {
  private static final int NODES_NAMED_MAX = 3;
  private static final int GROUPS_NAMED_MAX = 10;

  /// The reason why no zone can be changed through the responding node.
  public enum Obstacle {
    NO_LEADER,
    LEADER_UNREACHABLE,
    LEADER_DISK_FULL,
    LEADER_STALLED,
    BELOW_FLOOR
  }

  ClusterVerdict toMessage() {
    return ClusterVerdict.newBuilder()
        .setEditable(obstacle().isEmpty())
        .setUnreachable(unreachable())
        .setChanges(changes())
        .setService(service())
        .setTolerance(tolerance())
        .build();
  }

  public Optional<Obstacle> obstacle() {
    var leader =
        status.getNodesList().stream()
            .filter(node -> node.getVote() == NodeStatus.Vote.LEADER)
            .findFirst();
    if (leader.isEmpty()) {
      return Optional.of(Obstacle.NO_LEADER);
    }
    if (isSilent(leader.get())) {
      return Optional.of(Obstacle.LEADER_UNREACHABLE);
    }
    if (status.getFeatureLevel() < FeatureLevel.FLOOR) {
      return Optional.of(Obstacle.BELOW_FLOOR);
    }
    if (leader.get().getMetadata().getDiskFull()) {
      return Optional.of(Obstacle.LEADER_DISK_FULL);
    }
    return status.getStalledGroupsList().contains(0)
        ? Optional.of(Obstacle.LEADER_STALLED)
        : Optional.empty();
  }

  private String unreachable() {
    var names =
        status.getNodesList().stream()
            .filter(StatusVerdict::isSilent)
            .map(node -> node.getMetadata().getName())
            .toList();
    if (names.isEmpty()) {
      return "";
    }
    var subject =
        names.size() > NODES_NAMED_MAX ? Plural.of(names.size(), "node") : String.join(", ", names);
    return subject + (names.size() == 1 ? " is unreachable" : " are unreachable");
  }

  private String service() {
    boolean areAllEditable = obstacle().isEmpty() && limits().isEmpty();
    if (status.getZones() == 0) {
      return "There are no zones yet." + (areAllEditable ? "" : " " + changes() + ".");
    }
    var outage = outage();
    if (outage.isPresent()) {
      return outage.get() + ". " + changes() + ".";
    }
    boolean isDegraded = !areAllEditable || !unreachable().isEmpty();
    var answered = answeredZones() + (isDegraded ? " still answered" : " answered");
    return answered + (areAllEditable ? ", and can be changed." : ". " + changes() + ".");
  }

  /// Returns a statement about the zones that are not answered, if there are any.
  private Optional<String> outage() {
    if (status.getExpiredZones() > 0) {
      return Optional.of(
          Plural.of(
                  status.getExpiredZones(),
                  "zone has expired, and queries for it",
                  "zones have expired, and queries for them")
              + " get SERVFAIL");
    }
    boolean isGroupLost = !status.getGroupsWithoutLeaderList().stream().allMatch(this::isServed);
    return isGroupLost || has(ProblemKind.NO_HOLDER)
        ? Optional.of("Some zones are not answered")
        : Optional.empty();
  }

  /// A group needs no leader to answer queries. Every node except a witness serves group 0.
  private boolean isServed(int group) {
    return status.getNodesList().stream()
        .filter(node -> !isSilent(node) && node.getRole() != Role.WITNESS)
        .anyMatch(node -> group == 0 || hasReadyCopy(node, group));
  }

  private static boolean hasReadyCopy(NodeStatus node, int group) {
    return node.getMetadata().getGroupsList().stream()
        .anyMatch(held -> held.getGroup() == group && held.getReady());
  }

  private String answeredZones() {
    if (has(ProblemKind.PRIMARIES)) {
      return "All primary zones are"; // A secondary zone that cannot be refreshed may have expired.
    }
    return status.getZones() == 1
        ? "The zone is"
        : "All " + Plural.of(status.getZones(), "zone") + " are";
  }

  private String changes() {
    var obstacle = obstacle();
    if (obstacle.isPresent()) {
      return describe(obstacle.get());
    }
    var limits = limits();
    return limits.isEmpty()
        ? "All zones can be changed"
        : "Zones can be changed, " + String.join("; ", limits);
  }

  /// A node that does not reach a leader may be cut off from a working cluster, so the statement is
  /// then only about that node.
  private String describe(Obstacle obstacle) {
    var notHere = status.getAskedNode() + " cannot accept changes, because it ";
    var nowhere = "No zone can be changed, because ";
    var leader = "the leader " + status.getLeader();
    return switch (obstacle) {
      case NO_LEADER -> notHere + "knows of no leader";
      case LEADER_UNREACHABLE -> notHere + "cannot reach " + leader;
      case LEADER_DISK_FULL -> nowhere + "the disk of " + leader + " is full";
      case LEADER_STALLED -> nowhere + leader + " cannot receive or commit changes";
      case BELOW_FLOOR -> nowhere + "the cluster still has the feature level of an old version";
    };
  }

  private List<String> limits() {
    var limits = new ArrayList<String>();
    if (status.getGroupsWithoutLeaderCount() > 0) {
      limits.add(exceptGroups("without a leader", status.getGroupsWithoutLeaderList()));
    }
    if (status.getStalledGroupsCount() > 0) {
      limits.add(exceptGroups("that are stalled", status.getStalledGroupsList()));
    }
    if (has(ProblemKind.KEY_SEAL)) {
      limits.add("except for signed zones");
    }
    if (has(ProblemKind.ZONE_MOVE)) {
      limits.add("but some changes fail in zones whose move has stalled");
    }
    var cutOff =
        problems(ProblemKind.LEADER_LINK)
            .flatMap(problem -> problem.getNodesList().stream())
            .distinct()
            .toList();
    if (!cutOff.isEmpty()) {
      limits.add("but some changes fail at " + String.join(", ", cutOff));
    }
    return limits;
  }

  private static String exceptGroups(String condition, List<Integer> groups) {
    var named = groups.stream().limit(GROUPS_NAMED_MAX).map(String::valueOf).toList();
    int more = groups.size() - named.size();
    return "except for zones in placement groups %s: %s%s"
        .formatted(condition, String.join(", ", named), more > 0 ? " and " + more + " more" : "");
  }

  private String tolerance() {
    boolean isDegraded = !unreachable().isEmpty();
    var reason = status.getFailureTolerance().getReason();
    return switch (status.getFailureTolerance().getVerdict()) {
      case TOLERANT -> isDegraded ? "Any one further node may fail." : "Any one node may fail.";
      case NOT_TOLERANT ->
          (isDegraded ? "Another" : "A") + " node failure is not tolerated: " + reason + ".";
      case UNKNOWN, UNRECOGNIZED -> "It is unknown whether a node may fail: " + reason + ".";
    };
  }

  private boolean has(ProblemKind kind) {
    return problems(kind).findAny().isPresent();
  }

  private Stream<ClusterProblem> problems(ProblemKind kind) {
    return status.getProblemsList().stream().filter(each -> each.getCode().equals(kind.code()));
  }

  private static boolean isSilent(NodeStatus node) {
    return node.getLiveness() == NodeStatus.Liveness.SILENT;
  }
}

package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Vote;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the placement groups whose voters or copies tolerate fewer failures than an operator would
/// expect.
record VoterWarnings(AdminContext context, SwarmStatus status, List<GroupQuorum> quorums) {
  /// Returns the voters of group 0.
  static List<NodeMetadata> voters(SwarmStatus status) {
    return status.getNodesList().stream()
        .filter(node -> node.getVote() == Vote.VOTER || node.getVote() == Vote.LEADER)
        .map(NodeStatus::getMetadata)
        .toList();
  }

  List<Problem> all() {
    var warnings = new ArrayList<Problem>();
    var voters = voters(status);
    var health = context.log().status().health();
    // Skip these checks if the log is not running, because the voters are then unknown, or if disk
    // space is low, because no node can then be added.
    if (!voters.isEmpty() && health.isRunning() && !(health instanceof LogHealth.DiskShortage)) {
      warnings.addAll(ofCount(voters.size()));
      warnings.addAll(ofRegions(voters));
    }
    warnings.addAll(ofHandovers(voters));
    ofCopies().ifPresent(warnings::add);
    return warnings;
  }

  private Optional<Problem> ofCopies() {
    int wanted = context.clusterSettings().copies();
    var groups =
        quorums.stream()
            .filter(quorum -> quorum.placed().getFounded())
            .filter(quorum -> quorum.readyPrimaries().size() < wanted)
            .map(GroupQuorum::group)
            .toList();
    if (groups.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            ProblemKind.FEW_COPIES,
            "fewer copies of %s are ready than the configured %d"
                .formatted(describe(groups), wanted)));
  }

  private List<Problem> ofCount(int count) {
    var warnings = new ArrayList<Problem>();
    int wanted = status.getWantedVoters();
    if (count < wanted) {
      warnings.add(
          new Problem(
              ProblemKind.FEW_VOTERS,
              "the cluster has only " + count + " of the desired " + wanted + " voters",
              Remedy.of("Add primary nodes or witnesses (swarmctl token create)")));
    }
    if (count % 2 == 0) {
      warnings.add(
          new Problem(
              ProblemKind.EVEN_VOTERS,
              "the cluster has %s voters, and an even number tolerates no more failures than %s"
                  .formatted(count, count - 1),
              Remedy.of("Add a primary node or a witness")));
    }
    if (wanted > Settings.EMPTY.wantedVoters() && count >= wanted) {
      ofSmallGroups(GroupRoster.tooSmallFor(context.clusterSettings(), wanted), wanted)
          .ifPresent(warnings::add);
    }
    return warnings;
  }

  /// Names the groups that have too few nodes for the wanted number of voters.
  static Optional<Problem> ofSmallGroups(List<Integer> groups, int voters) {
    if (groups.isEmpty()) {
      return Optional.empty();
    }
    var copies = groups.equals(List.of(0)) ? "" : ", and check --copies of swarmctl group spread";
    return Optional.of(
        new Problem(
            ProblemKind.SMALL_GROUPS,
            "too few nodes for %d voters in %s".formatted(voters, describe(groups)),
            Remedy.of("Add primary nodes or witnesses", copies)));
  }

  private List<Problem> ofHandovers(List<NodeMetadata> voters) {
    var enrolled = context.clusterSettings().nodes();
    return Stream.concat(
            voters.stream().map(NodeMetadata::getName),
            quorums.stream().flatMap(quorum -> quorum.possibleVoters().stream()))
        .distinct()
        .filter(
            name -> enrolled.getOrDefault(name, EnrolledNode.getDefaultInstance()).getNonVoting())
        .map(name ->
            new Problem(
                    ProblemKind.VOTE_HANDOVER,
                    "node " + name + " is still handing over its votes",
                    Remedy.of("Wait before you scale down"))
                .about("node " + name))
        .toList();
  }

  private List<Problem> ofRegions(List<NodeMetadata> voters) {
    var regions = voters.stream().map(NodeMetadata::getRegion).distinct().toList();
    if (voters.size() > 1 && regions.size() == 1) {
      return List.of(
          new Problem(
              ProblemKind.ONE_REGION,
              "all voters are in one region (%s), so no changes are possible if that region fails"
                  .formatted(regions.getFirst()),
              Remedy.of("Add a primary node or a witness in another region")));
    }
    var byGroup = new TreeMap<Integer, List<String>>();
    byGroup.put(0, voters.stream().map(NodeMetadata::getName).toList());
    quorums.forEach(quorum -> byGroup.put(quorum.group(), quorum.voters()));
    return ofRegionMajorities(byGroup);
  }

  /// Returns a warning for each region whose failure would leave a group with several voters
  /// without a majority.
  ///
  /// @param voters the names of each group's voters
  private List<Problem> ofRegionMajorities(Map<Integer, List<String>> voters) {
    var regions =
        status.getNodesList().stream()
            .filter(node -> !node.getNeverHeard())
            .map(NodeStatus::getMetadata)
            .collect(
                Collectors.groupingBy(
                    NodeMetadata::getRegion,
                    TreeMap::new,
                    Collectors.mapping(NodeMetadata::getName, Collectors.toSet())));
    var warnings = new ArrayList<Problem>();
    regions.forEach((region, nodes) -> {
      var groups =
          voters.entrySet().stream()
              .filter(group -> hasMajority(nodes, group.getValue()))
              .map(Map.Entry::getKey)
              .toList();
      if (!groups.isEmpty()) {
        warnings.add(
            new Problem(
                ProblemKind.REGION_MAJORITY,
                "region %s has a majority of the voters of %s, so changes stop if that region fails"
                    .formatted(region, describe(groups)),
                Remedy.of("Run primary nodes or witnesses in three regions")));
      }
    });
    return warnings;
  }

  private static boolean hasMajority(Set<String> nodes, List<String> voters) {
    return voters.size() > 1 && voters.stream().filter(nodes::contains).count() > voters.size() / 2;
  }

  private static String describe(List<Integer> groups) {
    return (groups.size() == 1 ? "placement group " : "placement groups ")
        + groups.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}

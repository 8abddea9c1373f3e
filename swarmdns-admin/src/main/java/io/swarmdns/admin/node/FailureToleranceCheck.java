package io.swarmdns.admin.node;

import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.GroupQuorum.Holder;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.FailureTolerance;
import io.swarmdns.proto.FailureTolerance.Verdict;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.QuorumReport;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Determines whether all zones can still be queried and changed if any one more node fails. After
/// that failure, each placement group needs a ready copy that answers queries, and a majority of
/// working voters that includes a primary node. Only the present state counts: a node that could
/// take over a vote or a copy later does not.
record FailureToleranceCheck(Settings settings, GroupQuorum.Gossip gossip) {
  private static final FailureTolerance TOLERANT = result(Verdict.TOLERANT, "");

  /// @param log the status of this node's log of group 0
  FailureTolerance evaluate(SwarmStatus status, LogStatus log) {
    // Such a node may be cut off from a healthy cluster, and its list of voters may be outdated.
    if (status.getLeader().isEmpty() || !log.health().isRunning()) {
      return result(Verdict.UNKNOWN, status.getAskedNode() + " is not in contact with a leader");
    }
    var results = new ArrayList<FailureTolerance>();
    results.add(ofRootGroup(status, log));
    GroupQuorum.all(settings, gossip).forEach(group -> results.add(ofPlacedGroup(group)));
    for (int group : status.getStalledGroupsList()) {
      results.add(notTolerant(describe(group) + " is stalled"));
    }
    return first(results, Verdict.NOT_TOLERANT)
        .or(() -> first(results, Verdict.UNKNOWN))
        .orElse(TOLERANT);
  }

  private static Optional<FailureTolerance> first(List<FailureTolerance> results, Verdict verdict) {
    return results.stream().filter(result -> result.getVerdict() == verdict).findFirst();
  }

  private FailureTolerance ofRootGroup(SwarmStatus status, LogStatus log) {
    // The log also counts the former peer ID of a node that has lost its log, which cannot vote.
    long voterCount = log.members().stream().filter(member -> member.vote().isVoting()).count();
    var voters = VoterWarnings.voters(status).stream().map(NodeMetadata::getName).toList();
    return ofVoters(
        GroupQuorum.of(settings, 0, gossip), voterCount, holder -> voters.contains(holder.name()));
  }

  private static FailureTolerance ofPlacedGroup(GroupQuorum group) {
    var subject = describe(group.group());
    var ready = group.readyCopies();
    var answering = ready.stream().filter(holder -> holder.role() != Role.WITNESS).toList();
    if (answering.isEmpty()) {
      return notTolerant(subject + " has no ready copy");
    }
    if (answering.size() == 1) {
      return notTolerant(answering.getFirst().name() + " has the only ready copy of " + subject);
    }
    for (var holder : ready) {
      if (group.report(holder).isEmpty()) {
        return result(Verdict.UNKNOWN, holder.name() + " does not report its vote in " + subject);
      }
    }
    return ofVoters(
        group,
        group.voterCount(),
        holder -> group.report(holder).filter(FailureToleranceCheck::isActiveVoter).isPresent());
  }

  private static boolean isActiveVoter(QuorumReport report) {
    return report.getVotes() && !report.getLeaderless() && report.getHaltedIndex() == 0;
  }

  private static FailureTolerance ofVoters(
      GroupQuorum group, long voterCount, Predicate<Holder> votes) {
    var subject = describe(group.group());
    var working =
        group.readyCopies().stream()
            .filter(votes)
            .filter(holder -> holder.metadata().filter(NodeMetadata::getDiskFull).isEmpty())
            .toList();
    if (voterCount == 1 && working.size() == 1) {
      return notTolerant(working.getFirst().name() + " is the only voter of " + subject);
    }
    long majority = voterCount / 2 + 1;
    if (working.size() <= majority) {
      return notTolerant(
          "%s has no voter to spare (voters: %d, required: %d, working: %d)"
              .formatted(subject, voterCount, majority, working.size()));
    }
    // A witness votes, but does not keep the leadership.
    if (working.stream().filter(holder -> holder.role() == Role.PRIMARY).count() < 2) {
      return notTolerant(subject + " has fewer than two primary nodes among its working voters");
    }
    return TOLERANT;
  }

  private static String describe(int group) {
    return group == 0 ? "the cluster" : "placement group " + group;
  }

  private static FailureTolerance notTolerant(String reason) {
    return result(Verdict.NOT_TOLERANT, reason);
  }

  private static FailureTolerance result(Verdict verdict, String reason) {
    return FailureTolerance.newBuilder().setVerdict(verdict).setReason(reason).build();
  }
}

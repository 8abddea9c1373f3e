package io.swarmdns.admin.node;

import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.NodeTable;
import io.swarmdns.admin.zone.GroupHandlerRegistry;
import io.swarmdns.admin.zone.GroupHandlers;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemList;
import io.swarmdns.authority.problem.ProblemMessages;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.peer.identity.ClusterId;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.Trail;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.routing.relay.PeerPheromone;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the cluster status as this node sees it: the enrolled nodes, their liveness, votes and
/// replication progress, and the warnings. Thread-safe.
///
/// @param startedMillis the time at which this node started to receive gossip
record StatusReport(
    AdminContext context,
    NodeTable nodes,
    GroupHandlerRegistry groupHandlers,
    StatusSources sources,
    StatusWarnings collector,
    ProblemList problemList,
    long startedMillis) {

  SwarmStatus build() {
    var quorums = GroupQuorum.all(context.clusterSettings(), nodes::holder);
    var facts = withoutWarnings(quorums);
    var warnings = collector.of(facts, quorums);
    var tolerance =
        new FailureToleranceCheck(context.clusterSettings(), nodes::holder)
            .evaluate(facts, context.log().status());
    var status = facts.toBuilder().setFailureTolerance(tolerance);
    for (var warning : warnings) {
      status.addWarnings(ProblemMessages.toSentence(warning));
      status.addWarningDetails(ProblemMessages.toWarning(warning));
    }
    for (var problem : problemList.update(warnings, facts.getTimeMillis())) {
      status.addProblems(ProblemMessages.toClusterProblem(problem));
    }
    return status.setVerdict(new StatusVerdict(status.build()).toMessage()).build();
  }

  List<Problem> problems() {
    var quorums = GroupQuorum.all(context.clusterSettings(), nodes::holder);
    var facts = withoutWarnings(quorums);
    return problemList.update(collector.of(facts, quorums), facts.getTimeMillis());
  }

  private SwarmStatus withoutWarnings(List<GroupQuorum> quorums) {
    var log = context.log().status();
    var settings = context.clusterSettings();
    var leader = context.rootGroup().reachableLeader().orElse("");
    var held = groupHandlers.all();
    var status =
        SwarmStatus.newBuilder()
            .setSwarm(ClusterId.of(context.rootCertificate()))
            .setAskedNode(context.node())
            .setQueries(context.nodeInfo().queries().getAsLong())
            .setLeader(leader)
            .setTerm(log.term())
            .setFeatureLevel(settings.featureLevel())
            .setTimeMillis(context.clock().millis())
            .addAllGroupsWithoutLeader(
                Stream.concat(
                        held.stream()
                            .map(GroupHandlers::group)
                            .filter(group -> group.reachableLeader().isEmpty())
                            .map(GroupContext::number),
                        quorums.stream().filter(GroupQuorum::isLeaderless).map(GroupQuorum::group))
                    .distinct()
                    .sorted()
                    .toList())
            .setCommittedIndex(lastEditIndex(log))
            .setZones(zoneCount(settings))
            .setRecords(held.stream().mapToLong(handlers -> handlers.index().records()).sum())
            .setWantedVoters(settings.wantedVoters())
            .setLeaderSilentSeconds(context.store().silentSeconds())
            .setExpiredZones(
                held.stream()
                    .mapToLong(handlers -> handlers.group().store().expiredZones().size())
                    .sum());
    settings
        .nodes()
        .forEach((name, enrolled) -> status.addNodes(node(name, enrolled, log, leader)));
    for (var handlers : held) {
      if (handlers.group().log().status().isLeader()) {
        status.addLedGroups(handlers.group().number());
      }
    }
    var unreachable =
        Stream.concat(Stream.of(0), settings.groups().keySet().stream())
            .filter(this::cannotForward);
    status.addAllStalledGroups(
        Stream.concat(
                unreachable,
                status.getNodesList().stream()
                    .filter(node -> node.getLiveness() != NodeStatus.Liveness.SILENT)
                    .flatMap(node -> node.getMetadata().getStalledGroupsList().stream()))
            .distinct()
            .sorted()
            .toList());
    sources.pheromones().get().forEach(pheromone -> status.addTrails(pheromone(pheromone)));
    for (var job : sources.jobs().get()) {
      var info =
          status
              .addJobsBuilder()
              .setName(job.name())
              .setBacklog(job.backlog())
              .setRunning(job.running());
      job.sinceLastSuccess().map(Duration::toMillis).ifPresent(info::setLastSuccessMillisAgo);
    }
    return status.build();
  }

  private boolean cannotForward(int group) {
    return groupHandlers
        .find(group)
        .map(held -> held.group().cannotForward().getAsBoolean())
        .orElseGet(() -> context.remoteGroups().isCutOffFrom(group));
  }

  /// Counts the zones of all placement groups. A zone that is moving to or from group 0 may be
  /// counted twice.
  private long zoneCount(Settings settings) {
    return context.store().current().size()
        + settings.placedZones().values().stream().filter(zone -> zone.getGroup() != 0).count();
  }

  /// Returns the index of the latest edit that this node or the leader has applied. The log's own
  /// commit index is unsuitable: it includes Raft's internal entries, which nodes never report as
  /// applied, so every node would appear to lag.
  private long lastEditIndex(LogStatus log) {
    long atLeader =
        log.leader().map(PeerIds::node).map(leader -> context.progress().index(leader)).orElse(-1L);
    return Math.max(0, Math.max(atLeader, context.state().position().index()));
  }

  private static Trail pheromone(PeerPheromone pheromone) {
    return Trail.newBuilder()
        .setNode(pheromone.name())
        .setConnected(pheromone.connected())
        .setExpectedMicros(pheromone.expectedMicros())
        .setNetworkMicros(pheromone.networkMicros())
        .setServiceMicros(pheromone.serviceMicros())
        .setQueue(pheromone.queue())
        .setOutstanding(pheromone.outstanding())
        .setFailureRate(pheromone.failureRate())
        .setEjected(pheromone.ejected())
        .setDraining(pheromone.draining())
        .setAnswers(pheromone.answers())
        .setFailures(pheromone.failures())
        .addAllGroups(pheromone.groups())
        .addAllLaggingGroups(pheromone.lagging())
        .build();
  }

  private NodeStatus node(String name, EnrolledNode enrolled, LogStatus log, String leader) {
    var heard = nodes.of(name);
    var metadata = heard.map(GossipNodeState::metadata);
    long lastHeard =
        heard
            .map(GossipNodeState::lastHeardMillis)
            .orElse(Math.max(startedMillis, enrolled.getEnrolledMillis()));
    boolean isAlive = heard.map(GossipNodeState::alive).orElse(false);
    return NodeStatus.newBuilder()
        .setMetadata(metadata.orElse(NodeMetadata.getDefaultInstance()).toBuilder().setName(name))
        .setNeverHeard(heard.isEmpty())
        .setRole(enrolled.getRole())
        .setDraining(enrolled.getDraining())
        .setLiveness(isAlive ? NodeStatus.Liveness.ALIVE_NODE : NodeStatus.Liveness.SILENT)
        .setLastHeardMillisAgo(Math.max(0, context.clock().monotonic().millis() - lastHeard))
        .setVote(name.equals(leader) ? NodeStatus.Vote.LEADER : vote(name, metadata, log))
        .setAppliedIndex(Math.max(0, context.progress().index(name)))
        .setDigestDiffers(context.progress().hasDiverged(name))
        .build();
  }

  /// Returns the node's role in the replicated log. A node that has lost its log and rejoined may
  /// be listed under two peer IDs for a while; only the current ID counts.
  private static NodeStatus.Vote vote(String name, Optional<NodeMetadata> heard, LogStatus log) {

    var peerId = heard.map(NodeMetadata::getLogPeerId).filter(id -> !id.isEmpty());
    return log.members().stream()
        .filter(member ->
            peerId
                .map(member.peerId()::equals)
                .orElseGet(() -> PeerIds.node(member.peerId()).equals(name)))
        .map(member -> member.vote().isVoting() ? NodeStatus.Vote.VOTER : NodeStatus.Vote.LISTENER)
        .max(Comparator.naturalOrder())
        .orElse(NodeStatus.Vote.NOT_IN_LOG);
  }
}

package io.swarmdns.cluster.recovery;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.replica.GroupRecovery;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.proto.BranchPoint;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.proto.RecoveryState;
import io.swarmdns.proto.StandingRequest;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.ratis.LogLostException;
import io.swarmdns.raft.ratis.RatisRecovery;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

/// Records a run of `swarmdnsd recover` in the [RecoveryFile]. The record is written before the log
/// is changed, so the node never runs as the only voter without it.
record RecoveryRecorder(ClusterFiles files, Identity identity) {
  /// Adds a record, unless an interrupted run has already added one.
  ///
  /// @param lastKeptIndex limits the branch point if the log is about to be cut
  void begin(Settings settings, long lastKeptIndex) throws IOException {
    var file = new RecoveryFile(files);
    if (file.state().getIncomplete() || files.isStandalone()) {
      return;
    }
    var subject = identity.subject();
    var end = RatisRecovery.end(files.log(), LogLocation.id(subject.cluster(), 0, 0));
    var others =
        end.members().stream()
            .filter(member -> !PeerIds.node(member.peerId()).equals(subject.name()))
            .toList();
    var recovery =
        RecoveryRecord.newBuilder()
            .setId(UUID.randomUUID().toString())
            .setNode(subject.name())
            .setTimeMillis(System.currentTimeMillis())
            .addAllLostVoters(lostVoters(others))
            .putGroups(
                0,
                branchPoint(
                    0,
                    new RatisRecovery.LogEnd(
                        end.term(), Math.min(end.index(), lastKeptIndex), end.members())));
    for (var group : settings.groups().entrySet()) {
      recovery.putGroups(
          group.getKey(), branchPoint(group.getKey(), group.getValue().getFounding()));
    }
    var addresses = new TreeSet<>(file.state().getFormerMembersList());
    others.forEach(member ->
        RecoveryMonitor.controlAddress(member).ifPresent(at -> addresses.add(at.toString())));
    file.write(
        RecoveryState.newBuilder()
            .addAllRecoveries(file.state().getRecoveriesList())
            .addRecoveries(recovery)
            .addAllFormerMembers(addresses)
            .setIncomplete(true));
  }

  /// Allows the node to start again, and returns the lost voters.
  List<String> complete() throws IOException {
    var file = new RecoveryFile(files);
    DurableFiles.delete(files.rejoinRequest());
    file.write(file.state().toBuilder().clearIncomplete());
    return file.last().getLostVotersList();
  }

  /// A voter has survived if it is running and has no leader.
  private List<String> lostVoters(List<LogMember> members) {
    var voters = members.stream().filter(member -> member.vote().isVoting()).toList();
    var survivors =
        standings(voters).stream()
            .filter(
                peer -> peer.reply().hasRecovery() && !peer.reply().getRecovery().getHasLeader())
            .map(NodeStatusClient.Standing::node)
            .toList();
    return voters.stream()
        .map(member -> PeerIds.node(member.peerId()))
        .filter(node -> !survivors.contains(node))
        .distinct()
        .sorted()
        .toList();
  }

  /// Returns the replies of the reachable members.
  List<NodeStatusClient.Standing> standings(Collection<LogMember> members) {
    var client = new NodeStatusClient(identity, InstantSource.system());
    return PeerPoller.callAll(
        members,
        member ->
            RecoveryMonitor.controlAddress(member)
                .flatMap(address ->
                    client.standing(address, StandingRequest.newBuilder().setRecovery("")))
                .filter(peer -> peer.node().equals(PeerIds.node(member.peerId()))));
  }

  private BranchPoint branchPoint(int group, int founding) throws IOException {
    var copy = new GroupRecovery.Copy(group, founding, files.group(group, founding));
    try {
      return branchPoint(
          founding, RatisRecovery.end(copy.log(), copy.logId(identity.subject().cluster())));
    } catch (LogLostException _) {
      return BranchPoint.newBuilder().setFounding(founding).build();
    }
  }

  private static BranchPoint branchPoint(int founding, RatisRecovery.LogEnd end) {
    return BranchPoint.newBuilder()
        .setFounding(founding)
        .setTerm(end.term())
        .setNextIndex(end.index() + 1)
        .build();
  }
}

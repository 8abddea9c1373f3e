package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.GroupAddRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupManagementRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupRemoveRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Authorizes the requests that make this node join or leave the Raft group.
///
/// The leader's [MemberChanger] sends both requests. They contain no sender ID, so only the
/// certificate identifies the caller. A request is accepted only in the exact form that a SwarmDNS
/// leader sends, and only from a plausible leader:
///
/// - **Join**: the request is for this log's group, does not format storage, lists this node as a
///   non-voting member, and lists the caller as a voter.
/// - **Leave**: the caller is the last leader known to this node, and is a voter in this node's
///   newest configuration.
///
/// The last known leader is accepted even after an election timeout. A leader stops sending entries
/// to a removed member once the change is committed, and on a busy machine the TLS handshake for
/// the leave request can take longer than the election timeout.
///
/// Known limitations:
///
/// - A node that is waiting to be added has no configuration, so it must trust the caller's list of
///   voters. Another cluster node could make it join a forged log with the same group ID, and would
///   then have to act as its leader. The real leader would find an existing log with conflicting
///   entries.
/// - A certificate identifies a node, not a peer ID. A node that rejoined after losing its log can
///   use both its old and its new peer ID.
/// - A node rejects a valid leave request if it has not seen a leader since it started, or has seen
///   a newer leader than the caller. A voter learns of its removal when it starts an election, and
///   its log stops. A non-voting member just loses contact with the leader. Both then query their
///   peers to check whether they were removed from the cluster. Until then they only retain their
///   data, and their votes are not counted.
/// - A leader can always remove members. These checks do not protect against the current leader,
///   nor against the previous leader until a new one is known.
final class GroupAccess {
  private final ByteString self;
  private final ByteString group;
  private final LogView logView;

  /// This node's current view of the log. Thread-safe.
  interface LogView {
    /// Returns the most recently known leader, or empty if no leader has been seen since startup.
    Optional<String> lastLeader();

    /// Returns the newest configuration, whether committed or not. Empty while this node has no
    /// log.
    Collection<LogMember> members();

    /// Called when this node has joined the Raft group, before the leader receives the response.
    void joined();
  }

  GroupAccess(RatisLogOptions options, LogView logView) {
    this.self = ByteString.copyFrom(options.peerId(), StandardCharsets.UTF_8);
    this.group = RaftGroupId.valueOf(options.group()).toByteString();
    this.logView = logView;
  }

  /// Returns the reason for rejecting the request, or empty if the request is allowed.
  Optional<String> denial(GroupManagementRequestProto request, PeerAccess.PeerPrincipal caller) {
    var envelope = request.getRpcRequest();
    if (!isOwnGroup(envelope.getRaftGroupId())) {
      return Optional.of("the request is for a different Raft group");
    }
    if (isMisaddressed(envelope)) {
      return Optional.of("the request is addressed to a different peer ID");
    }
    return switch (request.getOpCase()) {
      case GROUPADD -> joinDenial(request.getGroupAdd(), caller);
      case GROUPREMOVE -> leaveDenial(request.getGroupRemove(), caller);
      case OP_NOT_SET -> Optional.of("the request is neither a join request nor a leave request");
    };
  }

  /// Called after Ratis has executed an allowed request, before the response is sent.
  void onExecuted(GroupManagementRequestProto request) {
    if (request.hasGroupAdd()) {
      logView.joined();
    }
  }

  /// Returns whether a request is addressed to a peer ID other than this node's. Such a request is
  /// meant for a previous owner of this address: either this node under its former peer ID, or a
  /// node that has moved.
  boolean isMisaddressed(RaftRpcRequestProto request) {
    return !request.getReplyId().equals(self);
  }

  private Optional<String> joinDenial(GroupAddRequestProto add, PeerAccess.PeerPrincipal caller) {
    var peers = add.getGroup().getPeersList();
    var here = peers.stream().filter(peer -> peer.getId().equals(self)).toList();
    if (!isOwnGroup(add.getGroup().getGroupId())) {
      return Optional.of("the join request is for a different Raft group");
    }
    if (add.getFormat()) {
      return Optional.of("a join request must not format this node's log");
    }
    if (here.isEmpty() || here.stream().anyMatch(peer -> !has(peer, RaftPeerRole.LISTENER))) {
      return Optional.of("a join request must add this node as a non-voting member");
    }
    boolean votes =
        peers.stream()
            .anyMatch(peer -> has(peer, RaftPeerRole.FOLLOWER) && caller.isPeer(id(peer)));
    return votes
        ? Optional.empty()
        : Optional.of("the caller is not a voter in the configuration of its join request");
  }

  private Optional<String> leaveDenial(
      GroupRemoveRequestProto remove, PeerAccess.PeerPrincipal caller) {
    if (!isOwnGroup(remove.getGroupId())) {
      return Optional.of("the leave request is for a different Raft group");
    }
    if (!remove.getDeleteDirectory() || remove.getRenameDirectory()) {
      return Optional.of("a leave request must delete the log directory");
    }
    var leader = logView.lastLeader();
    if (leader.isEmpty()) {
      return Optional.of(
          "only the leader can remove this node, and this node has not seen a leader yet");
    }
    if (!caller.isPeer(leader.get())) {
      return Optional.of("only the leader, " + leader.get() + ", can remove this node");
    }
    boolean votes =
        logView.members().stream()
            .anyMatch(member -> member.vote().isVoting() && member.peerId().equals(leader.get()));
    return votes
        ? Optional.empty()
        : Optional.of("the caller is not a voter of the replicated log");
  }

  private boolean isOwnGroup(RaftGroupIdProto id) {
    return id.getId().equals(group);
  }

  private static String id(RaftPeerProto peer) {
    return peer.getId().toString(StandardCharsets.UTF_8);
  }

  /// Returns whether the peer has explicitly been given this role. Ratis treats a peer without a
  /// role as a voter, but SwarmDNS leaders always set the role.
  private static boolean has(RaftPeerProto peer, RaftPeerRole role) {
    return peer.hasStartupRole() && peer.getStartupRole() == role;
  }
}

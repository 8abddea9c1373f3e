package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import java.time.Duration;
import java.util.Collection;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// Builds the requests for Ratis servers. Thread-safe.
final class RatisRequests {
  private final ClientId client = ClientId.randomId();
  private final RaftPeerId self;
  private final RaftGroupId group;

  /// The call IDs of requests other than appends. They are negative, so they never collide with the
  /// call IDs of proposals.
  private final AtomicLong callId = new AtomicLong(Long.MIN_VALUE / 2);

  RatisRequests(String peerId, UUID group) {
    this.self = RatisPeers.id(peerId);
    this.group = RaftGroupId.valueOf(group);
  }

  RaftGroupId group() {
    return group;
  }

  /// @param entry the content, which must not be modified afterwards
  RaftClientRequest append(long entryCallId, byte[] entry) {
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(self)
        .setGroupId(group)
        .setCallId(entryCallId)
        .setType(RaftClientRequest.writeRequestType())
        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
        .build();
  }

  /// Builds a configuration change that takes effect only if the current members equal `before`.
  SetConfigurationRequest members(Collection<LogMember> before, Collection<LogMember> after) {
    var arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(RatisPeers.peers(before, true))
            .setListenersInCurrentConf(RatisPeers.peers(before, false))
            .setServersInNewConf(RatisPeers.peers(after, true))
            .setListenersInNewConf(RatisPeers.peers(after, false))
            .build();
    return new SetConfigurationRequest(client, self, group, callId.incrementAndGet(), arguments);
  }

  /// The request never formats the joiner's storage, so that a bug in the leader cannot destroy an
  /// existing log.
  GroupManagementRequest join(String joiner, Collection<LogMember> members) {
    return GroupManagementRequest.newAdd(
        client,
        RatisPeers.id(joiner),
        callId.incrementAndGet(),
        RatisPeers.group(group.getUuid(), members),
        false);
  }

  GroupManagementRequest leave(String leaver) {
    return GroupManagementRequest.newRemove(
        client, RatisPeers.id(leaver), callId.incrementAndGet(), group, true, false);
  }

  TransferLeadershipRequest transfer(String to, Duration timeout) {
    return new TransferLeadershipRequest(
        client, self, group, callId.incrementAndGet(), RatisPeers.id(to), timeout.toMillis());
  }

  /// Builds a request that makes the leader step down. The next leader, which may be the same node,
  /// starts with fresh leader state.
  TransferLeadershipRequest stepDown(Duration timeout) {
    return new TransferLeadershipRequest(
        client, self, group, callId.incrementAndGet(), null, timeout.toMillis());
  }

  /// Builds a request that makes Ratis poll the state machine for a snapshot, even if only one
  /// entry has been applied since the last snapshot.
  SnapshotManagementRequest snapshot(Duration timeout) {
    return SnapshotManagementRequest.newCreate(
        client, self, group, callId.incrementAndGet(), timeout.toMillis(), 1);
  }
}

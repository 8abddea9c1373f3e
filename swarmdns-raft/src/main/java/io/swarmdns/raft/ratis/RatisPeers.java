package io.swarmdns.raft.ratis;

import com.google.common.net.HostAndPort;
import io.swarmdns.raft.log.FollowerProgress;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.system.text.HostAndPortParser;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/// Converts between [LogMember]s and Ratis peers.
///
/// A witness is a Ratis voter with a lower priority. A Ratis leader automatically transfers
/// leadership to an up-to-date peer with a higher priority. An up-to-date peer also never votes for
/// a candidate with a lower priority than its own.
final class RatisPeers {
  private static final int VOTER_PRIORITY = 1;
  private static final int WITNESS_PRIORITY = 0;

  private RatisPeers() {}

  static RaftPeer peer(LogMember member) {
    return RaftPeer.newBuilder()
        .setId(member.peerId())
        .setAddress(address(member.host(), member.port()))
        .setPriority(member.vote() == Vote.VOTER ? VOTER_PRIORITY : WITNESS_PRIORITY)
        .setStartupRole(member.vote().isVoting() ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER)
        .build();
  }

  static RaftGroup group(UUID id, Collection<LogMember> members) {
    return RaftGroup.valueOf(
        RaftGroupId.valueOf(id), members.stream().map(RatisPeers::peer).toList());
  }

  /// Returns the voting members if `withVote` is true, and otherwise the non-voting members.
  static List<RaftPeer> peers(Collection<LogMember> members, boolean withVote) {
    return members.stream()
        .filter(member -> member.vote().isVoting() == withVote)
        .map(RatisPeers::peer)
        .toList();
  }

  static Set<LogMember> members(RaftConfiguration configuration) {
    var members = new TreeSet<LogMember>();
    for (var peer : configuration.getAllPeers(RaftPeerRole.FOLLOWER)) {
      members.add(member(peer, voteOf(peer.getPriority())));
    }
    for (var peer : configuration.getAllPeers(RaftPeerRole.LISTENER)) {
      members.add(member(peer, Vote.LISTENER));
    }
    return members;
  }

  static Set<LogMember> members(RaftConfigurationProto configuration) {
    var members = new TreeSet<LogMember>();
    for (var peer : configuration.getPeersList()) {
      members.add(member(peer, voteOf(peer.getPriority())));
    }
    for (var peer : configuration.getListenersList()) {
      members.add(member(peer, Vote.LISTENER));
    }
    return members;
  }

  private static Vote voteOf(int priority) {
    return priority >= VOTER_PRIORITY ? Vote.VOTER : Vote.WITNESS;
  }

  private static LogMember member(RaftPeer peer, Vote vote) {
    return member(peer.getId().toString(), peer.getAddress(), vote);
  }

  private static LogMember member(RaftPeerProto peer, Vote vote) {
    return member(peer.getId().toString(StandardCharsets.UTF_8), peer.getAddress(), vote);
  }

  private static LogMember member(String id, String address, Vote vote) {
    var parts = HostAndPortParser.parse(address).filter(HostAndPort::hasPort);
    if (parts.isEmpty()) {
      throw new IllegalArgumentException("member " + id + " has an invalid address: " + address);
    }
    return new LogMember(id, parts.get().getHost(), parts.get().getPort(), vote);
  }

  private static String address(String host, int port) {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  static RaftPeerId id(String peerId) {
    return RaftPeerId.valueOf(peerId);
  }

  /// Returns the time since the last message from the leader, or empty if no leader is known. No
  /// leader is known to a candidate, or to a follower that no leader has contacted yet. A
  /// non-voting member remembers its last leader indefinitely, so the time keeps growing if that
  /// leader fails.
  static OptionalLong leaderContactMillis(RaftServer.Division division) {
    var info = division.getInfo();
    if (info.isLeader()) {
      return OptionalLong.of(0);
    }
    var role = info.getRoleInfoProto();
    return info.getLeaderId() == null || !role.hasFollowerInfo()
        ? OptionalLong.empty()
        : OptionalLong.of(role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs());
  }

  /// Returns the leader's view of each other member's progress, by peer ID.
  static Map<String, FollowerProgress> followers(RaftServer.Division division) {
    var followers = new TreeMap<String, FollowerProgress>();
    long[] matches = division.getInfo().getFollowerMatchIndices();
    var heard = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    // The match indexes and the contact times come from the same list of followers, which can
    // change between the two reads.
    if (matches != null && matches.length == heard.size()) {
      for (int i = 0; i < matches.length; i++) {
        followers.put(
            heard.get(i).getId().getId().toStringUtf8(),
            new FollowerProgress(matches[i], heard.get(i).getLastRpcElapsedTimeMs()));
      }
    }
    return followers;
  }
}

package io.swarmdns.raft.log;

import java.util.Comparator;

/// A member of the log's Raft configuration.
///
/// @param peerId the member's ID. It is never reused, not even by the same node after losing its
///   log
/// @param host the host name or IP address of the member's log port
/// @param port 1 to 65535, or 0 for a standalone node, which has no log port
public record LogMember(String peerId, String host, int port, Vote vote)
    implements Comparable<LogMember> {
  private static final Comparator<LogMember> ORDER =
      Comparator.comparing(LogMember::peerId)
          .thenComparing(LogMember::host)
          .thenComparingInt(LogMember::port)
          .thenComparing(LogMember::vote);

  private static final int PEER_ID_LENGTH_MAX = 100;
  private static final int HOST_LENGTH_MAX = 255;

  /// A member's role in elections and quorums.
  public enum Vote {
    /// A member that votes and can become the leader.
    VOTER,
    /// A member that votes and can be elected, but then transfers its leadership as soon as a
    /// [#VOTER] is up to date. Used for nodes that serve no clients, and for nodes that are about
    /// to leave.
    WITNESS,
    /// A non-voting member, which receives all entries but never votes or leads.
    LISTENER;

    /// Returns whether a member with this role counts towards the quorum.
    public boolean isVoting() {
      return this != LISTENER;
    }
  }

  /// @throws IllegalArgumentException if the length of the peer ID or host, or the port, is out of
  ///   range
  public LogMember {
    if (peerId.isEmpty() || peerId.length() > PEER_ID_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "the peer ID has "
              + peerId.length()
              + " characters, but must have 1 to "
              + PEER_ID_LENGTH_MAX);
    }
    if (host.isEmpty() || host.length() > HOST_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "the host name of "
              + peerId
              + " has an invalid length of "
              + host.length()
              + " characters");
    }
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " of " + peerId + " is out of range");
    }
  }

  /// Returns a copy of this member with a different voting role.
  public LogMember with(Vote newVote) {
    return new LogMember(peerId, host, port, newVote);
  }

  /// Returns a copy of this member with a different address.
  public LogMember at(String newHost, int newPort) {
    return new LogMember(peerId, newHost, newPort, vote);
  }

  /// Orders by peer ID first, so that member sets print identically on all nodes. The order is
  /// consistent with `equals`: sorted sets are equal only if voting roles and addresses also match.
  @Override
  public int compareTo(LogMember other) {
    return ORDER.compare(this, other);
  }
}

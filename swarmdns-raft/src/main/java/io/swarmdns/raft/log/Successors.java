package io.swarmdns.raft.log;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Chooses the target of a leadership transfer.
public final class Successors {
  private Successors() {}

  /// Returns the peer ID of the best voter that may lead, or empty if there is none. In an idle
  /// log, a failed voter still has all entries. Its silence distinguishes it from the running
  /// voters, which respond at least once a second.
  ///
  /// @param eligible tests a follower's peer ID
  public static Optional<String> choose(
      Set<LogMember> members, Map<String, FollowerProgress> followers, Predicate<String> eligible) {
    var preference =
        Comparator.comparingLong((FollowerProgress follower) ->
                TimeUnit.MILLISECONDS.toSeconds(follower.lastContactMillis()))
            .thenComparingLong(follower -> -follower.matchIndex());
    return members.stream()
        .filter(member -> member.vote() == LogMember.Vote.VOTER)
        .map(LogMember::peerId)
        .filter(followers::containsKey)
        .filter(eligible)
        .min(
            Comparator.comparing(
                peerId -> Objects.requireNonNull(followers.get(peerId)), preference));
  }
}

package io.swarmdns.authority.sim;

import io.swarmdns.raft.log.FollowerProgress;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.StubLog;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A stub log with a status that the test controls. It records the last membership request and
/// holds no entries.
final class RecordingLog extends StubLog {
  private final String self;
  private final Map<String, FollowerProgress> followers = new TreeMap<>();
  private Set<LogMember> members;
  private boolean leading = true;
  private long committed;
  private @Nullable Request request;

  /// A recorded request.
  ///
  /// @param change a [MemberChange], or the peer ID for a leadership transfer
  /// @param done completed by the test
  record Request(Object change, CompletableFuture<Void> done) {}

  RecordingLog(String self, Set<LogMember> members) {
    this.self = self;
    this.members = members;
  }

  void leading(boolean now) {
    leading = now;
  }

  void setCommitted(long committedIndex) {
    committed = committedIndex;
  }

  void setMatchIndex(String peer, long index, long silentMillis) {
    followers.put(peer, new FollowerProgress(index, silentMillis));
  }

  void forgetFollower(String peer) {
    followers.remove(peer);
  }

  /// Applies a membership change, as if it had been committed.
  void apply(MemberChange change) {
    members = new TreeSet<>(change.apply(members, self));
  }

  /// Returns and clears the request made since the previous call, if any.
  Optional<Request> takeRequest() {
    var last = Optional.ofNullable(request);
    request = null;
    return last;
  }

  @Override
  public LogStatus status() {
    return new LogStatus(
        leading ? LogRole.LEADER : LogRole.FOLLOWER,
        leading ? Optional.of(self) : Optional.empty(),
        OptionalLong.empty(),
        1,
        committed,
        committed,
        -1,
        Set.copyOf(members),
        Map.copyOf(followers),
        new LogHealth.Ok());
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    return record(change);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    return record(peerId);
  }

  private CompletableFuture<Void> record(Object change) {
    if (request != null) {
      throw new InvariantViolation(
          change + " was requested while " + request.change() + " is pending");
    }
    var done = new CompletableFuture<Void>();
    request = new Request(change, done);
    return done;
  }
}

package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogException;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogOverloadedException;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.LogUnavailableException.Reason;
import io.swarmdns.raft.log.MemberChangeRefusedException;
import io.swarmdns.system.ExceptionText;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.jspecify.annotations.Nullable;

/// Translates Ratis failures to [LogException]s, for operations that are known to have had no
/// effect.
final class RatisErrors {
  private RatisErrors() {}

  /// Returns a successful reply, or throws the exception of a failed reply.
  static RaftClientReply requireSuccess(RaftClientReply reply) {
    if (!reply.isSuccess()) {
      throw new CompletionException(
          reply.getException() == null
              ? new LogUnavailableException(
                  Reason.STOPPED, "the replicated log rejected the request without giving a reason")
              : reply.getException());
    }
    return reply;
  }

  /// Converts a Ratis failure to the matching [LogException].
  static LogException translate(@Nullable Throwable failure) {
    var cause = unwrap(failure);
    return switch (cause) {
      case LogException ours -> ours;
      case NotLeaderException e ->
          new io.swarmdns.raft.log.NotLeaderException(
              Optional.ofNullable(e.getSuggestedLeader())
                  .map(RaftPeer::getId)
                  .map(Object::toString));
      case LeaderNotReadyException e ->
          new LogUnavailableException(
              Reason.NOT_READY,
              "this node has just become the leader and is still applying earlier entries",
              e);
      case LeaderSteppingDownException e ->
          new LogUnavailableException(Reason.NOT_READY, "a leadership transfer is in progress", e);
      case ResourceUnavailableException e ->
          new LogOverloadedException("the replicated log is overloaded: " + e.getMessage());
      case ReconfigurationInProgressException e ->
          new LogUnavailableException(Reason.BUSY, "another membership change is in progress", e);
      // This timeout also occurs if the new member is still storing a large snapshot. The member
      // keeps that snapshot for the next attempt.
      case ReconfigurationTimeoutException e ->
          new LogUnavailableException(Reason.TIMEOUT, "the new member did not respond in time", e);
      case TransferLeadershipException e ->
          new LogUnavailableException(
              Reason.BUSY, "the leadership transfer failed: " + e.getMessage(), e);
      case SetConfigurationException e ->
          new MemberChangeRefusedException("the membership change was rejected: " + e.getMessage());
      case TimeoutException e ->
          new LogUnavailableException(
              Reason.TIMEOUT, "the request to the replicated log timed out", e);
      case TimeoutIOException e ->
          new LogUnavailableException(
              Reason.TIMEOUT, "the request to the replicated log timed out", e);
      case null -> new LogUnavailableException(Reason.STOPPED, "the replicated log has stopped");
      default ->
          new LogUnavailableException(
              Reason.STOPPED,
              "the replicated log on this node rejected the request: " + ExceptionText.of(cause),
              cause);
    };
  }

  static @Nullable Throwable unwrap(@Nullable Throwable failure) {
    var cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /// Creates the exception for an entry that is rejected because the disk is nearly full.
  static LogUnavailableException diskFull(LogHealth.DiskShortage disk) {
    return new LogUnavailableException(
        Reason.DISK_FULL,
        "the disk of the replicated log is nearly full: "
            + disk.freeBytes()
            + " bytes are free, but "
            + disk.neededBytes()
            + " are required");
  }
}

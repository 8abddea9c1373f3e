package io.swarmdns.gossip.log.ratis;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/// Sends a follower one message for each entry, where Ratis' own appender sends several. Each wakes
/// threads at both ends, and that is what an edit costs most of.
///
/// Only leaves messages out or puts them off, as a network may: what Raft promises does not depend
/// on it. Fields that are not volatile belong to the appender's thread.
class CoalescingAppender extends GrpcLogAppender {
  /// After each commit Ratis appends a note of it. So long the note waits for the next entry, to be
  /// sent and synced with it.
  private static final long METADATA_WAIT_MILLIS = 5;

  /// The committed index that somebody wants the follower to know at once.
  private volatile long wantedCommit = RaftLog.INVALID_LOG_INDEX;

  private long sentCommit = RaftLog.INVALID_LOG_INDEX;
  private long metadataIndex = RaftLog.INVALID_LOG_INDEX;
  private long metadataNanos;

  /// Whether the follower had acknowledged all entries when the last message was made.
  private boolean caughtUp;

  CoalescingAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    super(server, state, follower);
  }

  @Override
  public void triggerHeartbeat() {
    wantedCommit = getRaftLog().getLastCommittedIndex();
    super.triggerHeartbeat();
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
      throws RaftLogIOException {
    // While entries are on their way a heartbeat tells of no commit. Ratis sends one all the same,
    // and another for each answer to it.
    boolean needless = heartbeat ? hasPendingDataRequests() : metadataWaitMillis() > 0;
    if (needless && getHeartbeatWaitTimeMs() > 0) {
      return null;
    }
    caughtUp = hasAcknowledgedAll();
    var request = super.newAppendEntriesRequest(callId, heartbeat);
    if (request != null && request.hasPreviousLog()) {
      long last = request.getPreviousLog().getIndex() + request.getEntriesCount();
      sentCommit = Math.min(request.getLeaderCommit(), last);
    }
    return request;
  }

  @Override
  public long getWaitTimeMs() {
    long note = metadataWaitMillis();
    return note > 0 ? Math.min(note, getHeartbeatWaitTimeMs()) : super.getWaitTimeMs();
  }

  /// The pause between two messages is for followers that refuse them, or catch up.
  @Override
  protected TimeDuration getRemainingWaitTime() {
    return caughtUp ? TimeDuration.ZERO : super.getRemainingWaitTime();
  }

  private boolean hasAcknowledgedAll() {
    return getFollower().getMatchIndex() + 1 == getFollower().getNextIndex();
  }

  /// How much longer the follower is sent nothing because all that it lacks is a note.
  private long metadataWaitMillis() {
    long next = getFollower().getNextIndex();
    if (sentCommit < wantedCommit || !hasAcknowledgedAll() || !isTrailingMetadata(next)) {
      return 0;
    }
    if (metadataIndex != next) {
      metadataIndex = next;
      metadataNanos = System.nanoTime();
    }
    return METADATA_WAIT_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - metadataNanos);
  }

  private boolean isTrailingMetadata(long index) {
    if (index + 1 != getRaftLog().getNextIndex() || index < getRaftLog().getStartIndex()) {
      return false;
    }
    var entries = getRaftLog().getEntries(index, index + 1);
    return entries.length == 1
        && entries[0].getLogEntryBodyCase() == LogEntryBodyCase.METADATAENTRY;
  }
}

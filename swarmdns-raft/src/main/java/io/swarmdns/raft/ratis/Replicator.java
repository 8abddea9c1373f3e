package io.swarmdns.raft.ratis;

import io.netty.channel.EventLoop;
import io.swarmdns.proto.IdleLog;
import io.swarmdns.raft.ratis.RaftConnections.Purpose;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replicates the leader's log to one follower (AppendEntries, Raft §5.3).
///
/// Only one request with entries is in flight at a time, so that the follower syncs all entries
/// that arrive meanwhile as one batch. The replicator has no dedicated thread, because wake-ups are
/// the largest cost of an edit: each event runs [#step] on the event loop of the follower's
/// connections. Non-volatile fields are confined to that loop.
final class Replicator extends LogAppenderBase {
  private static final Logger LOGGER = LoggerFactory.getLogger(Replicator.class);

  /// The maximum delay of a metadata entry. Ratis appends such an entry after each commit, to
  /// record the commit index. The delay lets the follower sync it together with the next entry.
  private static final long METADATA_DELAY_NANOS = Duration.ofMillis(5).toNanos();

  /// The pause after a rejected request. It must not grow, because the search for the last common
  /// entry can take one request per entry.
  private static final long REJECTION_PAUSE_NANOS = Duration.ofMillis(1).toNanos();

  private static final long SNAPSHOT_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  /// A request of this size can delay heartbeats. Each such amount also extends the request's
  /// timeout.
  private static final int LARGE_BYTES = 128 << 10;

  /// The time without entries after which the log uses [SharedHeartbeats].
  private static final long IDLE_NANOS = Duration.ofSeconds(2).toNanos();

  private final RatisLogOptions options;
  private final RaftConnections.Peer peer;
  private final EventLoop loop;
  private final long heartbeatNanos;
  private final long timeoutNanos;
  private final FollowerQuorum quorum;
  private final WriteMonitor writes;
  private final long term;
  private final Map<Purpose, RaftStream<AppendEntriesRequestProto, AppendEntriesReplyProto>>
      streams = new EnumMap<>(Purpose.class);

  private volatile boolean isStarted;
  private volatile boolean isSuperseded;

  /// The newest request that checks the follower's log, until its response arrives.
  private volatile @Nullable AppendEntriesRequestProto pending;

  /// False after a failure. The follower then receives only heartbeats until it responds.
  private volatile boolean isResponsive = true;

  /// A request with at least this call ID is due immediately, to confirm the leadership.
  private final AtomicLong confirmationCallId = new AtomicLong();

  /// The newest request in response to which the follower has recognized this leader.
  private volatile long recognizedCallId = -1;

  private volatile long metadataDueNanos = System.nanoTime();
  private long heartbeatDueNanos = metadataDueNanos;
  private long pauseEndNanos = metadataDueNanos;
  private long snapshotDueNanos = metadataDueNanos;
  private long busyNanos = metadataDueNanos;
  private @Nullable HeartbeatLease lease;
  private long responseDueNanos;
  private long lastCallId = -1;
  private @Nullable SnapshotSender snapshot;
  private @Nullable Future<?> timer;
  private long timerNanos;

  Replicator(
      RaftServer.Division server,
      LeaderState state,
      FollowerInfo follower,
      RaftConnections.Peer peer,
      FollowerQuorum quorum,
      WriteMonitor writes,
      RatisLogOptions options) {
    super(server, state, follower);
    this.options = options;
    var timing = options.timing();
    this.peer = peer;
    this.quorum = quorum;
    this.writes = writes;
    term = server.getInfo().getCurrentTerm();
    loop = peer.loop();
    heartbeatNanos = timing.heartbeatInterval().toNanos();
    timeoutNanos = timing.requestTimeout().toNanos();
  }

  /// Disables this replicator unless it has been started. It also gets a nonexistent follower ID,
  /// so Ratis removes it at the next configuration change.
  void supersede() {
    isSuperseded = !isStarted;
  }

  @Override
  public RaftPeerId getFollowerId() {
    var id = super.getFollowerId();
    return isSuperseded ? RaftPeerId.valueOf(id + " twice") : id;
  }

  @Override
  public void start() {
    isStarted = !isSuperseded;
    if (isStarted) {
      quorum.add(this);
    }
    run();
  }

  /// Schedules one step.
  @Override
  public void run() {
    if (isStarted && !loop.isShuttingDown()) {
      loop.execute(this::step);
    }
  }

  @Override
  public void notifyLogAppender() {
    if (isRunning() && canSendEntries(System.nanoTime())) {
      run();
    }
  }

  @Override
  public void triggerHeartbeat() {
    sendFrom(quorum.nextCallId());
  }

  /// Ensures that a request with at least this call ID is sent without waiting for the next
  /// heartbeat.
  void sendFrom(long callId) {
    confirmationCallId.accumulateAndGet(callId, Math::max);
    run();
  }

  /// Returns whether the follower has recognized this leader in response to this call or a later
  /// one.
  boolean hasResponseFrom(long callId) {
    return recognizedCallId >= callId;
  }

  /// Returns a heartbeat that the follower has requested, or empty if the follower has not
  /// responded recently. Requested heartbeats must not hide a lasting failure of replication.
  Optional<AppendEntriesRequestProto> requestedHeartbeat() {
    long silentMillis = getFollower().getLastRpcResponseTime().elapsedTimeMs();
    var timing = options.timing();
    long silentMillisMax =
        Math.max(timing.electionMin().toMillis(), 4 * timing.heartbeatInterval().toMillis());
    return isRunning() && silentMillis < silentMillisMax
        ? Optional.of(newRequest(List.of(), null))
        : Optional.empty();
  }

  long term() {
    return term;
  }

  @Override
  public long getCallId() {
    return confirmationCallId.get();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return Comparator.naturalOrder();
  }

  /// Sends the request that is due, if any, and sets the timer for the next one.
  private void step() {
    if (!isRunning()) {
      cancelCalls();
      quorum.remove(this);
      return;
    }
    long now = System.nanoTime();
    try {
      if (hasTimedOut(now)) {
        peer.disconnect(); // After a network partition, TCP would retransmit only much later.
        throw new IOException("the request timed out");
      }
      if (now - pauseEndNanos >= 0) {
        sendDue(now);
      }
      writes.checkLeader(getServer());
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
    wakeAt(pauseEndNanos - now > 0 ? pauseEndNanos : ownHeartbeatDueNanos());
    if (metadataDueNanos - now > 0) {
      wakeAt(metadataDueNanos);
    }
  }

  private boolean hasTimedOut(long now) {
    if (snapshot != null) {
      long silentNanos =
          TimeUnit.MILLISECONDS.toNanos(getFollower().getLastRpcTime().elapsedTimeMs());
      return silentNanos > timeoutNanos(RatisSettings.SNAPSHOT_CHUNK_BYTES);
    }
    var heartbeats = streams.get(Purpose.HEARTBEATS);
    return (pending != null && now - responseDueNanos > 0)
        || (heartbeats != null && heartbeats.silentNanos(now) > timeoutNanos);
  }

  private long timeoutNanos(int requestBytes) {
    return timeoutNanos * (1 + requestBytes / LARGE_BYTES);
  }

  private void wakeAt(long nanos) {
    if (timer != null) {
      if (timerNanos - nanos <= 0) {
        return;
      }
      timer.cancel(false);
    }
    timerNanos = nanos;
    timer = loop.schedule(this::onTimer, nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  private void onTimer() {
    timer = null;
    step();
  }

  private void sendDue(long now) throws IOException {
    var needed = shouldInstallSnapshot();
    var request = pending;
    if (needed != null
        && snapshot == null
        && request == null
        && isResponsive
        && now - snapshotDueNanos >= 0) {
      sendSnapshot(needed);
    }
    if (snapshot != null) { // Its chunks replace the heartbeats.
      heartbeatDueNanos = now + heartbeatNanos;
      return;
    }
    boolean isUrgent = isResponsive && lastCallId < confirmationCallId.get();
    boolean isHeartbeatDue = now - ownHeartbeatDueNanos() >= 0;
    if (isUrgent) {
      metadataDueNanos = now;
    }
    var entries = needed == null && canSendEntries(now) ? readEntries() : List.<LogEntryProto>of();
    if (!entries.isEmpty() || (request == null && (isUrgent || isHeartbeatDue))) {
      sendEntries(entries, now);
    } else if (request != null && isHeartbeatDue) {
      send(
          request.getSerializedSize() < LARGE_BYTES ? Purpose.REQUESTS : Purpose.HEARTBEATS,
          newRequest(entries, null),
          now);
    }
  }

  private boolean canSendEntries(long now) {
    var request = pending;
    if (!isResponsive || (request != null && request.getEntriesCount() > 0)) {
      return false;
    }
    long next = getFollower().getNextIndex();
    long missing = getRaftLog().getNextIndex() - next;
    return missing > 1
        || (missing == 1 && (now - metadataDueNanos >= 0 || next != metadataIndex()));
  }

  /// Returns the index of the log's last entry if that is a metadata entry, and otherwise -1.
  private long metadataIndex() {
    long last = getRaftLog().getNextIndex() - 1;
    var entries =
        last < getRaftLog().getStartIndex() ? null : getRaftLog().getEntries(last, last + 1);
    return entries != null
            && entries.length == 1
            && entries[0].getLogEntryBodyCase() == LogEntryBodyCase.METADATAENTRY
        ? last
        : -1;
  }

  private List<LogEntryProto> readEntries() throws IOException {
    var entries = new ArrayList<LogEntryProto>();
    long end = getRaftLog().getNextIndex();
    int bytes = 0;
    for (long index = getFollower().getNextIndex(); index < end; index++) {
      var entry = getRaftLog().get(index);
      if (entry == null || bytes + entry.getSerializedSize() > RatisSettings.APPEND_BYTES_MAX) {
        break;
      }
      bytes += entry.getSerializedSize();
      entries.add(entry);
    }
    return entries;
  }

  private void sendEntries(List<LogEntryProto> entries, long now) throws IOException {
    long next = getFollower().getNextIndex();
    var previous = getPrevious(next);
    if (previous == null
        && !entries.isEmpty()
        && next > 0
        && next != getFollower().getSnapshotIndex() + 1) {
      throw new IOException("entry " + (next - 1) + " has been purged from the log");
    }
    var request = newRequest(entries, previous);
    pending = request;
    lastCallId = request.getServerRequest().getCallId();
    responseDueNanos = now + timeoutNanos(request.getSerializedSize());
    if (request.getSerializedSize() >= LARGE_BYTES) {
      var _ = stream(Purpose.HEARTBEATS); // Connect before the next heartbeat is due.
    }
    send(Purpose.REQUESTS, request, now);
  }

  private AppendEntriesRequestProto newRequest(
      List<LogEntryProto> entries, @Nullable TermIndex previous) {
    // The commit indexes of all members would be most of a heartbeat, and only Ratis clients read
    // them.
    return getLeaderState()
        .newAppendEntriesRequestProto(getFollower(), entries, previous, quorum.nextCallId())
        .toBuilder()
        .clearCommitInfos()
        .build();
  }

  private void send(Purpose purpose, AppendEntriesRequestProto request, long now)
      throws IOException {
    heartbeatDueNanos = options.timing().nextHeartbeatNanos(now);
    if (request.getEntriesCount() > 0) {
      endLease();
    }
    if (isRunning()) { // Otherwise the request may carry the commit index of another leader.
      stream(purpose).send(request);
    }
  }

  private RaftStream<AppendEntriesRequestProto, AppendEntriesReplyProto> stream(Purpose purpose)
      throws IOException {
    var stream = streams.get(purpose);
    if (stream == null) {
      stream =
          new RaftStream<>(peer.channel(purpose), RaftMethods.APPEND, this::onReply, this::fail);
      streams.put(purpose, stream);
    }
    return stream;
  }

  private void sendSnapshot(SnapshotInfo needed) throws IOException {
    snapshotDueNanos = System.nanoTime() + SNAPSHOT_PAUSE_NANOS;
    snapshot = new SnapshotSender(this, needed, peer.channel(Purpose.REQUESTS));
    var _ =
        snapshot
            .start()
            .whenComplete((_, failure) -> {
              if (failure == null) {
                snapshot = null;
                run();
              } else {
                fail(failure);
              }
            });
  }

  private void onReply(AppendEntriesReplyProto reply) {
    if (isRunning()) {
      getFollower().updateLastRpcResponseTime();
      isResponsive = reply.getResult() != AppendEntriesReplyProto.AppendResult.NOT_LEADER;
      var request = pending;
      if (request != null && reply.getServerReply().getCallId() == lastCallId) {
        switch (reply.getResult()) {
          case SUCCESS -> onAccepted(request, reply);
          case INCONSISTENCY -> onRejected(request, reply);
          case NOT_LEADER -> onFollowerTerm(reply.getTerm());
          case UNRECOGNIZED -> throw new IllegalStateException("unknown AppendEntries result");
        }
        pending = null;
      }
      if (isResponsive && reply.getTerm() <= term) {
        recognizedCallId = Math.max(recognizedCallId, reply.getServerReply().getCallId());
        quorum.update();
      }
    }
    step();
  }

  private void onAccepted(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
    long match = RaftLog.INVALID_LOG_INDEX;
    if (request.getEntriesCount() > 0) {
      match = request.getEntriesList().getLast().getIndex();
      getFollower().updateNextIndex(match + 1);
      metadataDueNanos = System.nanoTime() + METADATA_DELAY_NANOS;
    } else if (request.hasPreviousLog()) {
      // An acknowledgement may have been lost. A follower has synced all entries up to its commit
      // index.
      match = Math.min(request.getPreviousLog().getIndex(), reply.getFollowerCommit());
      options.heartbeats().ifPresent(shared -> shareIfIdle(shared, reply.getFollowerCommit()));
    }
    if (getFollower().updateMatchIndex(match)) {
      getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }
  }

  /// A follower rejects a heartbeat if it has lost the end of its log. Its own next index then
  /// overrides its earlier acknowledgements.
  private void onRejected(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
    getFollower()
        .setNextIndex(
            request.getEntriesCount() == 0
                ? reply.getNextIndex()
                : getNextIndexForInconsistency(
                    request.getEntries(0).getIndex(), reply.getNextIndex()));
    pauseEndNanos = System.nanoTime() + REJECTION_PAUSE_NANOS;
    endLease();
  }

  /// Starts or renews the lease if both nodes have committed the whole log.
  private void shareIfIdle(SharedHeartbeats shared, long followerCommit) {
    long now = System.nanoTime();
    if (followerCommit != getRaftLog().getNextIndex() - 1
        || (lease != null && !lease.isValid(now))) {
      endLease();
    } else if (lease != null) {
      lease.renew(now);
    } else if (now - busyNanos > IDLE_NANOS) {
      var log =
          IdleLog.newBuilder()
              .setGroup(SharedHeartbeats.id(getServer().getMemberId().getGroupId()))
              .setLeader(options.peerId())
              .setFollower(getFollowerId().toString())
              .setTerm(term)
              .setCommittedIndex(followerCommit);
      lease = new HeartbeatLease(log.build(), this, options.access());
      shared.add(lease, peer, options.timing());
    }
  }

  private void endLease() {
    busyNanos = System.nanoTime();
    if (lease != null) {
      lease.end();
      lease = null;
    }
  }

  private long ownHeartbeatDueNanos() {
    return lease != null && lease.isActive()
        ? heartbeatDueNanos + Math.floorMod(-heartbeatDueNanos, HeartbeatLease.RENEWAL_NANOS)
        : heartbeatDueNanos;
  }

  private void fail(Throwable failure) {
    if (isResponsive) {
      LOGGER.debug(
          "replication to {} failed, retrying: {}", getFollowerId(), ExceptionText.of(failure));
    }
    cancelCalls();
    isResponsive = false;
    heartbeatDueNanos = System.nanoTime() + heartbeatNanos / 2;
    wakeAt(heartbeatDueNanos);
  }

  private void cancelCalls() {
    endLease();
    streams.values().forEach(RaftStream::cancel);
    streams.clear();
    pending = null;
    if (snapshot != null) {
      snapshot.cancel();
      snapshot = null;
    }
  }
}

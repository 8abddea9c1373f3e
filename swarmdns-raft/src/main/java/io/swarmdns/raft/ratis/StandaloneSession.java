package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogOverloadedException;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.LogUnavailableException.Reason;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.MemberChangeRefusedException;
import io.swarmdns.raft.log.SavedSnapshot;
import io.swarmdns.raft.ratis.Proposals.Proposal;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.TaskFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the log of a standalone node without Ratis. It writes the same files as Ratis, so a
/// [RatisSession] can continue the log when the node becomes part of a cluster. This saves a port,
/// thirty threads and most of the memory.
///
/// A single thread writes, syncs and applies entries. The thread exits when idle.
final class StandaloneSession implements LogSession {
  private static final int SEGMENT_BYTES = 16 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneSession.class);

  private static final int READ_ATTEMPTS_MAX = 10;

  private final LogMember self;
  private final LogStateMachine machine;
  private final LogDirectory directory;
  private final LeadershipTracker leadership;
  private final SnapshotStore snapshots;
  private final SnapshotScheduler snapshotScheduler;
  private final HardStateFile hardState;
  private final Proposals proposals;
  private final DiskSpaceCheck disk;
  private final String repairs;
  private final long term;
  private final ByteString client = ClientId.randomId().toByteString();
  private final Queue<PendingEntry> pending = new ConcurrentLinkedQueue<>();
  private final ThreadPoolExecutor writeExecutor;

  /// The open segment, or null before the first write.
  private @Nullable SegmentFileWriter segment;

  private volatile TermIndex applied;
  private volatile Optional<LogHealth> stopped = Optional.empty();

  /// A proposed entry that is waiting to be written.
  private record PendingEntry(Proposal proposal, byte[] entry) {}

  /// Opens and replays the log, or creates it if it does not exist.
  ///
  /// @throws LogLostException if the log cannot be repaired safely
  static StandaloneSession open(
      RatisLogOptions options, LogStateMachine machine, LeadershipTracker leadership)
      throws IOException {
    var self = options.self();
    var directory = new LogDirectory(options.directory(), options.group());
    SnapshotCleanup.deleteLeftovers(directory);
    if (!directory.exists()) {
      NewLog.create(options);
    }
    var snapshots = new SnapshotStore(directory);
    var found = new LogValidator(directory, snapshots).validate(options.peerId());
    var halted = LogReplay.untilDefect(machine, directory, snapshots, found);
    var session =
        new StandaloneSession(options, self, machine, directory, leadership, snapshots, found);
    halted.ifPresentOrElse(session::stop, () -> leadership.gained(session.term));
    return session;
  }

  private StandaloneSession(
      RatisLogOptions options,
      LogMember self,
      LogStateMachine machine,
      LogDirectory directory,
      LeadershipTracker leadership,
      SnapshotStore snapshots,
      LogValidator.Result found) {
    this.self = self;
    this.machine = machine;
    this.directory = directory;
    this.leadership = leadership;
    this.snapshots = snapshots;
    snapshotScheduler = new SnapshotScheduler(machine, snapshots, options.snapshots());
    snapshots.newest().ifPresent(newest -> snapshotScheduler.loaded(newest.index()));
    hardState = new HardStateFile(directory, options.peerId(), found.lostTail(), () -> null);
    proposals =
        new Proposals(options.bounds().entries(), options.bounds().bytes(), System::nanoTime);
    disk = new DiskSpaceCheck(directory.storage(), options.diskReserve(), System::nanoTime);
    repairs = found.repairs();
    term = MetaFile.term(directory.meta());
    applied = TermIndex.valueOf(found.lastTerm(), found.lastIndex());
    writeExecutor =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("swarm-log-" + options.peerId()).factory());
    writeExecutor.allowCoreThreadTimeOut(true);
  }

  @Override
  public LogRole role() {
    return stopped.isEmpty() ? LogRole.LEADER : LogRole.NONE;
  }

  @Override
  public Optional<String> leader() {
    return Optional.of(self.peerId());
  }

  @Override
  public LogHealth health() {
    if (stopped.isPresent()) {
      return stopped.get();
    }
    return disk.check()
        .<LogHealth>map(full -> full)
        .orElseGet(() -> repairs.isEmpty() ? new LogHealth.Ok() : new LogHealth.Repaired(repairs));
  }

  @Override
  public LogStatus status() {
    long last = applied.getIndex();
    return new LogStatus(
        role(),
        leader(),
        OptionalLong.of(0),
        term,
        last,
        last,
        snapshots.newest().map(SnapshotFile::index).orElse(-1L),
        Set.of(self),
        Map.of(),
        health());
  }

  @Override
  public boolean waitsForFreeSpace() {
    // A standalone session keeps running while the disk is full, and resumes writing without being
    // reopened.
    return stopped.isEmpty() && disk.check().isPresent();
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    var low = disk.check();
    if (low.isPresent()) {
      return CompletableFuture.failedFuture(RatisErrors.diskFull(low.get()));
    }
    Proposal proposal;
    try {
      proposal = proposals.begin(entry.length);
    } catch (LogOverloadedException e) {
      return CompletableFuture.failedFuture(e);
    }
    pending.add(new PendingEntry(proposal, entry));
    submit(this::write);
    return proposal.future;
  }

  private void submit(Runnable task) {
    try {
      writeExecutor.execute(task);
    } catch (RejectedExecutionException e) {
      proposals.failAll("the replicated log was closed on this node");
    }
  }

  /// Writes all pending entries with a single sync, and then applies them.
  private void write() {
    var batch = new ArrayList<PendingEntry>();
    for (var next = pending.poll(); next != null; next = pending.poll()) {
      batch.add(next);
    }
    if (batch.isEmpty() || stopped.isPresent()) {
      return;
    }
    try {
      var to = segment();
      long index = applied.getIndex();
      for (var next : batch) {
        to.append(entry(++index, next));
        proposals.appending(next.proposal.callId);
      }
      to.sync();
    } catch (IOException e) {
      writeFailed(batch, e);
      return;
    }
    batch.forEach(this::apply);
    purgeSegments();
  }

  private LogEntryProto entry(long index, PendingEntry next) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setClientId(client)
                .setCallId(next.proposal.callId)
                .setLogData(UnsafeByteOperations.unsafeWrap(next.entry)))
        .build();
  }

  private SegmentFileWriter segment() throws IOException {
    var open = segment;
    if (open != null && open.bytes() >= SEGMENT_BYTES) {
      segment = null;
      open.close();
      open = null;
    }
    if (open == null) {
      for (var before : SegmentFile.all(directory.current())) {
        before.finish();
      }
      open = new SegmentFileWriter(directory.current(), applied.getIndex() + 1);
      segment = open;
    }
    return open;
  }

  /// Rolls back a failed batch and rejects its proposals. If the rollback also fails, stops the
  /// log, which is then validated when it is reopened.
  private void writeFailed(List<PendingEntry> batch, IOException cause) {
    try {
      if (segment != null) {
        segment.rollback();
      }
    } catch (IOException e) {
      stop(new LogHealth.Stopped("cannot write to the log: " + ExceptionText.of(e)));
      return;
    }
    LOG.error(
        "cannot write to the replicated log in {}: {}", directory.log(), ExceptionText.of(cause));
    for (var next : batch) {
      proposals.refused(
          next.proposal,
          new LogUnavailableException(
              Reason.DISK_FULL, "cannot write to the replicated log: " + ExceptionText.of(cause)));
    }
  }

  private void apply(PendingEntry next) {
    if (stopped.isPresent()) {
      return;
    }
    var at = TermIndex.valueOf(term, applied.getIndex() + 1);
    try {
      machine.apply(at.getTerm(), at.getIndex(), next.entry);
    } catch (RuntimeException e) {
      LOG.error("cannot apply log entry {}", at.getIndex(), e);
      stop(
          e instanceof EntryFailedException defect
              ? defect.health()
              : new LogHealth.Stopped(
                  "cannot apply log entry " + at.getIndex() + ": " + e.getMessage()));
      return;
    }
    applied = at;
    snapshotScheduler.applied(at, next.entry.length);
    proposals.committed(next.proposal, at.getIndex());
  }

  private void stop(LogHealth reason) {
    stopped = Optional.of(reason);
    leadership.lost();
    proposals.failAll("the replicated log has stopped on this node: " + reason.text());
    leadership.healthChanged(reason);
  }

  /// Deletes the segments that snapshots have made obsolete.
  private void purgeSegments() {
    long covered = snapshotScheduler.poll(applied);
    if (covered < 0) {
      return;
    }
    try {
      for (var old : SegmentFile.all(directory.current())) {
        if (old.last().isPresent() && old.last().getAsLong() <= covered) {
          Files.delete(old.path());
        }
      }
    } catch (IOException e) {
      LOG.warn(
          ProblemMarkers.RECURRING, "cannot delete obsolete log segments: {}", ExceptionText.of(e));
    }
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    return rejectAsStandalone();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    return rejectAsStandalone();
  }

  private static CompletableFuture<Void> rejectAsStandalone() {
    return CompletableFuture.failedFuture(
        new MemberChangeRefusedException(
            "a standalone node has no other members and does not listen for peers"));
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void requestSnapshot() {
    snapshotScheduler.request();
    submit(this::purgeSegments);
  }

  @Override
  public List<TaskFailure> failures() {
    return snapshotScheduler.failure().stream().toList();
  }

  @Override
  public Optional<SavedSnapshot> openSnapshot() throws IOException {
    return snapshots.openNewest();
  }

  @Override
  public Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return readSegments(index, bytesMax);
      } catch (NoSuchFileException e) {
        // The writer thread has purged or renamed a segment since the files were listed.
        if (attempt == READ_ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  private Optional<CommittedEntries> readSegments(long index, long bytesMax) throws IOException {
    // Read the index before listing the files, so that the listed files contain that entry.
    long last = applied.getIndex();
    var segments = SegmentFile.all(directory.current()).iterator();
    var entries = new HashMap<Long, LogEntryProto>();
    return CommittedLogReader.after(
        index,
        last,
        wanted -> {
          while (!entries.containsKey(wanted) && segments.hasNext()) {
            var file = segments.next();
            if (file.last().orElse(Long.MAX_VALUE) >= wanted) {
              entries.clear();
              var _ = file.read(entry -> entries.put(entry.getIndex(), entry));
            }
          }
          return entries.get(wanted);
        },
        bytesMax);
  }

  @Override
  public void close() {
    submit(this::finish);
    writeExecutor.shutdown();
    try {
      if (!writeExecutor.awaitTermination(1, TimeUnit.MINUTES)) {
        LOG.warn("the replicated log in {} did not close within one minute", directory.log());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    leadership.lost();
    proposals.failAll("the replicated log was closed on this node");
  }

  private void finish() {
    try (hardState) {
      if (segment != null) {
        segment.close();
      }
      snapshotScheduler.finish(applied);
      hardState.synced(applied);
    } catch (IOException e) {
      LOG.warn(
          "the replicated log in {} did not close cleanly: {}",
          directory.log(),
          ExceptionText.of(e));
    }
  }
}

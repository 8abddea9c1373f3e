package io.swarmdns.cluster.backup.journal;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.backup.keys.EpochKeyRotation;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves the committed entries of a placement group's log shortly after the commit, while this node
/// leads the group. Entries are written to this node's vault, and then copied in parallel to the
/// other holders of the group's newest backup. Thread-safe.
public final class GroupJournal {
  private static final Logger LOG = LoggerFactory.getLogger(GroupJournal.class);

  /// The maximum total size of the entries in one segment.
  public static final long SEGMENT_BYTES_MAX = 8 << 20;

  /// A journal up to this size never triggers a new backup, however small the last backup is.
  private static final long BYTES_MIN = 16 << 20;

  /// If journal writes fail for this long, a backup is attempted. The backup either resolves the
  /// problem or fails with a report.
  private static final long FAILING_MILLIS_MAX = 10_000;

  /// A new backup is made when the journal grows beyond `1 / BACKUP_SHARE` of the last backup's
  /// size, because a long journal slows down a restore.
  private static final int BACKUP_SHARE = 5;

  private final ClusterContext context;
  private final GroupContext group;
  private final Context tools;
  private final JournalSegmentWriter writer;
  private final JournalReporter reporter;
  private final AtomicBoolean due = new AtomicBoolean();
  private volatile @Nullable JournalSession session;
  private volatile long unsavedSinceMillis;

  /// The time since which writes to this node's vault have been failing, or 0 if writes succeed.
  private volatile long failingSinceMillis;

  /// The resources that the journals of all groups on a node share.
  ///
  /// @param vault this node's vault
  /// @param delay how long further edits are collected after the first unsaved edit
  /// @param bytes counts the stored bytes of the saved segments
  /// @param failures counts the failed attempts to save or copy a segment
  public record Context(
      DirectoryVault vault,
      EpochKeyRotation epochs,
      VaultRegistry holders,
      Duration delay,
      LongAdder bytes,
      LongAdder failures) {}

  /// @param settings writes the cluster's settings
  GroupJournal(ClusterContext context, GroupContext group, Context tools, SettingsWriter settings) {
    this.context = context;
    this.group = group;
    this.tools = tools;
    writer = new JournalSegmentWriter(context, group, tools);
    reporter =
        new JournalReporter(
            context,
            settings,
            group.number(),
            () -> Optional.ofNullable(session).flatMap(JournalSession::durable));
  }

  /// Starts saving committed entries, until the group's log is closed.
  void start() {
    group.state().subscribe((_, _) -> scheduleSave());
    group
        .log()
        .subscribe(
            new LogListener() {
              @Override
              public void leadershipGained(long term) {
                scheduleSave(); // the previous leader may have left unsaved entries
              }
            });
  }

  /// Returns whether this journal belongs to the given state object. A group that is removed from
  /// this node and added again has a new state object.
  boolean belongsTo(GroupState state) {
    return group.state() == state;
  }

  private void scheduleSave() {
    if (unsavedSinceMillis == 0) {
      unsavedSinceMillis = context.clock().millis();
    }
    if (due.compareAndSet(false, true)) {
      var _ =
          context
              .timer()
              .schedule(
                  () -> context.workers().execute(this::save),
                  tools.delay.toMillis(),
                  TimeUnit.MILLISECONDS);
    }
  }

  /// Saves all unsaved entries if this node is the leader.
  public synchronized void save() {
    due.set(false);
    try {
      var now = currentSession();
      // Entries that are committed during this run wait for the next run, because each segment
      // carries 3 kB of signatures.
      long applied =
          Math.max(group.log().status().appliedIndex(), group.state().position().index());
      boolean more = now.filter(this::canContinue).isPresent();
      while (more && now.get().savedIndex() < applied) {
        more = saveNext(now.get());
      }
      var span = now.flatMap(JournalSession::compactableSpan);
      if (span.isPresent()) {
        compact(now.get(), span.get());
      }
      if (!due.get()) {
        unsavedSinceMillis = 0;
      }
      failingSinceMillis = 0;
    } catch (IOException | RuntimeException e) {
      tools.failures.increment();
      if (failingSinceMillis == 0) { // log only once: the save is retried every two seconds
        failingSinceMillis = context.clock().monotonic().millis();
        LOG.warn(
            "cannot save the latest changes of placement group"
                + " {} in the backup journal, retrying: {}",
            group.number(),
            ExceptionText.of(e));
      }
    }
  }

  /// Returns whether the saved entries lead to this node's log. The cluster's settings can describe
  /// another history, if only this group was recovered or reverted.
  private boolean canContinue(JournalSession now) {
    if (Lineages.excludes(group.state().lineage(), now.positionAt(now.savedIndex()))) {
      now.markLogGap();
    }
    return !now.hasLogGap();
  }

  /// Returns the journal session for the current term. The result is empty if this node is not the
  /// leader, or if the group has no backup or the cluster has no recipient.
  private Optional<JournalSession> currentSession() {
    var status = group.log().status();
    var settings = context.state().settings();
    var point = settings.backups().savedGroup(group.number());
    var now = session;
    if (!status.isLeader() || point.isEmpty() || settings.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      stop();
      return Optional.empty();
    }
    if (now != null && now.term() == status.term()) {
      now.updateBackup(point.get());
      return Optional.of(now);
    }
    stop();
    now = newSession(status.term(), point.get());
    session = now;
    return Optional.of(now);
  }

  private JournalSession newSession(long term, SavedGroup point) {
    return new JournalSession(
        term,
        point,
        context.state().settings().backups().savedJournal(group.number()),
        new JournalSession.Context(
            context.name(),
            tools.vault,
            tools.holders::destination,
            tools.holders::region,
            context.workers(),
            tools.failures,
            reporter::schedule));
  }

  /// Returns whether a new backup is needed: the journal has grown large relative to the last
  /// backup, log entries were purged before they were saved, too few vaults have the whole journal,
  /// or the journal cannot be written. In the last case the backup usually fails too, which reports
  /// the cause to the cluster.
  public boolean needsBackup() {
    var now = session;
    return now != null
        && (now.hasLogGap()
            || now.bytes() > bytesMax(now.point())
            || isStalled(now)
            || isFailing());
  }

  private boolean isStalled(JournalSession now) {
    return now.hasIncompleteCopy()
        && now.notDurableSinceMillis()
            .filter(since -> Math.abs(context.clock().millis() - since) > FAILING_MILLIS_MAX)
            .isPresent();
  }

  private boolean isFailing() {
    long since = failingSinceMillis;
    return since > 0 && context.clock().monotonic().millis() - since > FAILING_MILLIS_MAX;
  }

  private static long bytesMax(SavedGroup point) {
    return Math.max(BYTES_MIN, point.getBytes() / BACKUP_SHARE);
  }

  /// Returns the time of the oldest edit that is not yet durable, that is, not yet stored in enough
  /// vaults. The result is empty if all edits are durable or this node is not the leader.
  Optional<Long> notDurableSinceMillis() {
    var now = session;
    long unsaved = unsavedSinceMillis;
    return now == null
        ? Optional.empty()
        : now.notDurableSinceMillis().or(() -> Optional.of(unsaved).filter(since -> since > 0));
  }

  /// Stops saving entries until this node becomes the leader again.
  synchronized void stop() {
    var last = session;
    if (last != null) {
      last.stop();
    }
    session = null;
    failingSinceMillis = 0;
  }

  /// Saves the next segment.
  ///
  /// @return whether more entries may remain to be saved
  private boolean saveNext(JournalSession now) throws IOException {
    var read = group.log().committedAfter(now.savedIndex(), SEGMENT_BYTES_MAX);
    if (read.isEmpty()) {
      now.markLogGap();
      return false;
    }
    // Continue the previous backup's journal up to the newest backup without a gap, so that no edit
    // is lost if the newest backup is lost.
    long backup = now.point().getIndex();
    boolean before = now.savedIndex() < backup;
    // Only applied entries are in the lineage.
    var edits =
        CommittedEdits.of(read.get().upTo(before ? backup : group.state().position().index()));
    if (before && edits.entries().isEmpty() && now.point().hasPosition()) {
      now.skipTo(edits.last());
      return true;
    }
    if (!before && !edits.needSaving()) {
      return false;
    }
    var segment = writer.write(now, edits);
    segment.ifPresent(now::add);
    reporter.schedule();
    return segment.isPresent();
  }

  /// Merges many small segments by saving their range of log entries again, as a single segment.
  private void compact(JournalSession now, ObjectName.Span span) throws IOException {
    var read = group.log().committedAfter(span.after(), SEGMENT_BYTES_MAX);
    if (read.isPresent()) { // otherwise keep the small segments
      writer
          .write(now, CommittedEdits.of(read.get().upTo(span.last())))
          .ifPresent(now::replaceCompacted);
    }
  }
}

package io.swarmdns.cluster.backup.journal;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records in the cluster's settings the index up to which a group's journal is durable.
/// Administrators see this index, and a new leader continues the journal from there. Reports are
/// rate-limited, because each report is an entry in the log. Thread-safe.
final class JournalReporter {
  private static final Logger LOG = LoggerFactory.getLogger(JournalReporter.class);
  private static final long DELAY_MIN_MILLIS = 1_000;
  private static final long INTERVAL_MILLIS = 5_000;

  private final ClusterContext context;
  private final SettingsWriter settings;
  private final int group;
  private final Supplier<Optional<SavedJournal>> journal;
  private final AtomicBoolean due = new AtomicBoolean();
  private volatile long reportedMillis;

  /// @param journal supplies the durable part of the journal, or empty if there is nothing to
  ///   report
  JournalReporter(
      ClusterContext context,
      SettingsWriter settings,
      int group,
      Supplier<Optional<SavedJournal>> journal) {
    this.context = context;
    this.settings = settings;
    this.group = group;
    this.journal = journal;
  }

  /// Schedules a report, unless a report is already pending.
  void schedule() {
    if (due.compareAndSet(false, true)) {
      long wait = reportedMillis + INTERVAL_MILLIS - context.clock().monotonic().millis();
      var _ =
          context
              .timer()
              .schedule(
                  () -> context.workers().execute(this::report),
                  Math.clamp(wait, DELAY_MIN_MILLIS, INTERVAL_MILLIS),
                  TimeUnit.MILLISECONDS);
    }
  }

  private void report() {
    due.set(false);
    reportedMillis = context.clock().monotonic().millis();
    try {
      if (settings.tryChange("node " + context.name(), this::change)
          instanceof SettingsWriter.Outcome.Failed(var _, var why)) {
        LOG.debug(
            "cannot record the journal progress of placement group"
                + " {} in the cluster's settings, retrying: {}",
            group,
            why);
        schedule();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<SettingsChange.Builder> change(Settings now) {
    var key = Settings.key(Kind.SAVED_JOURNAL, Integer.toString(group));
    var known = now.backups().savedJournal(group).map(SavedJournal::getIndex).orElse(-1L);
    return journal
        .get()
        .filter(next -> next.getIndex() > known)
        .filter(next ->
            now.backups().savedGroup(group).orElseThrow().getSequence() == next.getSequence())
        .map(next -> {
          var change =
              SettingsChange.newBuilder()
                  .addSet(Setting.newBuilder().setKey(key).setSavedJournal(next));
          now.get(Kind.SAVED_JOURNAL, key.getName())
              .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
          return change;
        });
  }
}

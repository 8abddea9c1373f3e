package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.audit.AuditReader;
import io.swarmdns.cluster.backup.journal.GroupJournal;
import io.swarmdns.cluster.backup.journal.GroupJournals;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.keys.EpochKeyRotation;
import io.swarmdns.cluster.backup.restore.AuditLogBackup;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.status.JournalSummary;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.SavedSnapshot;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.LowPriorityThread;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Backs up the placement groups that this node leads, and copies the backups to other nodes. The
/// newest backup of each group is recorded in the cluster's settings, so a new leader can continue
/// the schedule. A backup is made from a snapshot of the log, and does not block queries or edits.
public final class BackupScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration SPACE_CHECK_INTERVAL = Duration.ofSeconds(30);
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(5);
  private static final long SNAPSHOT_POLL_MILLIS = 50;

  private final ClusterContext context;
  private final DirectoryVault vault;
  private final Schedule options;
  private final SettingsWriter settings;
  private final VaultRegistry holders;
  private final EpochKeyRotation epochs;
  private final GroupJournals journals;
  private final ForkMonitor forks;
  private final BackupFailureTracker failures;
  private final VaultSpaceMonitor spaceMonitor;
  private final AtomicBoolean saving = new AtomicBoolean();
  private final TaskMonitor monitor = new TaskMonitor("backup").allow(TaskMonitor.LONG_STEP);

  /// @param every the interval between the backups of a group that has changed
  /// @param journalDelay the delay before an edit is saved in the journal
  /// @param copies the number of nodes that store each backup
  public record Schedule(Duration every, Duration journalDelay, int copies) {}

  /// @param vault this node's vault
  /// @param holders the vaults that can store copies
  public BackupScheduler(
      ClusterContext context, DirectoryVault vault, VaultRegistry holders, Schedule options) {
    this.context = context;
    this.vault = vault;
    this.holders = holders;
    this.options = options;
    settings = context.settingsWriter();
    spaceMonitor = new VaultSpaceMonitor(vault, context.peers(), context.clock().monotonic());
    failures = new BackupFailureTracker(context, settings, spaceMonitor);
    forks = new ForkMonitor(context, holders);
    epochs = new EpochKeyRotation(vault, context.clock(), context.random(), holders::locks);
    journals =
        new GroupJournals(
            context,
            settings,
            new GroupJournal.Context(
                vault, epochs, holders, options.journalDelay(), new LongAdder(), new LongAdder()));
  }

  /// Returns the progress of the journals of the groups that this node leads.
  public JournalSummary journals() {
    return journals.summary();
  }

  /// Starts making backups when they are due, until the node shuts down.
  public void start() {
    var timer = context.timer();
    timer.watch(monitor);
    timer.repeat("backup schedule", Duration.ZERO, POLL_INTERVAL, this::poll);
    timer.repeatOn(
        "backup space check",
        context.workers(),
        Duration.ZERO,
        SPACE_CHECK_INTERVAL,
        spaceMonitor::check);
  }

  private void poll() {
    journals.poll();
    if (dueGroups().isEmpty()) {
      monitor.succeeded();
    } else if (saving.compareAndSet(false, true)) {
      LowPriorityThread.start("backup", () -> monitor.run(this::saveDue));
    }
  }

  /// Returns the groups that this node leads and that are due for a backup or a check for forks.
  private List<GroupContext> dueGroups() {
    var now = context.state().settings();
    var due = new ArrayList<GroupContext>();
    if (!now.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      var numbers = new TreeSet<>(now.groups().keySet());
      numbers.add(0);
      var renewal = renewal();
      for (int number : numbers) {
        context
            .groups()
            .apply(number)
            .filter(group -> group.log().status().isLeader())
            .filter(group -> group.state().position().index() >= 0) // skip empty groups
            .filter(_ -> !failures.isBackingOff(number))
            .filter(group -> isDue(group, renewal) || forks.isCheckDue(group))
            .ifPresent(due::add);
      }
    }
    return due;
  }

  private boolean isDue(GroupContext group, BackupRenewal renewal) {
    var progress = renewal.cluster().backups();
    var saved = progress.savedGroup(group.number());
    return saved.isEmpty()
        || progress.unsavedGroup(group.number()).isPresent()
        || renewal.isDue(saved.get())
        || renewal.isDamaged(
            ObjectName.ofPoint(group.number(), saved.get().getSequence()), saved.get())
        || journals.of(group.number()).filter(GroupJournal::needsBackup).isPresent()
        // if there is no journal, the group has not changed since its last backup
        || (progress.savedJournal(group.number()).isPresent() && renewal.isOld(saved.get()))
        || forks.needsBackup(group);
  }

  private BackupRenewal renewal() {
    return BackupRenewal.of(context, holders, options.every());
  }

  private void saveDue() {
    try {
      if (context
          .trust()
          .identity()
          .issuerKey()
          .isPresent()) { // a node without the issuing key leads only briefly
        for (var group : dueGroups()) {
          saveDue(group);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      saving.set(false);
    }
  }

  /// Backs up one group if necessary. A failure is recorded, and does not prevent the backup of
  /// other groups.
  private void saveDue(GroupContext group) throws InterruptedException {
    try {
      var check = forks.check(group, BackupSigners.verificationKeys(context).orElseThrow());
      // This is read before the keys, so that a concurrent change of them causes another backup.
      var renewal = renewal();
      if (!isDue(group, renewal)) {
        return;
      }
      var signer = BackupSigners.of(context.trust().identity()).orElseThrow();
      save(group, check, renewal, epoch(signer), signer);
      failures.onSuccess(group.number());
      journals
          .of(group.number())
          // continue the journal now instead of at the next poll
          .ifPresent(journal -> context.workers().execute(journal::save));
    } catch (IOException | RuntimeException e) {
      failures.onFailure(group, e);
    }
  }

  /// Obtains the current encryption key ([Epoch]) on a worker thread. Creating a leader's first key
  /// is expensive and blocks the journals, so this work must not run on the low-priority backup
  /// thread.
  private Epoch epoch(PointSigner signer) throws IOException, InterruptedException {
    var begun =
        context.workers().submit(() -> epochs.currentEpoch(context.state().settings(), signer));
    try {
      return begun.get();
    } catch (ExecutionException e) {
      var cause = e.getCause() == null ? e : e.getCause();
      throw new IOException(
          "cannot store the backup's encryption key: " + ExceptionText.of(cause), e);
    }
  }

  private void save(
      GroupContext group,
      ForkMonitor.Check check,
      BackupRenewal renewal,
      Epoch epoch,
      PointSigner signer)
      throws IOException, InterruptedException {
    var cluster = context.state().settings();
    var last = cluster.backups().savedGroup(group.number());
    var state = renewal.next(last);
    state.setSequence(Math.max(state.getSequence(), check.sequenceMin()));
    if (check.fork().getFoundMillis() > 0) {
      state.setFork(check.fork());
    }
    state.setDurableMillis(last.map(SavedGroup::getDurableMillis).orElse(0L));
    var before = last.map(SavedGroup::getPoint).orElse(ByteString.EMPTY);
    ArrayList<ObjectName> objects;
    try (var snapshot = awaitSnapshot(group);
        var archive = new ArchiveWriter(vault, epoch, context.random())) {
      var header = SnapshotStreams.split(snapshot.content(), archiveSink(archive));
      long timeMillis = header.getTimeMillis();
      AuditLogBackup.save(
          AuditReader.of(context.files().dataDirectory()),
          group.number(),
          cluster.groups().keySet(),
          entry -> entry.getIndex() <= snapshot.index() || entry.getTimeMillis() <= timeMillis,
          archive);
      var written = archive.finish();
      // A linked point ends before any internal entries, whose indexes another branch can reuse.
      var point =
          new Points.State(
              group.number(),
              state.getSequence(),
              before,
              header.hasLineage() ? header.getIndex() : snapshot.index(),
              header.hasLineage() ? header.getTerm() : snapshot.term(),
              timeMillis,
              List.copyOf(savedGroups(cluster, group.number())));
      state.setIndex(snapshot.index());
      if (header.hasLineage()) {
        state.setPosition(Lineages.end(header.getLineage()));
        state.setFounding(cluster.group(group.number()).getFounding());
      }
      state.setBytes(written.bytes());
      state.setPoint(
          Points.add(vault, epoch, point, header.getLineage(), renewal.dates(), written, signer));
      objects = new ArrayList<>(written.objects());
    }
    objects.addFirst(ObjectName.ofKey(epoch.id()));
    // Copy the backup point last, so that a vault with the point also has all objects that the
    // point refers to.
    objects.add(ObjectName.ofPoint(group.number(), state.getSequence()));
    replicate(group.number(), objects, state);
    recordBackup(group.number(), state.build());
    LOG.info(
        "backed up placement group {}: {} bytes, stored on {}",
        group.number(),
        state.getBytes(),
        state.getNodesList());
  }

  private static Set<Integer> savedGroups(Settings cluster, int saving) {
    var groups = new TreeSet<>(cluster.backups().savedGroups().keySet());
    groups.add(saving);
    return groups;
  }

  private static SnapshotStreams.Sink archiveSink(ArchiveWriter archive) {
    return new SnapshotStreams.Sink() {
      @Override
      public void begin(String name) {
        archive.begin(name);
      }

      @Override
      public OutputStream out() {
        return archive;
      }
    };
  }

  /// Waits for a snapshot that includes every edit applied so far.
  private static SavedSnapshot awaitSnapshot(GroupContext group)
      throws IOException, InterruptedException {
    long wanted = group.state().position().index();
    long deadline = System.nanoTime() + SNAPSHOT_TIMEOUT.toNanos();
    while (true) {
      var newest = group.log().openSnapshot();
      if (newest.isPresent()) {
        if (newest.get().index() >= wanted) {
          return newest.get();
        }
        newest.get().close();
      }
      if (System.nanoTime() > deadline) {
        throw new IOException(
            "timed out waiting for a snapshot of placement group " + group.number());
      }
      group.log().requestSnapshot();
      for (int i = 0; i < 20 && group.log().status().snapshotIndex() < wanted; i++) {
        Thread.sleep(SNAPSHOT_POLL_MILLIS);
      }
    }
  }

  /// Copies a backup to other nodes, preferring other regions. Nodes that cannot currently store a
  /// copy are skipped.
  private void replicate(int group, List<ObjectName> objects, SavedGroup.Builder state) {
    var copies = holders.replicator(group, options.copies());
    copies.recordHolders(copies.replicate(vault, objects, List.of(context.name())), state);
  }

  private void recordBackup(int group, SavedGroup state) throws InterruptedException {
    var key = Settings.key(Kind.SAVED_GROUP, Integer.toString(group));
    var outcome =
        settings.tryChange(
            "node " + context.name(),
            now -> {
              var change =
                  SettingsChange.newBuilder()
                      .addSet(Setting.newBuilder().setKey(key).setSavedGroup(state));
              now.get(Kind.SAVED_GROUP, key.getName())
                  .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
              now.get(Kind.UNSAVED_GROUP, key.getName())
                  .ifPresent(failure -> change.addRemove(failure.getKey()));
              return Optional.of(change);
            });
    if (outcome instanceof SettingsWriter.Outcome.Failed(var _, var why)) {
      TaskMonitor.failRun(
          LOG,
          "the backup of placement group {} was created, but could"
              + " not be recorded in the cluster's settings: {}",
          group,
          why);
    }
  }
}

package io.swarmdns.cluster.backup;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.files.FileSaver;
import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.files.Omission;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.keys.EpochKeyRotation;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.BackupSigningGrpc;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Unsaved;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Backs up this node's local files, which are not part of the replicated state. The backup is
/// encrypted on this node, signed by a primary node, and copied like any other backup.
public final class FileBackupScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(FileBackupScheduler.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private static final Duration COPY_INTERVAL = Duration.ofSeconds(15);
  private static final long SIGN_SECONDS_MAX = 20;
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(10);

  private final ClusterContext context;
  private final DirectoryVault vault;
  private final VaultRegistry holders;
  private final Options options;
  private final SettingsWriter settings;
  private final AtomicBoolean saving = new AtomicBoolean();
  private final TaskMonitor monitor = new TaskMonitor("file backup").allow(TaskMonitor.LONG_STEP);
  private volatile long notBeforeMillis;
  private volatile int failedRequest;

  /// A local copy of the last failure reports, which may be missing from the cluster's settings.
  private volatile @Nullable List<Unsaved> reported;

  /// @param included the files to back up
  /// @param every the interval between file backups
  /// @param copies the number of nodes that store each backup
  public record Options(List<Included> included, Duration every, int copies) {}

  /// @param vault this node's vault
  /// @param holders the vaults that can store copies
  public FileBackupScheduler(
      ClusterContext context, DirectoryVault vault, VaultRegistry holders, Options options) {
    this.context = context;
    this.vault = vault;
    this.holders = holders;
    this.options = options;
    settings = context.settingsWriter();
  }

  /// Starts making file backups when they are due, until the node shuts down.
  public void start() {
    if (!options.included().isEmpty()) {
      context.timer().watch(monitor);
      context
          .timer()
          .repeatOn(
              "file backup copies",
              context.workers(),
              COPY_INTERVAL,
              COPY_INTERVAL,
              this::repeatRefusedCopies)
          .allow(TaskMonitor.LONG_STEP);
      context.timer().repeat("file backup schedule", POLL_INTERVAL, POLL_INTERVAL, this::poll);
    }
  }

  private void poll() {
    if (!isDue(context.state().settings())) {
      monitor.succeeded();
    } else if (saving.compareAndSet(false, true)) {
      context.workers().execute(() -> monitor.run(this::save));
    }
  }

  private void repeatRefusedCopies() throws IOException, InterruptedException {
    var last =
        context
            .state()
            .settings()
            .get(Kind.SAVED_FILES, context.name())
            .filter(setting -> setting.getSavedGroup().getRefusalsCount() > 0);
    if (last.isEmpty()) {
      return;
    }
    var saved = last.get().getSavedGroup();
    var name = ObjectName.ofFiles(context.name(), saved.getSequence());
    var objects =
        new ArrayList<>(
            StoredContents.point(vault.read(name, ObjectName.POINT_BYTES_MAX)).objects());
    objects.add(name);
    var copies = holders.fileReplicator(options.copies());
    var next = saved.toBuilder();
    copies.recordHolders(copies.replicate(vault, objects, saved.getNodesList()), next);
    if (next.getRefusalsCount() < saved.getRefusalsCount()) {
      var change =
          SettingsChange.newBuilder()
              .addExpected(last.get())
              .addSet(last.get().toBuilder().setSavedGroup(next));
      settings.change(
          "node " + context.name(),
          now ->
              Optional.of(change)
                  .filter(_ -> now.get(Kind.SAVED_FILES, context.name()).equals(last)));
    }
  }

  private boolean isDue(Settings now) {
    if (now.all(Kind.BACKUP_RECIPIENT).isEmpty()
        || (context.clock().monotonic().millis() < notBeforeMillis
            && now.backupsRequested() <= failedRequest)) {
      return false;
    }
    var renewal = BackupRenewal.of(context, holders, options.every());
    return now.backups()
        .savedFiles(context.name())
        .map(saved ->
            renewal.isDue(saved)
                || renewal.isOld(saved)
                || renewal.isDamaged(
                    ObjectName.ofFiles(context.name(), saved.getSequence()), saved))
        .orElse(true);
  }

  private void save() {
    try {
      var signer = BackupSigners.verificationKeys(context);
      if (signer.isPresent()) { // otherwise wait for the cluster's first backup
        save(BackupRenewal.of(context, holders, options.every()), signer.get());
      }
    } catch (IOException | RuntimeException e) {
      onFailure(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      saving.set(false);
    }
  }

  /// Reports a failed file backup and delays the next attempt. The previous backup remains recorded
  /// as the newest.
  private void onFailure(Exception failure) {
    var now = context.state().settings();
    failedRequest = now.backupsRequested();
    notBeforeMillis = context.clock().monotonic().millis() + RETRY_INTERVAL.toMillis();
    var why = ExceptionText.of(failure);
    var last = now.backups().savedFiles(context.name()).orElse(SavedGroup.getDefaultInstance());
    var unsaved = updateFailures(last, List.of(new Omission("the configured set of files", why)));
    if (!unsaved.equals(last.getUnsavedList())) {
      try {
        recordBackup(last.toBuilder().clearUnsaved().addAllUnsaved(unsaved).build());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /// Returns the failure reports to store in the cluster's settings, and logs the reports if they
  /// have changed.
  private List<Unsaved> updateFailures(SavedGroup last, List<Omission> omissions) {
    var before = reported;
    if (before == null) {
      before = last.getUnsavedList();
    }
    var now =
        BackupFailureReports.files(context.name(), omissions, before, context.clock().millis());
    if (!now.equals(before)) {
      if (now.isEmpty()) {
        LOG.info("the file backup of this node is complete again");
      } else {
        LOG.warn(
            "some files of this node could not be backed up: {}", BackupFailureReports.text(now));
      }
    }
    reported = now;
    return now;
  }

  private void save(BackupRenewal renewal, SignerKeys signer)
      throws IOException, InterruptedException {
    var now = renewal.cluster();
    var state = renewal.next(now.backups().savedFiles(context.name())).clearNextMillis();
    // A backup is not recorded while there is no leader, and its number may be in the future.
    long sequence =
        vault.list(ObjectName.files(context.name())).stream()
            .mapToLong(stored -> stored.sequence() + 1)
            .reduce(state.getSequence(), Math::max);
    var recipients = EpochKeyRotation.recipients(now);
    var epoch = FilePoints.begin(signer.getSwarm(), context.random());
    ArchiveWriter.Archive written;
    List<Omission> omissions;
    try (var archive = new ArchiveWriter(vault, epoch, context.random())) {
      omissions = new FileSaver(archive).save(options.included());
      written = archive.finish();
    }
    var point =
        FilePoints.describe(context.name(), sequence, epoch, recipients, written).toBuilder()
            .setTimeMillis(renewal.nowMillis());
    var name = ObjectName.ofFiles(context.name(), sequence);
    vault.put(name, sign(renewal.dates().addTo(point).build()).toByteArray());
    var objects = new ArrayList<>(written.objects());
    objects.add(name);
    state.setSequence(sequence).setBytes(written.bytes());
    var copies = holders.fileReplicator(options.copies());
    copies.recordHolders(copies.replicate(vault, objects, List.of(context.name())), state);
    var last = now.backups().savedFiles(context.name()).orElse(SavedGroup.getDefaultInstance());
    recordBackup(state.addAllUnsaved(updateFailures(last, omissions)).build());
  }

  private SignedPoint sign(BackupPoint point) throws IOException, InterruptedException {
    var own = BackupSigners.of(context.trust().identity());
    if (own.isPresent()) {
      return FilePoints.sign(own.get(), context.name(), point);
    }
    return context
        .peers()
        .callAnyPrimary(
            "a signature for this node's file backup",
            primary ->
                BackupSigningGrpc.newBlockingV2Stub(primary)
                    .withDeadlineAfter(SIGN_SECONDS_MAX, TimeUnit.SECONDS)
                    .signFiles(point));
  }

  private void recordBackup(SavedGroup state) throws InterruptedException {
    var key = Settings.key(Kind.SAVED_FILES, context.name());
    var outcome =
        settings.tryChange(
            "node " + context.name(),
            _ ->
                Optional.of(
                    SettingsChange.newBuilder()
                        .addSet(Setting.newBuilder().setKey(key).setSavedGroup(state))));
    if (outcome instanceof SettingsWriter.Outcome.Failed(var _, var why)) {
      TaskMonitor.failRun(
          LOG,
          "cannot record the status of this node's file backup in the cluster's settings: {}",
          why);
    }
  }
}

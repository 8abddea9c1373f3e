package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.Branch;
import io.swarmdns.backup.vault.CoveredJournals;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains the configured number of copies of the newest backup of each placement group that this
/// node leads. If a node is permanently gone or has lost objects, the copy is replaced from the
/// remaining copies. No decryption key is needed.
public final class BackupCopyReconciler {
  private static final Logger LOG = LoggerFactory.getLogger(BackupCopyReconciler.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

  /// The interval at which the copies are checked even if nothing appears to have changed.
  private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(10);

  private static final int JOURNAL_BYTES_MAX = 1 << 30;

  private final ClusterContext context;
  private final DirectoryVault vault;
  private final VaultRegistry holders;
  private final int copies;
  private final SettingsWriter settings;

  // accessed by one thread at a time
  private final Map<Integer, LastCheck> lastChecks = new HashMap<>();

  /// Describes the last completed check of a group's backup copies: the backup that was checked,
  /// the cluster's nodes at that time, and the time of the check.
  private record LastCheck(SavedGroup saved, Set<NodePlacement> places, Instant when) {
    boolean isCurrent(SavedGroup savedNow, Set<NodePlacement> placesNow, Instant now) {
      return saved.equals(savedNow)
          && places.equals(placesNow)
          && Duration.between(when, now).compareTo(RECHECK_INTERVAL) < 0;
    }
  }

  /// @param vault this node's vault
  /// @param holders the vaults that can store copies
  /// @param copies the number of nodes that should store each backup
  public BackupCopyReconciler(
      ClusterContext context, DirectoryVault vault, VaultRegistry holders, int copies) {
    this.context = context;
    this.vault = vault;
    this.holders = holders;
    this.copies = copies;
    settings = context.settingsWriter();
  }

  /// Starts checking the copies periodically, until the node shuts down.
  public void start() {
    context
        .timer()
        .repeatOn("backup copies", context.workers(), POLL_INTERVAL, POLL_INTERVAL, this::reconcile)
        .allow(TaskMonitor.LONG_STEP);
  }

  private void reconcile() {
    var signer = BackupSigners.verificationKeys(context);
    if (signer.isEmpty()) {
      return;
    }
    try {

      for (var saved : context.state().settings().backups().savedGroups().entrySet()) {
        if (isLeader(saved.getKey())) {
          reconcile(saved.getKey(), saved.getValue(), signer.get());
        }
      }
    } catch (IOException | RuntimeException e) {
      TaskMonitor.failRun(
          LOG, "cannot check or replace the copies of backups: {}", ExceptionText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isLeader(int group) {
    return context.groups().apply(group).filter(held -> held.log().status().isLeader()).isPresent();
  }

  private String author() {
    return "node " + context.name();
  }

  private void reconcile(int group, SavedGroup saved, SignerKeys signer)
      throws IOException, InterruptedException {
    Collection<NodePlacement> places = context.peers().placementNodes();
    var now = context.clock().monotonic().instant();
    var before = lastChecks.get(group);
    if (before != null
        && !holders.lacksExternalCopy(saved)
        && before.isCurrent(saved, Set.copyOf(places), now)) {
      return;
    }
    var all = new JoinedVault(vaults(saved.getNodesList()), new ObjectChecks(signer));
    var task = holders.replicator(group, copies);
    var have = task.replicate(all, objects(all, group, saved, signer), saved.getNodesList());
    var next = saved.toBuilder();
    task.recordHolders(have, next);
    if (!have.isEmpty() && differs(saved, next)) {
      recordHolders(group, saved, next.build());
      LOG.info(
          "the backup of placement group {} is now stored on {} (spread: {})",
          group,
          next.getNodesList(),
          next.getSpread());
    }
    lastChecks.put(group, new LastCheck(saved, Set.copyOf(places), now));
  }

  private static boolean differs(SavedGroup saved, SavedGroup.Builder next) {
    return saved.getSpread() != next.getSpread()
        || saved.getRefusalsCount() != next.getRefusalsCount()
        || !new HashSet<>(saved.getNodesList()).equals(new HashSet<>(next.getNodesList()));
  }

  /// Returns this node's vault and the reachable vaults of the named holders.
  private List<Vault> vaults(Collection<String> names) {
    var vaults = new ArrayList<Vault>();
    vaults.add(vault);
    for (String holder : names) {
      if (!holder.equals(context.name())) {
        holders.reachableVault(holder).ifPresent(vaults::add);
      }
    }
    return vaults;
  }

  /// Lists the objects of a backup in the order in which they are copied: the data, then the backup
  /// point, then the journal segments that follow the backup.
  private List<ObjectName> objects(Vault from, int group, SavedGroup saved, SignerKeys signer)
      throws IOException {

    var name = ObjectName.ofPoint(group, saved.getSequence());
    var point = StoredContents.point(from.read(name, ObjectName.POINT_BYTES_MAX));
    var objects = new LinkedHashSet<>(point.objects());
    objects.add(name);
    // Abandoned branches are not spread to further vaults.
    var journals =
        new ArrayList<>(
            GroupHistory.branches(from, group, signer).stream()
                .filter(branch -> branch.points().contains(name))
                .findFirst()
                .map(Branch::segments)
                .orElse(List.of()));
    journals.removeAll(CoveredJournals.among(journals));
    for (ObjectName journal : journals) {
      if (journal.span().orElseThrow().last() > point.index()) {
        objects.add(StoredContents.keyOfJournal(readHeader(from, journal)));
        objects.add(journal);
      }
    }
    return List.copyOf(objects);
  }

  private byte[] readHeader(Vault from, ObjectName journal) throws IOException {
    if (!vault.has(journal)) {
      return from.read(journal, JOURNAL_BYTES_MAX);
    }
    try (var in = vault.open(journal)) {
      return in.readNBytes(StoredContents.BEGINNING_BYTES);
    }
  }

  private void recordHolders(int group, SavedGroup before, SavedGroup next)
      throws InterruptedException {
    var key = Settings.key(Kind.SAVED_GROUP, Integer.toString(group));
    var _ =
        settings.tryChange(
            author(),
            now ->
                now.backups().savedGroup(group).equals(Optional.of(before))
                    ? Optional.of(
                        SettingsChange.newBuilder()
                            .addExpected(Setting.newBuilder().setKey(key).setSavedGroup(before))
                            .addSet(Setting.newBuilder().setKey(key).setSavedGroup(next)))
                    : Optional.empty()); // the backup record has changed in the meantime
  }
}

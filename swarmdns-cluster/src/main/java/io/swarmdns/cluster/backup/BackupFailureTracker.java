package io.swarmdns.cluster.backup;

import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.replica.LeadershipTransfer;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.Unsaved;
import io.swarmdns.system.ExceptionText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks failed backups of the placement groups that this node leads, and reports the failures in
/// the cluster's settings. Only the leader backs up a group, so if this node's disk is full or
/// broken, leadership is transferred to a node with free space. Thread-safe.
final class BackupFailureTracker {
  private static final Logger LOG = LoggerFactory.getLogger(BackupFailureTracker.class);

  /// The delay is short because failures are often transient and a retry is cheap.
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

  /// Leadership is transferred only to a node that lags by at most this number of log entries.
  private static final long LAG_MAX = 1_000;

  private final ClusterContext context;
  private final SettingsWriter settings;
  private final VaultSpaceMonitor spaceMonitor;
  private final Map<Integer, Failure> failures = new ConcurrentHashMap<>();

  /// @param sequence the sequence number of the group's newest backup at the time of the failure,
  ///   or 0 if there was no backup
  /// @param reported the report for the cluster's settings
  private record Failure(long millis, long sequence, Unsaved reported) {}

  /// @param spaceMonitor monitors the free space of this node's vault
  BackupFailureTracker(
      ClusterContext context, SettingsWriter settings, VaultSpaceMonitor spaceMonitor) {
    this.context = context;
    this.spaceMonitor = spaceMonitor;
    this.settings = settings;
  }

  /// Returns whether a backup of the group failed less than [#RETRY_INTERVAL] ago.
  boolean isBackingOff(int group) {
    var failure = failures.get(group);
    return failure != null
        && Math.abs(context.clock().millis() - failure.millis()) < RETRY_INTERVAL.toMillis();
  }

  /// Clears a group's failure after a successful backup.
  void onSuccess(int group) {
    failures.remove(group);
    spaceMonitor.onSuccess();
  }

  /// Records and reports a failed backup. Tries to transfer leadership if local storage is the
  /// cause.
  void onFailure(GroupContext group, Exception failure) throws InterruptedException {
    var status = group.log().status();
    if (!status.isLeader()) {
      return; // the new leader makes the backup
    }
    long now = context.clock().millis();
    var cluster = context.state().settings();
    long sequence =
        cluster.backups().savedGroup(group.number()).map(SavedGroup::getSequence).orElse(0L);
    // The last failure may be missing from the cluster's settings. Use the local record then,
    // unless another node has backed up the group since.
    var known =
        cluster
            .backups()
            .unsavedGroup(group.number())
            .or(() ->
                Optional.ofNullable(failures.get(group.number()))
                    .filter(last -> last.sequence() == sequence)
                    .map(Failure::reported));
    String why = ExceptionText.of(failure);
    var next =
        BackupFailureReports.next(known, BackupFailureReports.of(context.name(), "", why, now));
    failures.put(group.number(), new Failure(now, sequence, next));
    if (!known.equals(Optional.of(next))) {
      LOG.error("placement group {} was not backed up: {}", group.number(), why);
    }
    report(group.number(), next);
    if (spaceMonitor.checkStorageFailure(failure)) {
      LeadershipTransfer.attempt(
          group.log(), status.leader().orElse(""), this::canTakeOver, LAG_MAX);
    }
  }

  /// Returns whether a node is an available primary node with free space for backups.
  private boolean canTakeOver(String node) {
    return context.peers().hasBackupSpace(node)
        && context.peers().placementNodes().stream()
            .filter(NodePlacement::available)
            .anyMatch(place -> place.node().equals(node) && place.role() == Role.PRIMARY);
  }

  private void report(int group, Unsaved next) throws InterruptedException {
    var key = Settings.key(Kind.UNSAVED_GROUP, Integer.toString(group));
    var _ =
        settings.tryChange(
            "node " + context.name(),
            now ->
                now.backups().unsavedGroup(group).equals(Optional.of(next))
                    ? Optional.empty()
                    : Optional.of(
                        SettingsChange.newBuilder()
                            .addSet(Setting.newBuilder().setKey(key).setUnsavedGroup(next))));
  }
}

package io.swarmdns.admin.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.drill.DrillKeys;
import io.swarmdns.cluster.backup.drill.DrillProcess;
import io.swarmdns.cluster.backup.vault.ExternalVaults;
import io.swarmdns.cluster.backup.vault.ReachableVaults;
import io.swarmdns.cluster.backup.vault.StoredCauses;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.DrillRequest;
import io.swarmdns.proto.SavedZoneEpochs;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs restore drills, and records their results in the settings. Blocks.
public final class DrillHandler {
  private static final Logger LOG = LoggerFactory.getLogger(DrillHandler.class);

  /// Enough for a little more than a year of nightly drills.
  private static final int DRILLS_KEPT = 400;

  private static final Duration LAG_MAX = Duration.ofSeconds(10);

  private final AdminContext context;
  private final Supplier<ReachableVaults> vaults;
  private final ExternalVaults external;
  private final AtomicBoolean drilling = new AtomicBoolean();

  public DrillHandler(
      AdminContext context, Supplier<ReachableVaults> vaults, ExternalVaults external) {
    this.context = context;
    this.vaults = vaults;
    this.external = external;
  }

  /// Returns the epochs whose keys the client must decrypt for a drill.
  public SavedZoneEpochs epochs() {
    var signer = BackupRestoreHandler.signer(context);
    var further = new LinkedHashSet<ByteString>();
    for (String name : external.names()) {
      try {
        further.addAll(new DrillKeys(external.openAlone(name), signer).needed());
      } catch (IOException | RuntimeException e) {
        // The drill of this vault fails for the same reason, or for lack of a key.
        LOG.warn(
            "cannot determine the epoch keys for a drill of vault {}: {}",
            name,
            ExceptionText.of(e));
      }
    }
    try {
      // This quick step comes last, so that it includes an epoch that has begun in the meantime.
      var epochs = new DrillKeys(vaults.get(), signer).neededIfIntact();
      further.removeAll(epochs);
      return SavedZoneEpochs.newBuilder().addAllEpochs(epochs).addAllVaultEpochs(further).build();
    } catch (IOException e) {
      throw BackupRestoreHandler.unreadable(e);
    }
  }

  /// Runs a drill, or records that it has already failed in the client.
  public BackupDrill drill(Actor actor, DrillRequest request) throws InterruptedException {
    var outcome =
        request.getFailure().isBlank()
            ? run(request)
            : BackupDrill.newBuilder().setFailure(StoredCauses.shorten(request.getFailure()));
    outcome.setTimeMillis(context.clock().millis()).setNode(context.node());
    boolean good = outcome.getFailure().isEmpty() && outcome.getDifferingCount() == 0;
    var last = context.clusterSettings().get(Kind.BACKUP_DRILL, Settings.SINGLETON);
    long lastGoodMillis = last.map(it -> it.getBackupDrill().getGoodMillis()).orElse(0L);
    var drill = outcome.setGoodMillis(good ? outcome.getTimeMillis() : lastGoodMillis).build();
    context.change(actor, now -> recordChange(now, drill));
    return drill;
  }

  /// A node runs only one drill at a time, because a drill reads the whole backup.
  private BackupDrill.Builder run(DrillRequest request) throws InterruptedException {
    var signer = BackupRestoreHandler.signer(context);
    if (!drilling.compareAndSet(false, true)) {
      throw Arguments.exhausted("a restore drill is already running on this node");
    }
    try {
      var reachable = vaults.get();
      return new io.swarmdns.cluster.backup.drill.BackupDrill(
              context.groups(), reachable, external, LAG_MAX)
              .run(context::clusterSettings, signer, request.getKeysList(), new DrillProcess())
              .toBuilder()
              .addAllWarnings(reachable.warnings())
              .setSigner(signer.getEd25519());
    } finally {
      drilling.set(false);
    }
  }

  /// Returns a change that stores the drill both as the latest result and in the drill history.
  private static SettingsChange.Builder recordChange(Settings now, BackupDrill drill) {
    var stored = drill.toBuilder().clearWarnings();
    var change = SettingsChange.newBuilder();
    for (String name : List.of(Settings.SINGLETON, String.format("%015d", drill.getTimeMillis()))) {
      change.addSet(SettingsChanges.setting(Kind.BACKUP_DRILL, name).setBackupDrill(stored));
    }
    // The entry for the latest result comes first, followed by the history, oldest first.
    var known = now.all(Kind.BACKUP_DRILL);
    if (known.size() > DRILLS_KEPT) {
      change.addRemove(known.get(1).getKey());
    }
    return change;
  }
}

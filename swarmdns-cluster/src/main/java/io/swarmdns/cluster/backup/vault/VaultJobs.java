package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.BackupProgress;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.backup.care.Pace;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.VaultState;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// Maintains this node's vault and the external vaults, and records their states in the cluster's
/// settings. Each vault has its own task, so that a slow vault delays no other one. Thread-safe.
public final class VaultJobs {
  /// Limits the I/O for each vault, to leave disk and network capacity for queries and edits.
  private static final Pace RATE_LIMIT = new Pace(20 << 20);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final ClusterContext context;
  private final VaultRegistry holders;
  private final Keeping retention;
  private final VaultMaintenance local;
  private final Map<String, VaultMaintenance> all = new LinkedHashMap<>();

  /// @param vault this node's vault
  public VaultJobs(
      ClusterContext context,
      DirectoryVault vault,
      VaultRegistry holders,
      VaultMaintenance.Options options) {
    this.context = context;
    this.holders = holders;
    retention = options.retention();
    var node =
        new VaultMaintenance.LocalNode(
            context.clock(),
            context::settings,
            this::isLeader,
            () -> BackupSigners.verificationKeys(context));
    local =
        new VaultMaintenance(
            node,
            new MaintainedVault.Local(context.name(), vault, () -> localSources(vault)),
            options,
            RATE_LIMIT);
    all.put(context.name(), local);
    for (var check : holders.checks()) {
      String name = check.vault().name();
      var target =
          new MaintainedVault.External(
              check.vault(), check::isUsable, () -> holders.sourcesFor(name));
      all.put(name, new VaultMaintenance(node, target, options, RATE_LIMIT));
    }
  }

  private boolean isLeader() {
    return context.log().status().isLeader();
  }

  /// Earlier releases have quarantined intact objects if the node had a wrong signer.
  private Map<String, Vault> localSources(DirectoryVault vault) {
    var sources = holders.sourcesFor(context.name());
    sources.put(context.name(), vault.quarantine());
    return sources;
  }

  /// Starts the tasks, which run until the node shuts down.
  public void start() {
    var timer = context.timer();
    all.forEach((name, maintenance) -> {
      timer
          .repeatOn(
              "schedule of vault " + name,
              context.workers(),
              POLL_INTERVAL,
              POLL_INTERVAL,
              maintenance::poll)
          .allow(VaultMaintenance.RUN_MAX);
      timer.watch(maintenance.monitor());
    });
    timer
        .repeatOn(
            "vault states", context.workers(), POLL_INTERVAL, POLL_INTERVAL, this::recordStates)
        .allow(TaskMonitor.LONG_STEP);
  }

  private void recordStates() throws InterruptedException {
    if (context.log().status().hasLeaderContact()
        && stateChange(context.settings()).isPresent()
        && context.settingsWriter().tryChange("node " + context.name(), this::stateChange)
            instanceof SettingsWriter.Outcome.Failed(var _, var cause)) {
      TaskMonitor.failRun("cannot record the states of the vaults: " + cause);
    }
  }

  /// The leader also removes the states of former nodes, and of the vaults that no node has.
  private Optional<SettingsChange.Builder> stateChange(Settings settings) {
    if (settings.backups().savedGroups().isEmpty()) {
      return Optional.empty();
    }
    var recorded = settings.backups().vaultStates();
    var change = SettingsChange.newBuilder();
    for (var vault : all.entrySet()) {
      var state = vault.getValue().equals(local) ? localState(settings) : vault.getValue().state();
      if (state.isPresent() && !state.get().equals(recorded.get(vault.getKey()))) {
        var key = BackupProgress.vaultStateKey(vault.getKey());
        // The precondition stops a node whose settings are outdated.
        settings
            .get(key.getKind(), key.getName())
            .ifPresentOrElse(change::addExpected, () -> change.addAbsent(key));
        change.addSetBuilder().setKey(key).setVaultState(state.get());
      }
    }
    var current = settings.backups().vaultNames();
    if (isLeader() && current.isPresent()) {
      for (String name : recorded.keySet()) {
        if (!current.get().contains(name) && !all.containsKey(name)) {
          change.addRemove(BackupProgress.vaultStateKey(name));
        }
      }
    }
    return change.getSetCount() + change.getRemoveCount() == 0
        ? Optional.empty()
        : Optional.of(change);
  }

  private Optional<VaultState> localState(Settings settings) {
    var node = settings.nodes().get(context.name());
    if (node == null || node.getRole() == Role.WITNESS) {
      return Optional.empty();
    }
    if (!settings.supports(Feature.VAULT_CONFIGURATIONS)) {
      return local.state();
    }
    var configuration =
        VaultState.Configuration.newBuilder()
            .addAllExternalVaults(holders.externalNames())
            .setKeptMillis(longestRetention().toMillis());
    return local.state().map(state -> state.toBuilder().setConfiguration(configuration).build());
  }

  public List<Problem> problems() {
    return all.values().stream().flatMap(maintenance -> maintenance.problem().stream()).toList();
  }

  /// Returns the longest period for which this node's vault or a bucket keeps a backup after its
  /// successor was made.
  private Duration longestRetention() {
    return holders.locks().stream()
        .reduce(retention.longest(), BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /// Returns the time at which this node's vault was last read in full.
  public Optional<Instant> lastLocalRead() {
    return local
        .state()
        .map(VaultState::getReadMillis)
        .filter(millis -> millis > 0)
        .map(Instant::ofEpochMilli);
  }

  /// Returns the number of damaged or missing objects in the newest backups on this node.
  public int missingLocalObjects() {
    return local.missingObjects();
  }
}

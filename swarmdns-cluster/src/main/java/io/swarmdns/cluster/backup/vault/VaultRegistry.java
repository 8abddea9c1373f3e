package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the holders of backups by name: this node, other nodes, and the external vaults in the
/// configuration. [VaultNames] names the external vaults. Thread-safe.
public final class VaultRegistry {

  private static final Duration LOCAL_CHECK_INTERVAL = Duration.ofHours(1);

  private final ClusterContext context;
  private final DirectoryVault vault;
  private final Map<String, VaultCheck> external = new TreeMap<>();

  /// @param vault this node's vault
  /// @param external the external vaults, which receive every backup
  public VaultRegistry(
      ClusterContext context, DirectoryVault vault, Collection<VaultPlace> external) {
    this.context = context;
    this.vault = vault;
    var cluster = BackupSigners.identity(context.trust().identity().subject().cluster());
    VaultNames.of(external)
        .forEach((name, place) -> {
          var opened = new ExternalVault(name, place, cluster, context::settings, System::nanoTime);
          this.external.put(name, new VaultCheck(opened, System::nanoTime));
        });
  }

  /// Returns the vault of a holder, or empty while there is no way to connect to the holder.
  Optional<Vault> vault(String holder) {
    if (holder.equals(context.name())) {
      return Optional.of(vault);
    }
    return external.containsKey(holder)
        ? externalVault(holder).map(Function.identity())
        : context.peers().channel(holder).map(RemoteVault::new);
  }

  /// Like [#vault(String)], but also returns empty if the holder is a node that does not respond to
  /// a probe.
  Optional<Vault> reachableVault(String holder) {
    return vault(holder)
        .filter(vault -> !(vault instanceof RemoteVault remote) || remote.isReachable());
  }

  /// Like [#vault(String)], but an unavailable external vault fails with its reason.
  public Optional<Vault> destination(String holder) {
    return external.containsKey(holder)
        ? responsive(holder).map(Function.identity())
        : vault(holder);
  }

  /// A hung vault is skipped, so that it does not delay the copies to the other holders.
  private Optional<ExternalVault> responsive(String name) {
    return Optional.ofNullable(external.get(name))
        .filter(check -> !check.isHanging())
        .map(VaultCheck::vault);
  }

  private Optional<OwnVault> externalVault(String name) {
    var found = responsive(name);
    try {
      return found.isPresent() ? Optional.of(found.get().open()) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty(); // The vault's check reports the cause.
    }
  }

  Collection<VaultCheck> checks() {
    return external.values();
  }

  /// Checks the vaults until the node shuts down.
  public void startChecks() {
    context
        .timer()
        .repeatOn(
            "check of the local vault",
            context.workers(),
            LOCAL_CHECK_INTERVAL,
            LOCAL_CHECK_INTERVAL,
            vault::checkWritable);
    external.forEach((name, check) ->
        context
            .timer()
            .repeatOn(
                "check of vault " + name,
                context.workers(),
                Duration.ZERO,
                VaultCheck.POLL_INTERVAL,
                () -> check.poll(expected()))
            .allow(TaskMonitor.LONG_STEP));
  }

  /// Outdated settings may name backups that have expired.
  private VaultCheck.Expected expected() {
    return context.log().status().hasLeaderContact()
        ? VaultCheck.Expected.of(context.state().settings())
        : VaultCheck.Expected.NOTHING;
  }

  public List<Problem> warnings() {
    return context.state().settings().all(SettingKey.Kind.BACKUP_RECIPIENT).isEmpty()
        ? List.of()
        : external.values().stream().flatMap(check -> check.warning().stream()).toList();
  }

  /// Returns whether an external vault may lack parts of a backup.
  boolean lacksExternalCopy(SavedGroup saved) {
    return !saved.getNodesList().containsAll(external.keySet())
        || external.values().stream().anyMatch(VaultCheck::isIncomplete);
  }

  /// Returns the periods for which the buckets lock new objects, shortest first.
  public List<Duration> locks() {
    return external.values().stream().flatMap(check -> check.lock().stream()).sorted().toList();
  }

  /// Returns the vaults from which a holder's objects can be repaired, by name. The nodes come
  /// first, because object stores charge for downloads.
  Map<String, Vault> sourcesFor(String holder) {
    var sources = new LinkedHashMap<String, Vault>();
    for (String name : names()) {
      if (!name.equals(holder) && isAvailable(name)) {
        destination(name).ifPresent(source -> sources.put(name, source));
      }
    }
    return sources;
  }

  /// Returns the names of the configured external vaults.
  public List<String> externalNames() {
    return List.copyOf(external.keySet());
  }

  /// Returns the names of all holders, starting with this node.
  public List<String> names() {
    var nodes =
        context.peers().placementNodes().stream()
            .filter(place -> place.role() != Role.WITNESS)
            .map(NodePlacement::node);
    return Stream.of(Stream.of(context.name()), nodes, external.keySet().stream())
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /// Returns false if the holder is another node that gossip considers dead.
  public boolean isAvailable(String holder) {
    return holder.equals(context.name())
        || external.containsKey(holder)
        || context.peers().isAlive(holder);
  }

  Map<String, Vault> othersByName() {
    var others = new TreeMap<String, Vault>();
    names().stream()
        .filter(holder -> !holder.equals(context.name()))
        .forEach(holder -> reachableVault(holder).ifPresent(vault -> others.put(holder, vault)));
    return others;
  }

  /// Describes the external vaults as backup nodes, for the placement of copies.
  private List<NodePlacement> external() {
    return external.values().stream()
        .map(VaultCheck::vault)
        .map(it ->
            new NodePlacement(it.name(), Role.BACKUP, it.place().region(), "", true, false, true))
        .toList();
  }

  /// Returns the region of a holder, or an empty string if the region is not yet known.
  public String region(String holder) {
    return Stream.concat(context.peers().placementNodes().stream(), external().stream())
        .filter(place -> place.node().equals(holder))
        .findFirst()
        .map(NodePlacement::region)
        .orElse("");
  }

  /// Returns a replicator for a group's backup. The backup of group 0 lists the cluster's contents,
  /// so it is copied to every node that can store backups.
  ///
  /// @param wanted the number of nodes that should store a copy
  public BackupReplicator replicator(int group, int wanted) {
    return replicator(
        group, wanted, group == 0 ? BackupReplicator.Scope.ALL : BackupReplicator.Scope.ENOUGH);
  }

  /// Returns a replicator for a backup of a node's files.
  ///
  /// @param wanted the number of nodes that should store a copy
  public BackupReplicator fileReplicator(int wanted) {
    return replicator(0, wanted, BackupReplicator.Scope.ENOUGH);
  }

  private BackupReplicator replicator(int group, int wanted, BackupReplicator.Scope reach) {
    return new BackupReplicator(
        group, wanted, reach, context.peers().placementNodes(), external(), this::destination);
  }
}

package io.swarmdns.cluster.backup;

import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.backup.archive.SwarmPart;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.Role;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.RateLimitedLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// Finds the holders of backups by name: this node, other nodes, and the external vaults in the
/// configuration. The name of an external vault is its location. Thread-safe.
public final class VaultRegistry {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(VaultRegistry.class));

  /// Applies to a bucket that refuses to report its default retention.
  private static final Duration ASSUMED_LOCK = Duration.ofDays(2);

  private final ClusterContext context;
  private final DirectoryVault vault;
  private final Map<String, VaultPlace> external;
  private final Map<String, OwnVault> opened = new ConcurrentHashMap<>();
  private final Map<String, Duration> locks = new ConcurrentHashMap<>();

  /// @param vault this node's vault
  /// @param external the external vaults, which receive every backup
  public VaultRegistry(
      ClusterContext context, DirectoryVault vault, Collection<VaultPlace> external) {
    this.context = context;
    this.vault = vault;
    this.external =
        external.stream()
            .collect(Collectors.toMap(VaultPlace::toString, Function.identity(), (a, _) -> a));
    for (var place : external) {
      if (place instanceof VaultPlace.Bucket bucket && bucket.lockDays() > 0) {
        locks.put(place.toString(), Duration.ofDays(bucket.lockDays()));
      }
    }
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

  private Optional<OwnVault> externalVault(String name) {
    var place = external.get(name);
    if (place == null || !place.isThere()) {
      return Optional.empty();
    }
    var known = opened.get(name);
    return known == null ? open(name, place) : Optional.of(known);
  }

  private Optional<OwnVault> open(String name, VaultPlace place) {
    try {
      var cluster = BackupSigners.identity(context.trust().identity().subject().cluster());
      var vault = SwarmPart.of(place.open(), cluster);
      opened.put(name, vault);
      return Optional.of(vault);
    } catch (IOException e) {
      LOG.warn(
          "cannot open vault {}, so no backups are copied there: {}", place, ExceptionText.of(e));
      return Optional.empty();
    }
  }

  /// Returns the external vaults that are currently available, by name.
  Map<String, OwnVault> externalVaults() {
    var available = new TreeMap<String, OwnVault>();
    external
        .keySet()
        .forEach(name -> externalVault(name).ifPresent(found -> available.put(name, found)));
    return available;
  }

  /// Queries the buckets for their default retention. Blocks.
  void refreshLocks() {
    externalVaults()
        .forEach((name, bucket) -> {
          try {
            long seconds = bucket.lockSeconds();
            if (seconds > 0) {
              locks.put(name, Duration.ofSeconds(seconds));
            } else if (seconds == OwnVault.UNKNOWN_LOCK
                && locks.putIfAbsent(name, ASSUMED_LOCK) == null) {
              LOG.warn(
                  "{} may lock objects, so unchanged data is backed up daily; allow s3:GetBucketObjectLockConfiguration",
                  name);
            }
          } catch (IOException e) {
            LOG.warn(
                "cannot read the Object Lock configuration of {}: {}", name, ExceptionText.of(e));
          }
        });
  }

  /// Returns the periods for which the buckets lock new objects, shortest first.
  List<Duration> locks() {
    return locks.values().stream().sorted().toList();
  }

  /// Returns the reachable vaults of other nodes and the reachable external vaults.
  List<Vault> others() {
    return List.copyOf(othersByName().values());
  }

  /// Returns the names of all holders, starting with this node.
  List<String> names() {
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
  boolean isAvailable(String holder) {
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
        .map(place ->
            new NodePlacement(place.toString(), Role.BACKUP, place.region(), "", true, false))
        .toList();
  }

  /// Returns the region of a holder, or an empty string if the region is not yet known.
  String region(String holder) {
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
  BackupReplicator replicator(int group, int wanted) {
    return replicator(
        group, wanted, group == 0 ? BackupReplicator.Scope.ALL : BackupReplicator.Scope.ENOUGH);
  }

  /// Returns a replicator for a backup of a node's files.
  ///
  /// @param wanted the number of nodes that should store a copy
  BackupReplicator fileReplicator(int wanted) {
    return replicator(0, wanted, BackupReplicator.Scope.ENOUGH);
  }

  private BackupReplicator replicator(int group, int wanted, BackupReplicator.Scope reach) {
    return new BackupReplicator(
        group, wanted, reach, context.peers().placementNodes(), external(), this::vault);
  }
}

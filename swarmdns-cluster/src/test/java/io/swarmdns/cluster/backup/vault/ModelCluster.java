package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A cluster with one node, and the model's record of everything that it has served and saved.
/// Consensus and scheduling are simulated, and the stored objects are those of the product.
final class ModelCluster implements AutoCloseable {
  final PointSigner signer;
  final SignerKeys keys;
  final Keeping keeping;
  final ModelStore.Directory disk;
  final ModelSettings settings;
  final List<JournalledGroup> groups = new ArrayList<>();

  /// Starts with the node's vault.
  final List<ModelVault> vaults = new ArrayList<>();

  /// The current recipients, by number.
  final NavigableMap<Integer, BackupIdentity> recipients = new TreeMap<>();

  /// The content with which each object was first stored.
  final Map<ObjectName, ByteString> originals = new HashMap<>();

  /// The backups of each placement group and of the node's files, oldest first.
  final Map<String, List<ModelBackup>> backups = new TreeMap<>();

  /// The clusters that were restored from this one.
  final List<ModelCluster> heirs = new ArrayList<>();

  /// For each placement group, its zones after each change.
  private final List<NavigableMap<Long, Map<String, Integer>>> served = new ArrayList<>();

  private final ModelClock clock;

  ModelCluster(
      PointSigner signer,
      Keeping keeping,
      ModelStore.Directory disk,
      List<ModelStore> external,
      ModelClock clock,
      SecureRandom random,
      int groupCount) {
    this.signer = signer;
    this.keeping = keeping;
    this.disk = disk;
    this.clock = clock;
    keys = signer.keys();
    for (int number = 0; number < groupCount; number++) {
      var group = new JournalledGroup(number, random);
      group.format = FeatureLevel.CURRENT;
      group.elect(random.nextLong());
      groups.add(group);
      served.add(new TreeMap<>(Map.of(0L, Map.of())));
    }
    settings = new ModelSettings(groups.getFirst(), clock);
    settings.setFeatureLevel(FeatureLevel.CURRENT);
    settings.set(
        Kind.NODE, disk.name(), Setting.newBuilder().setNode(EnrolledNode.getDefaultInstance()));
    settings.set(
        Kind.BACKUP_SIGNER, Settings.SINGLETON, Setting.newBuilder().setBackupSigner(keys));
    vaults.add(new ModelVault(this, disk, clock));
    external.forEach(store -> vaults.add(new ModelVault(this, store, clock)));
  }

  String id() {
    return HexFormat.of().formatHex(keys.getSwarm().toByteArray());
  }

  String partPrefix() {
    return "swarms/" + id() + "/";
  }

  List<ModelVault> externalVaults() {
    return vaults.subList(1, vaults.size());
  }

  Map<String, Vault> vaultsByName() {
    var byName = new LinkedHashMap<String, Vault>();
    vaults.forEach(vault -> byName.put(vault.name(), vault.vault()));
    return byName;
  }

  /// Returns the objects of which some vault has an intact copy.
  Set<ObjectName> intactObjects() throws IOException {
    var intact = new HashSet<ObjectName>();
    for (var vault : vaults) {
      intact.addAll(vault.intactObjects());
    }
    return intact;
  }

  /// Sets the address of `www` in a zone, and creates the zone if necessary.
  void edit(int number, String zone, int address) throws IOException {
    var group = groups.get(number);
    group.nowMillis = clock.tickMillis();
    if (!group.zones().containsKey(zone)) {
      group.create(zone, 1);
    }
    group.edit(address, zone);
    served.get(number).put(group.nowMillis, group.zones());
  }

  void remove(int number, String zone) throws IOException {
    var group = groups.get(number);
    group.nowMillis = clock.tickMillis();
    group.remove(zone);
    served.get(number).put(group.nowMillis, group.zones());
  }

  /// Returns the zones that a placement group served at a time.
  Map<String, Integer> zonesAt(int group, long millis) {
    return Objects.requireNonNull(served.get(group).floorEntry(millis)).getValue();
  }

  /// Returns the times of a placement group's changes in a period, including its ends.
  List<Long> changesBetween(int group, long fromMillis, long untilMillis) {
    return List.copyOf(served.get(group).subMap(fromMillis, true, untilMillis, true).keySet());
  }

  /// Returns an identity that decrypts a backup and its journal. Each change of the recipients adds
  /// or removes only one, and causes a backup, so there is such an identity.
  BackupIdentity identityFor(ModelBackup backup) {
    var common = new TreeMap<>(backup.recipients());
    successor(backup).ifPresent(next -> common.keySet().retainAll(next.recipients().keySet()));
    return Objects.requireNonNullElse(common.firstEntry(), backup.recipients().firstEntry())
        .getValue();
  }

  List<ModelBackup> backupsOf(String owner) {
    return backups.getOrDefault(owner, List.of());
  }

  List<ModelBackup> allBackups() {
    return backups.values().stream().flatMap(List::stream).toList();
  }

  Optional<ModelBackup> successor(ModelBackup backup) {
    return backupsOf(backup.point().owner()).stream()
        .filter(other -> other.createdMillis() > backup.createdMillis())
        .findFirst();
  }

  /// Returns whether a backup had the current state at some time in the last period of this length.
  boolean wasCurrentWithin(ModelBackup backup, Duration period) {
    // The product compares whole seconds.
    long startMillis = clock.millis() - period.toMillis() + 1000;
    return successor(backup).filter(next -> next.createdMillis() <= startMillis).isEmpty();
  }

  @Override
  public void close() {
    groups.forEach(JournalledGroup::close);
  }

  @Override
  public String toString() {
    return "cluster " + id().substring(0, 2);
  }
}

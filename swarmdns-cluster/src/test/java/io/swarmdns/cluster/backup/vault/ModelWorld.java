package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.BackupProgress;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.VaultState;
import io.swarmdns.testkit.fault.FaultyBucket;
import io.swarmdns.testkit.fault.FaultyFileSystem;
import io.swarmdns.testkit.random.SeededSecureRandom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/// The stores and clusters of one seed of [VaultModelTest].
final class ModelWorld implements AutoCloseable {
  static final int CLUSTERS_MAX = 3;
  static final String REMOTE_ZONE = "remote.";

  private static final Keeping KEEPING =
      new Keeping(Duration.ofDays(3), Duration.ofDays(6), Duration.ofDays(14), Duration.ofDays(35));
  private static final Keeping SHORT_KEEPING =
      new Keeping(Duration.ofHours(6), Duration.ofDays(1), Duration.ZERO, Duration.ZERO);

  // The seeds share their keys, because creating a key is slow.
  private static final List<PointSigner> SIGNERS =
      IntStream.rangeClosed(1, CLUSTERS_MAX).mapToObj(ModelWorld::signer).toList();
  static final List<BackupIdentity> IDENTITIES =
      IntStream.range(0, 3)
          .mapToObj(seed ->
              BackupIdentity.create(SignerKeys.getDefaultInstance(), new SeededSecureRandom(seed)))
          .toList();

  final ModelClock clock = new ModelClock();
  final FaultSchedule faults = new FaultSchedule();
  final List<ModelStore> external = new ArrayList<>();

  /// All clusters, including those that have stopped.
  final List<ModelCluster> clusters = new ArrayList<>();

  final List<ModelWriter> running = new ArrayList<>();

  private final FaultyFileSystem files = new FaultyFileSystem(faults, clock);
  private final Path home;
  private final Random random;

  ModelWorld(Path home, Random random) {
    this.home = home;
    this.random = random;
  }

  private static PointSigner signer(int number) {
    byte[] id = new byte[16];
    Arrays.fill(id, (byte) (number * 0x11));
    return new PointSigner(ByteString.copyFrom(id), id);
  }

  void addDirectory(String name) throws IOException {
    external.add(ModelStore.Directory.create(home, name, files));
  }

  FaultyBucket addBucket() throws IOException {
    var server = new FaultyBucket(faults, clock);
    external.add(new ModelStore.Bucket("bucket", server, VaultPlace.parse(server.url(home))));
    return server;
  }

  SignerKeys nextSigner() {
    return SIGNERS.get(clusters.size()).keys();
  }

  private ModelWriter create(Keeping keeping, int groups) throws IOException {
    var disk = ModelStore.Directory.create(home, "n" + (clusters.size() + 1), files);
    var keys = new SeededSecureRandom(random.nextLong());
    var cluster =
        new ModelCluster(
            SIGNERS.get(clusters.size()), keeping, disk, external, clock, keys, groups);
    clusters.add(cluster);
    running.add(new ModelWriter(cluster, clock, faults, keys));
    return running.getLast();
  }

  /// Creates a cluster without backups. All clusters use the same public key, as people do.
  private ModelWriter createWithZones(Keeping keeping, int groups) throws IOException {
    var writer = create(keeping, groups);
    var cluster = writer.cluster;
    writer.addRecipient(0, IDENTITIES.getFirst().believing(cluster.keys));
    if (groups > 1) {
      var group = PlacedGroup.newBuilder().addNodes(cluster.disk.name());
      cluster.settings.commit(Kind.PLACED_GROUP, "1", Setting.newBuilder().setPlacedGroup(group));
      cluster.settings.commit(
          Kind.PLACED_ZONE,
          REMOTE_ZONE,
          Setting.newBuilder().setPlacedZone(PlacedZone.newBuilder().setGroup(1)));
      cluster.edit(1, REMOTE_ZONE, 0);
    }
    cluster.edit(0, "zone0.", clusters.size());
    return writer;
  }

  /// Starts the first cluster, with this release.
  void startFirst(int groups) throws IOException {
    startInPart(createWithZones(KEEPING, groups));
  }

  /// Starts the first cluster with an earlier release, which takes the top level, and upgrades it.
  void startFirstAtTopLevel(int groups) throws IOException {
    startAtTopLevel(createWithZones(KEEPING, groups));
  }

  void startStranger() throws IOException {
    startInPart(createWithZones(SHORT_KEEPING, 1));
  }

  /// Starts a cluster that had chosen the top level with an earlier release.
  void startStrangerAtTopLevel() throws IOException {
    startAtTopLevel(createWithZones(SHORT_KEEPING, 1));
  }

  private void startAtTopLevel(ModelWriter writer) throws IOException {
    for (var store : external) {
      writer.cluster.settings.record(
          VaultState.newBuilder().setHolder(store.name()).setTopLevel(true).build());
    }
    writer.backUpAll();
  }

  /// Starts the cluster that a restore has created, with the recipient whose key was used.
  void startHeir(
      ModelCluster former, ModelRestore restore, Map.Entry<Integer, BackupIdentity> recipient)
      throws IOException {
    var writer = create(KEEPING, 1);
    var heir = writer.cluster;
    former.heirs.add(heir);
    var successions = BackupProgress.successionsSetting(restore.successions());
    heir.settings.commit(
        Kind.BACKUP_SIGNER, successions.getKey().getName(), successions.toBuilder());
    writer.addRecipient(recipient.getKey(), recipient.getValue());
    for (var zone : restore.zones().entrySet()) {
      heir.edit(0, zone.getKey(), zone.getValue());
    }
    startInPart(writer);
  }

  private static void startInPart(ModelWriter writer) throws IOException {
    writer.backUpAll();
    for (var vault : writer.cluster.externalVaults()) {
      assertEquals(
          writer.cluster.partPrefix(), vault.prefix(), "a new cluster must not use the top level");
    }
  }

  @Override
  public void close() throws IOException {
    clusters.forEach(ModelCluster::close);
    for (var store : external) {
      if (store instanceof ModelStore.Bucket bucket) {
        bucket.server().close();
      }
    }
  }
}

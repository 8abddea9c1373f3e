package io.swarmdns.bench.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.restore.SnapshotStreams;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.bench.cluster.HostedZones;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.ZoneResult;
import io.swarmdns.proto.ZoneState;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.text.TextSource;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// The test data for [ArchiveBench]: a snapshot of a cluster's state in a node's on-disk format, a
/// vault with a backup of that snapshot, and the identity that decrypts the backup.
///
/// @param directory contains the snapshot, the vault and the identity file
record ArchiveFixture(Path directory) {
  private static final ByteString CLUSTER_ID = ByteString.copyFrom(new byte[16]);
  private static final PointSigner SIGNER = new PointSigner(CLUSTER_ID, new byte[] {1});

  /// The log index of the backup. It must exceed the number of zones, because each zone is created
  /// by its own log entry.
  private static final long INDEX = 1 << 30;

  private static final String PASSPHRASE = "benchmark";
  private static final SecureRandom RANDOM = new SecureRandom();

  /// Creates the snapshot, the identity and the vault in the directory.
  static ArchiveFixture create(Path directory, HostedZones zones) throws IOException {
    var material = new ArchiveFixture(directory);
    var store = new ZoneStore(NameHash.random(), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    var loader = new ZoneTextLoader(store.hasher(), InstantSource.system());
    for (int zone = 0; zone < zones.count(); zone++) {
      var text = TextSource.of(zones.origin(zone), zones.text(zone, 0));
      state.apply(1, zone + 1, entry(ZoneId.ofOrigin(zones.origin(zone)), text, loader));
    }
    try (var snapshot = state.snapshot().orElseThrow();
        var out = new BufferedOutputStream(Files.newOutputStream(material.snapshot()))) {
      snapshot.writeTo(out);
    }
    state.clear();
    var identity = BackupIdentity.create(SIGNER.keys(), RANDOM);
    Files.writeString(
        material.key(), IdentityFile.write(identity, PASSPHRASE.toCharArray(), RANDOM));
    material.save(material.vault(), identity, material.plain());
    return material;
  }

  /// Returns the log entry that creates a zone.
  private static byte[] entry(ZoneId zone, TextSource text, ZoneTextLoader loader)
      throws IOException {
    var version = loader.load(text, zone, _ -> {}).version().orElseThrow();
    var stream = ByteString.newOutput();
    CanonicalZoneWriter.write(version, stream);
    var after = ZoneState.newBuilder().setSerial(version.serial());
    after.setDigest(ByteString.copyFrom(version.digest().bytes()));
    version.release();
    var result =
        ZoneResult.newBuilder()
            .setOrigin(ByteString.copyFrom(zone.encode()))
            .setAfter(after)
            .setStream(stream.toByteString());
    var changeset = FinishedChangeset.newBuilder().addZones(result);
    return LogEntry.newBuilder()
        .setFormat(FeatureLevel.CURRENT)
        .setChangesets(ChangesetBatch.newBuilder().addChangesets(changeset))
        .build()
        .toByteArray();
  }

  private Path snapshot() {
    return directory.resolve("snapshot");
  }

  private Path key() {
    return directory.resolve("identity");
  }

  /// Returns the unencrypted snapshot.
  byte[] plain() throws IOException {
    return Files.readAllBytes(snapshot());
  }

  /// Returns the fixture's vault, which contains one backup.
  DirectoryVault vault() {
    return new DirectoryVault(directory.resolve("vault"));
  }

  BackupIdentity identity() throws IOException {
    return IdentityFile.read(Files.readString(key()), PASSPHRASE.toCharArray());
  }

  /// Writes a backup of the snapshot to the vault, in the same way as a node.
  void save(DirectoryVault to, BackupIdentity identity, byte[] plain) throws IOException {
    var epoch = Epoch.begin(to, SIGNER, List.of(identity.recipient()), RANDOM);
    try (var archive = new ArchiveWriter(to, epoch, RANDOM)) {
      SnapshotStreams.split(new ByteArrayInputStream(plain), into(archive));
      var state = new Points.State(0, 1, ByteString.EMPTY, INDEX, 1, 1);
      Points.add(to, epoch, state, archive.finish(), SIGNER);
    }
  }

  private static SnapshotStreams.Sink into(ArchiveWriter archive) {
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

  /// Returns the restore point stored in the fixture's vault.
  BackupPoint point() throws IOException {
    return Points.signedBy(SIGNER.keys(), vault(), new ArrayList<>()).getFirst();
  }

  /// Returns the keys that decrypt the fixture's backup.
  EpochKeys keys() throws IOException {
    return EpochKeys.of(vault(), identity());
  }
}

package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.cluster.backup.keys.EpochKeyRotation;
import io.swarmdns.proto.BackupRecipient;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Makes the backups and journal segments of a [ModelCluster], and copies them to the external
/// vaults. A failed copy is not retried, which leaves it to the verifier.
final class ModelWriter {
  final ModelCluster cluster;
  private final ModelClock clock;
  private final FaultSchedule faults;
  private final SecureRandom random;
  private final DirectoryVault vault;
  private final EpochKeyRotation epochs;

  /// For each placement group, the index of the last saved entry.
  private final long[] savedIndexes;

  ModelWriter(ModelCluster cluster, ModelClock clock, FaultSchedule faults, SecureRandom random) {
    this.cluster = cluster;
    this.clock = clock;
    this.faults = faults;
    this.random = random;
    vault = cluster.disk.place().open();
    epochs = new EpochKeyRotation(vault, clock, random, List::of);
    savedIndexes = new long[cluster.groups.size()];
  }

  void addRecipient(int number, BackupIdentity identity) {
    cluster.recipients.put(number, identity);
    var recipient = BackupRecipient.newBuilder().setRecipient(identity.recipient().toString());
    cluster.settings.set(
        Kind.BACKUP_RECIPIENT, "key" + number, Setting.newBuilder().setBackupRecipient(recipient));
  }

  void removeRecipient(int number) {
    cluster.recipients.remove(number);
    cluster.settings.remove(Kind.BACKUP_RECIPIENT, "key" + number);
  }

  private Epoch epoch() throws IOException {
    return epochs.currentEpoch(cluster.settings.get(), cluster.signer);
  }

  /// Saves a group's new entries, and records the progress of its journal.
  void saveJournal(int number) throws IOException {
    writeJournal(number)
        .ifPresent(journal ->
            cluster.settings.commit(
                Kind.SAVED_JOURNAL,
                Integer.toString(number),
                Setting.newBuilder().setSavedJournal(journal)));
  }

  /// The local write has no errors, because a node retries it until it succeeds.
  private Optional<SavedJournal.Builder> writeJournal(int number) throws IOException {
    var group = cluster.groups.get(number);
    var backup = cluster.settings.get().backups().savedGroup(number);
    if (backup.isEmpty() || savedIndexes[number] == group.last()) {
      return Optional.empty();
    }
    var epoch = epoch();
    group.saveJournal(vault, epoch, cluster.signer, savedIndexes[number], group.last());
    savedIndexes[number] = group.last();
    var key = ObjectName.ofKey(epoch.id());
    var segment = registerObjects().getFirst(); // A new key follows in the order of the names.
    cluster.backupsOf(Integer.toString(number)).getLast().journal().put(segment, key);
    return Optional.of(
        SavedJournal.newBuilder()
            .setSequence(backup.get().getSequence())
            .setIndex(group.last())
            .setPosition(group.positionAt(group.last()))
            .addAllNodes(replicate(List.of(key, segment))));
  }

  void backUpAll() throws IOException {
    for (int number = 0; number < cluster.groups.size(); number++) {
      backUp(number);
    }
    if (cluster.settings.get().backups().savedFiles(cluster.disk.name()).isPresent()) {
      backUpFiles();
    }
  }

  void backUp(int number) throws IOException {
    var group = cluster.groups.get(number);
    var _ = writeJournal(number);
    savedIndexes[number] = group.last();
    var position = group.positionAt(group.last());
    var point = ObjectName.ofPoint(number, clock.tickMillis() / 1000);
    var dates = cluster.settings.advanceRetentionTime();
    var previous =
        cluster
            .settings
            .get()
            .backups()
            .savedGroup(number)
            .map(SavedGroup::getPoint)
            .orElse(ByteString.EMPTY);
    var numbers = IntStream.range(0, cluster.groups.size()).boxed().toList();
    var epoch = epoch();
    group.sequence = point.sequence() - 1;
    var saved =
        save(
            point,
            position.getTimeMillis(),
            () -> group.savePoint(vault, epoch, cluster.signer, previous, dates, numbers));
    if (saved.isPresent()) {
      saved.get().setIndex(position.getIndex()).setPosition(position);
      cluster.settings.commit(
          Kind.SAVED_GROUP, point.owner(), Setting.newBuilder().setSavedGroup(saved.get()));
    }
  }

  void backUpFiles() throws IOException {
    String node = cluster.disk.name();
    var point = ObjectName.ofFiles(node, clock.tickMillis() / 1000);
    var saved = save(point, clock.millis(), () -> writeFiles(node, point));
    saved.ifPresent(state ->
        cluster.settings.set(Kind.SAVED_FILES, node, Setting.newBuilder().setSavedGroup(state)));
  }

  private ByteString writeFiles(String node, ObjectName name) throws IOException {
    var epoch = FilePoints.begin(cluster.keys.getSwarm(), random);
    try (var archive = new ArchiveWriter(vault, epoch, random)) {
      archive.begin("file");
      archive.write(ModelBackup.fileContent(clock.millis()).getBytes(StandardCharsets.UTF_8));
      var recipients = EpochKeyRotation.recipients(cluster.settings.get());
      var point = FilePoints.describe(node, name.sequence(), epoch, recipients, archive.finish());
      var dated = cluster.settings.advanceRetentionTime().addTo(point.toBuilder()).build();
      vault.put(name, FilePoints.sign(cluster.signer, node, dated).toByteArray());
    }
    return ByteString.EMPTY;
  }

  /// Writes a backup and copies it. The result is empty if the backup has failed.
  ///
  /// @param writing stores the backup on the node, and returns the hash of its restore point
  private Optional<SavedGroup.Builder> save(
      ObjectName point, long stateMillis, FaultSchedule.Work<ByteString> writing)
      throws IOException {
    Optional<ByteString> hash;
    try {
      hash = Optional.of(faults.during(writing));
    } catch (IOException e) {
      if (faults.isClear()) {
        throw e;
      }
      hash = Optional.empty();
    }
    if (!registerObjects().contains(point)) {
      assertEquals(Optional.empty(), hash);
      return Optional.empty();
    }
    byte[] signed = vault.read(point, ObjectName.POINT_BYTES_MAX);
    var objects = new LinkedHashSet<>(StoredContents.point(signed).objects());
    objects.add(point);
    cluster
        .backups
        .computeIfAbsent(point.owner(), _ -> new ArrayList<>())
        .add(
            new ModelBackup(
                point,
                stateMillis,
                clock.millis(),
                hash.isPresent(),
                new TreeMap<>(cluster.recipients),
                objects,
                new HashMap<>()));
    if (hash.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        SavedGroup.newBuilder()
            .setSequence(point.sequence())
            .setPoint(hash.get())
            .addAllNodes(replicate(List.copyOf(objects))));
  }

  /// Records the content of the node's new objects, and returns their names.
  private List<ObjectName> registerObjects() throws IOException {
    var added = new ArrayList<ObjectName>();
    for (var object : cluster.vaults.getFirst().objects().entrySet()) {
      if (cluster.originals.putIfAbsent(object.getKey(), object.getValue()) == null) {
        added.add(object.getKey());
      }
    }
    return added;
  }

  /// Returns the holders, which always include the node.
  private List<String> replicate(List<ObjectName> objects) throws IOException {
    var external = new ArrayList<NodePlacement>();
    cluster
        .externalVaults()
        .forEach(to ->
            external.add(new NodePlacement(to.name(), Role.BACKUP, "", "", true, false, true)));
    var vaults = cluster.vaultsByName();
    var replicator =
        new BackupReplicator(
            0,
            1,
            BackupReplicator.Scope.ALL,
            List.of(),
            external,
            name -> Optional.ofNullable(vaults.get(name)));
    var holders = new ArrayList<>(List.of(cluster.disk.name()));
    faults
        .during(() -> replicator.replicate(vault, objects, List.of()))
        .forEach(place -> holders.add(place.node()));
    return holders;
  }
}

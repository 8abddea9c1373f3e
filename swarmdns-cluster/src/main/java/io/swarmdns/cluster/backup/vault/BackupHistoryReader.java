package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.ObjectOwner;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupDrill;
import io.swarmdns.proto.BackupHistory;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.DamagedBackup;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.FormerRecipient;
import io.swarmdns.proto.KeptBackup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.StoredObject;
import io.swarmdns.proto.VaultState;
import io.swarmdns.proto.WrappedKey;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the backup history for audits: all backups in all reachable vaults, and the recipients
/// that can decrypt each backup. Needs no decryption key.
public final class BackupHistoryReader {
  private static final Logger LOG = LoggerFactory.getLogger(BackupHistoryReader.class);

  private final ReachableVaults vaults;
  private final Settings settings;
  private final Map<String, VaultState> states;
  private final Map<ByteString, List<WrappedKey>> keys = new HashMap<>();

  /// The current names of the recipients, by the recipient ID that their wrapped keys carry.
  private final Map<ByteString, String> names = new HashMap<>();

  /// The time of the newest backup that each recipient can decrypt, by recipient name.
  private final Map<String, Long> lastReadableMillis = new TreeMap<>();

  /// The hashes of the restore points that precede those read so far.
  private final Set<ByteString> predecessors = new HashSet<>();

  /// Each instance handles a single call.
  public BackupHistoryReader(Settings settings, ReachableVaults vaults) {
    this.vaults = vaults;
    this.settings = settings;
    states = settings.backups().vaultStates();
    for (var setting : settings.all(Kind.BACKUP_RECIPIENT)) {
      var recipient = Recipient.parse(setting.getBackupRecipient().getRecipient());
      names.putIfAbsent(recipient.id(), setting.getKey().getName());
    }
  }

  public BackupHistory history() {
    var history = BackupHistory.newBuilder();
    var holders = holders();
    for (var point : holders.keySet()) {
      try {
        byte[] signed = vaults.read(point, ObjectName.POINT_BYTES_MAX);
        if (!isForeign(point, signed)) {
          history.addBackups(backup(point, signed, holders.get(point)));
        }
      } catch (IOException e) {
        history.addDamaged(
            DamagedBackup.newBuilder()
                .setName(point.text())
                .addAllHolders(holders.get(point))
                .setFailure(ExceptionText.of(e)));
      }
    }
    history.addAllDrills(drills(settings));
    settings
        .all(Kind.BACKUP_RECIPIENT)
        .forEach(setting -> lastReadableMillis.remove(setting.getKey().getName()));
    lastReadableMillis.forEach((name, millis) ->
        history.addFormerRecipients(
            FormerRecipient.newBuilder().setName(name).setUntilMillis(millis)));
    return history.build();
  }

  /// Returns the holders of each backup point, with the newest point first.
  private Map<ObjectName, Set<String>> holders() {
    var newestFirst =
        Comparator.comparingLong(ObjectName::sequence)
            .reversed()
            .thenComparing(Comparator.naturalOrder());
    var holders = new TreeMap<ObjectName, Set<String>>(newestFirst);
    vaults
        .byHolder()
        .forEach((holder, vault) -> {
          for (var point : points(holder, vault)) {
            holders.computeIfAbsent(point, _ -> new TreeSet<>()).add(holder);
          }
        });
    return holders;
  }

  private static List<ObjectName> points(String holder, Vault vault) {
    try {
      return vault.list(ObjectName.POINTS);
    } catch (IOException e) {
      LOG.info("cannot list the backups at {}: {}", holder, ExceptionText.of(e));
      return List.of();
    }
  }

  private boolean isForeign(ObjectName point, byte[] signed) {
    return settings
        .backups()
        .backupSigner()
        .filter(signer -> ObjectOwner.isForeign(point, signed, signer))
        .isPresent();
  }

  /// Omits the holders whose last verification has found that they cannot restore the backup.
  ///
  /// @throws IOException if no holder remains
  private KeptBackup backup(ObjectName name, byte[] signed, Set<String> listing)
      throws IOException {
    var holders =
        listing.stream()
            .filter(holder -> !state(holder).getLostList().contains(name.text()))
            .toList();
    if (holders.isEmpty()) {
      throw new IOException("no vault has a complete copy of the backup and of its journal");
    }
    if (!vaults.isIntact(name, signed)) {
      throw new IOException("no vault has an intact copy of the restore point");
    }
    // While the signer is unknown, only the structure of the point can be checked.
    var _ = StoredContents.point(signed);
    var point = BackupPoint.parseFrom(SignedPoint.parseFrom(signed).getPoint());
    var recipients = new TreeSet<String>();
    for (var key : point.getKeysCount() > 0 ? point.getKeysList() : keys(point.getEpoch())) {
      recipients.add(name(key));
    }
    recipients.forEach(each -> lastReadableMillis.merge(each, point.getTimeMillis(), Math::max));
    predecessors.add(point.getPrevious());
    var hash = ByteString.copyFrom(ObjectName.sha256().digest(signed));
    boolean hasGap =
        holders.stream().anyMatch(holder -> state(holder).getGapsList().contains(name.text()));
    return KeptBackup.newBuilder()
        .setHasSuccessor(predecessors.contains(hash) && !hasGap)
        .setGroup(point.getGroup())
        .setNode(point.getNode())
        .setTimeMillis(point.getTimeMillis())
        .setBytes(
            point.getContents().getSize()
                + point.getPacksList().stream().mapToLong(StoredObject::getSize).sum())
        .addAllHolders(holders)
        .addAllRecipients(recipients)
        .build();
  }

  private VaultState state(String holder) {
    return states.getOrDefault(holder, VaultState.getDefaultInstance());
  }

  private List<WrappedKey> keys(ByteString epoch) throws IOException {
    var known = keys.get(epoch);
    if (known == null) {
      var signed =
          SignedPoint.parseFrom(vaults.read(ObjectName.ofKey(epoch), ObjectName.POINT_BYTES_MAX));
      known = EpochKey.parseFrom(signed.getPoint()).getKeysList();
      keys.put(epoch, known);
    }
    return known;
  }

  /// Returns the name of a wrapped key's recipient. Falls back to the recipient ID, because older
  /// versions of SwarmDNS did not store names.
  private String name(WrappedKey key) {
    var called = names.get(key.getRecipient());
    if (called != null) {
      return called;
    }
    return key.getName().isEmpty()
        ? "key " + HexFormat.of().formatHex(key.getRecipient().toByteArray(), 0, 4)
        : key.getName();
  }

  /// Returns the recorded restore drills, newest first. Older versions of SwarmDNS recorded only
  /// the latest drill.
  private static List<BackupDrill> drills(Settings settings) {
    return settings.all(Kind.BACKUP_DRILL).stream()
        .map(Setting::getBackupDrill)
        .distinct()
        .sorted(Comparator.comparingLong(BackupDrill::getTimeMillis).reversed())
        .toList();
  }
}

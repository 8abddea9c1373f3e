package io.swarmdns.cluster.backup.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.SnapshotFrames;
import io.swarmdns.backup.archive.SavedClusters;
import io.swarmdns.backup.archive.UnverifiedBackups;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.IssuerKey;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Names the signers of the backups that a key file does not trust, so that an operator can decide
/// to trust them. Nothing is restored on the word of a vault.
public final class UntrustedSigners {
  private static final Logger LOG = LoggerFactory.getLogger(UntrustedSigners.class);

  /// The number of restore points, and of journal segments, that are searched for signers.
  private static final int SEARCHED_MAX = 100;

  private final UnverifiedBackups backups;

  /// The place where each fingerprint was found.
  private final Map<ByteString, String> candidates = new LinkedHashMap<>();

  /// @param isNewest whether the signer has made the newest backup of a placement group
  public record Signer(String fingerprint, String source, boolean isNewest) {
    public String advice() {
      return "some backups were signed with a key that the key file does not trust. If it is this cluster's key (%s), add --signer %s"
          .formatted(source, fingerprint);
    }
  }

  private UntrustedSigners(UnverifiedBackups backups) {
    this.backups = backups;
  }

  public static List<Signer> in(List<VaultPlace> places, SavedClusters.Cluster cluster)
      throws IOException {
    var search = new UntrustedSigners(new UnverifiedBackups(cluster.vault(), cluster.identity()));
    // Each signer also signs the keys of its backups, which are few and small.
    var keys = search.backups.list("keys/");
    if (keys.isEmpty()) {
      return List.of();
    }
    for (var place : places) {
      if (place.find() instanceof DirectoryVault local) {
        search.readIdentity(local.directory().resolveSibling("identity"));
      }
    }
    var objects = new ArrayList<ObjectName>();
    search.backups.vault().list(ObjectName.points(0)).reversed().stream()
        .limit(SEARCHED_MAX)
        .forEach(objects::add);
    search.backups.list(ObjectName.journal(0)).stream().limit(SEARCHED_MAX).forEach(objects::add);
    objects.forEach(search::readSettings);
    return search.signersOf(keys);
  }

  private List<Signer> signersOf(List<ObjectName> keys) throws IOException {
    var newest = new HashMap<String, ObjectName>();
    backups.vault().list(ObjectName.POINTS).stream()
        .filter(name -> !name.isOfFiles())
        .forEach(name -> newest.put(name.owner(), name));
    var signers = new ArrayList<Signer>();
    candidates.forEach((fingerprint, source) -> {
      var signer =
          SignerKeys.newBuilder()
              .setSwarm(backups.identity().signer().getSwarm())
              .addOtherSigners(fingerprint)
              .build();
      Predicate<ObjectName> isSigned = name -> backups.isSignedBy(name, signer);
      if (!fingerprint.equals(backups.identity().signer().getEd25519())
          && keys.stream().anyMatch(isSigned)) {
        signers.add(
            new Signer(
                BackupSigners.text(fingerprint),
                source,
                newest.values().stream().anyMatch(isSigned)));
      }
    });
    if (signers.isEmpty()) {
      signers.add(
          new Signer(
              "FINGERPRINT",
              "swarmctl issuer show lists the fingerprints, and so does a restore from the disk of the node that signed",
              false));
    }
    return signers;
  }

  private void readIdentity(Path directory) {
    try {
      for (var key :
          new IdentityDirectory(directory)
              .load()
              .issuerKey()
              .map(IssuerKey::all)
              .orElse(List.of())) {
        candidates.put(BackupSigners.fingerprint(key), "it is stored in " + directory);
      }
    } catch (IOException e) {
      LOG.trace("no issuing keys in {}", directory, e);
    }
  }

  private void readSettings(ObjectName name) {
    try {
      if (name.isPoint()) {
        readSnapshot(name);
        return;
      }
      for (var entry : backups.openSegment(name)) {
        LogEntry.parseFrom(entry.getEntry()).getSettings().getSetList().forEach(this::addPublished);
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.trace("cannot search {} for signers", name, e); // The restore reports damaged objects.
    }
  }

  private void readSnapshot(ObjectName point) throws IOException {
    try (var archive = backups.openPoint(point)) {
      var parts = new SnapshotFrames.Reader(archive.openAll());
      for (var part = parts.read(); part.hasHeader() || part.hasSetting(); part = parts.read()) {
        addPublished(part.getSetting());
      }
    }
  }

  private void addPublished(Setting setting) {
    if (setting.hasBackupSigner()) {
      var keys = setting.getBackupSigner();
      Stream.concat(Stream.of(keys.getEd25519()), keys.getOtherSignersList().stream())
          .forEach(fingerprint ->
              candidates.putIfAbsent(
                  fingerprint,
                  "only the vault says so, and anyone who can write there could forge it"));
    }
  }
}

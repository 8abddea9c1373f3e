package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the clusters that have objects at the top level of a vault, or in one of its parts.
/// Nothing is verified. Not thread-safe.
final class PartSurvey {
  private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{32}");

  private final String location;
  private final Vault vault;
  private final Set<ByteString> clusters = new LinkedHashSet<>();
  private final List<IOException> failures = new ArrayList<>();
  private final List<StoredKey> keys = new ArrayList<>();

  /// The epoch keys that are listed, but malformed or unreadable.
  private final Set<ObjectName> lostKeys = new HashSet<>();

  /// One restore point for each cluster ID that only restore points contain.
  private final List<Point> pointsWithoutKey = new ArrayList<>();

  private boolean hasLostPoint;
  private boolean isEmpty;

  private record Point(ByteString cluster, ObjectName name, byte[] bytes) {}

  private PartSurvey(String location, Vault vault) {
    this.location = location;
    this.vault = vault;
  }

  /// Surveys the top level and all parts of a vault, and omits those without backups.
  ///
  /// @throws IOException if the top level cannot be listed
  static List<PartSurvey> of(String location, OwnVault vault) throws IOException {
    var surveys = new ArrayList<>(List.of(ofShared(location, vault)));
    for (String name : vault.parts()) {
      var part = new PartSurvey(location + " (swarms/" + name + ")", vault.part(name));
      try {
        if (CLUSTER_ID.matcher(name).matches()) {
          part.clusters.add(ByteString.fromHex(name));
          part.readKeys();
        } else {
          part.readKeys();
          part.readPoints();
        }
      } catch (IOException e) {
        part.failures.add(e);
        part.isEmpty = part.clusters.isEmpty(); // Another name is a stray file, not a part.
      }
      surveys.add(part);
    }
    surveys.removeIf(survey -> survey.isEmpty);
    return surveys;
  }

  /// Released clusters can share the top level, so every restore point there is read.
  private static PartSurvey ofShared(String location, Vault vault) throws IOException {
    var survey = new PartSurvey(location, vault);
    survey.readKeys();
    survey.readPoints();
    return survey;
  }

  private void readKeys() throws IOException {
    lostKeys.addAll(vault.list(StoredKey.PREFIX));
    isEmpty =
        lostKeys.isEmpty()
            && vault.list(ObjectName.POINTS).isEmpty()
            && vault.list(ObjectName.JOURNALS).isEmpty();
    keys.addAll(StoredKey.readAll(vault, failures));
    for (var key : keys) {
      clusters.add(key.cluster());
      lostKeys.remove(key.name());
    }
  }

  private void readPoints() throws IOException {
    for (var name : vault.list(ObjectName.POINTS)) {
      try {
        byte[] bytes = vault.read(name, ObjectName.POINT_BYTES_MAX);
        var cluster = ClusterClaims.of(name, bytes);
        hasLostPoint |= cluster.isEmpty();
        if (cluster.isPresent() && clusters.add(cluster.get())) {
          pointsWithoutKey.add(new Point(cluster.get(), name, bytes));
        }
      } catch (NoSuchFileException _) {
        // Retention has deleted the restore point since the listing.
      } catch (IOException e) {
        failures.add(e);
        hasLostPoint = true;
      }
    }
  }

  /// Removes the claims that are only a damaged form of a trusted cluster's ID, and attributes the
  /// lost keys that another vault has.
  void attribute(List<SignerKeys> trusted, List<StoredKey> allKeys) {
    for (var signer : trusted) {
      for (var point : pointsWithoutKey) {
        correct(point.cluster, point.name, point.bytes, signer);
      }
      for (var key : keys) {
        correct(key.cluster(), key.name(), key.signed().toByteArray(), signer);
      }
    }
    for (var key : allKeys) {
      if (key.looksIntact() && lostKeys.remove(key.name())) {
        clusters.add(key.cluster());
      }
    }
  }

  private void correct(ByteString claimed, ObjectName name, byte[] bytes, SignerKeys signer) {
    if (!claimed.equals(signer.getSwarm()) && !ObjectOwner.isForeign(name, bytes, signer)) {
      clusters.remove(claimed);
      clusters.add(signer.getSwarm());
    }
  }

  /// Returns whether a cluster that is not among [#clusters] could have written here.
  boolean mayHideCluster() {
    return clusters.isEmpty() || (hasLostPoint && !lostKeys.isEmpty());
  }

  /// Returns the location for a message, with the first error in reading it.
  String describe() {
    Optional<String> error = failures.stream().findFirst().map(ExceptionText::of);
    return location + error.map(text -> " [" + text + "]").orElse("");
  }

  Vault vault() {
    return vault;
  }

  Set<ByteString> clusters() {
    return clusters;
  }

  List<StoredKey> keys() {
    return keys;
  }
}

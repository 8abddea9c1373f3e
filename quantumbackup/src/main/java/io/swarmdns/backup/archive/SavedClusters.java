package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// The clusters that have backups in some vaults, and the selection of the cluster to restore.
///
/// A cluster is selected automatically only if it is the sole trusted one, and if every other
/// cluster is known not to be its heir. Otherwise damage to an heir's objects would make a restore
/// return the former cluster's outdated data. Not thread-safe.
public final class SavedClusters {
  private final List<PartSurvey> parts;
  private final BackupIdentity identity;
  private final List<Cluster> trusted = new ArrayList<>();
  private final List<Cluster> decryptable = new ArrayList<>();
  private final List<String> damage = new ArrayList<>();
  private final List<String> unprovenHeirs = new ArrayList<>();

  /// A cluster that has objects in the vaults, which may all be damaged.
  ///
  /// @param identity the recipient's identity for this cluster
  /// @param vault a combined view of the parts that contain the cluster's objects
  public record Cluster(BackupIdentity identity, JoinedVault vault) {
    /// Returns the cluster's ID in hexadecimal.
    public String id() {
      return hex(identity.signer().getSwarm());
    }

    /// Returns the time of the last saved change, or an empty result if no restore point of a
    /// placement group is intact.
    public Optional<Instant> lastChange() throws IOException {
      var histories = GroupHistory.read(vault, identity.signer(), List.of(), new ArrayList<>());
      var millis = new AtomicLong();
      var keys = EpochKeys.of(vault, identity);
      for (var history : histories.values()) {
        var tip = history.branch().tip();
        millis.accumulateAndGet(tip.getTimeMillis(), Math::max);
        if (tip.getSpan() == 0 && !history.points().isEmpty()) {
          // Unlinked segments have their times only in the encrypted entries.
          var point = history.points().getFirst();
          millis.accumulateAndGet(point.getTimeMillis(), Math::max);
          Journal.Sink sink = entry -> millis.accumulateAndGet(entry.getTimeMillis(), Math::max);
          history.journal().read(point.getIndex(), 0, keys, sink, new ArrayList<>());
        }
      }
      return histories.isEmpty()
          ? Optional.empty()
          : Optional.of(Instant.ofEpochMilli(millis.get()));
    }
  }

  private SavedClusters(List<PartSurvey> parts, BackupIdentity identity) {
    this.parts = parts;
    this.identity = identity;
    var keys = parts.stream().flatMap(part -> part.keys().stream()).toList();
    var identities = Heirs.trusted(identity, keys);
    var signers = identities.stream().map(BackupIdentity::signer).toList();
    var others = new LinkedHashSet<ByteString>();
    for (var part : parts) {
      part.attribute(signers, keys);
      others.addAll(part.clusters());
      if (part.mayHideCluster()) {
        damage.add(
            part.describe() + " has damaged or unreadable backups, whose cluster is unknown");
      }
    }
    for (var each : identities) {
      if (others.remove(each.signer().getSwarm())) {
        trusted.add(cluster(each));
      }
    }
    others.forEach(other -> classify(other, keys, signers));
  }

  /// Searches the vaults at some locations.
  ///
  /// @throws IOException if a location does not exist, cannot be listed or has no backups, for
  ///   example because a disk is not mounted
  public static SavedClusters in(List<VaultPlace> places, BackupIdentity identity)
      throws IOException {
    var parts = new ArrayList<PartSurvey>();
    for (var place : places) {
      if (place instanceof VaultPlace.Directory(var path) && !FileStatus.isDirectory(path)) {
        throw new IOException(place + ": no such directory");
      }
      OwnVault vault = place.find();
      var found = PartSurvey.of(place.toString(), vault);
      if (found.isEmpty() && vault.parts().isEmpty()) {
        throw new IOException(
            place + ": no backups found; specify a node's data directory or a vault");
      }
      parts.addAll(found);
    }
    return new SavedClusters(parts, identity);
  }

  private Cluster cluster(BackupIdentity trusting) {
    var signer = trusting.signer();
    var vaults = new ArrayList<Vault>();
    for (var part : parts) {
      if (part.clusters().contains(signer.getSwarm())) {
        vaults.add(part.vault());
      }
    }
    return new Cluster(trusting, new JoinedVault(vaults, new ObjectChecks(signer)));
  }

  /// Decides whether an untrusted cluster could be an heir of a trusted one.
  private void classify(ByteString other, List<StoredKey> allKeys, List<SignerKeys> signers) {
    var keys = allKeys.stream().filter(key -> key.cluster().equals(other)).toList();
    var intact = keys.stream().filter(StoredKey::looksIntact).toList();
    var formerKeys = intact.stream().flatMap(key -> key.formerKeys().stream()).toList();
    if (intact.isEmpty()) {
      var part = parts.stream().filter(each -> each.clusters().contains(other)).findFirst();
      damage.add(
          "the epoch keys of cluster %s in %s are missing, damaged or unreadable, so it is unknown from which cluster it was restored"
              .formatted(hex(other), part.orElseThrow().describe()));
    } else if (formerKeys.stream().anyMatch(key -> isOfAny(key, signers))) {
      unprovenHeirs.add(
          "cluster %s claims to be restored from a trusted cluster, but this key cannot verify the claim; use the key of another recipient, or %s"
              .formatted(hex(other), Heirs.SIGNER_ADVICE));
    }
    if (keys.stream().anyMatch(key -> key.isWrappedFor(identity))) {
      decryptable.add(cluster(Heirs.withGivenSigners(identity, other)));
    }
  }

  private static boolean isOfAny(StoredKey key, List<SignerKeys> signers) {
    return signers.stream().anyMatch(signer -> signer.getSwarm().equals(key.cluster()));
  }

  public boolean hasTrusted() {
    return !trusted.isEmpty();
  }

  /// Returns the clusters that the identity trusts. Each heir follows its predecessor.
  ///
  /// @throws IOException if there is no such cluster
  public List<Cluster> trusted() throws IOException {
    if (!trusted.isEmpty()) {
      return trusted;
    }
    var reasons = new ArrayList<>(damage);
    reasons.addAll(unprovenHeirs);
    if (reasons.isEmpty()) {
      reasons.add(
          parts.isEmpty()
              ? "no backups found in these vaults"
              : "the backups in these vaults belong to a different cluster than the key file");
      reasons.addAll(notices());
    }
    throw new IOException(String.join("; ", reasons));
  }

  /// Returns the clusters that encrypt backups for the identity, but that it does not trust.
  public List<Cluster> decryptable() {
    return decryptable;
  }

  /// Describes the [#decryptable] clusters.
  public List<String> notices() {
    return decryptable.stream().map(cluster -> Heirs.untrustedAdvice(cluster.id())).toList();
  }

  /// Describes the damage that hides whether some backups belong to an heir.
  public List<String> damage() {
    return damage;
  }

  /// Describes the clusters whose successions are intact, but invalid or for other recipients.
  public List<String> unprovenHeirs() {
    return unprovenHeirs;
  }

  /// Selects the cluster to restore. The newest cluster is not a safe default, because it could be
  /// only a rehearsal.
  ///
  /// @param idPrefix the start of the ID that the operator has given, or an empty string
  /// @throws IOException if no cluster is trusted, or the operator must select one
  public Cluster select(String idPrefix) throws IOException {
    var fitting = trusted().stream().filter(one -> one.id().startsWith(idPrefix)).toList();
    var doubts = new ArrayList<>(damage);
    doubts.addAll(unprovenHeirs);
    if (fitting.size() == 1 && (doubts.isEmpty() || !idPrefix.isEmpty())) {
      return fitting.getFirst();
    }
    var message = new StringBuilder();
    doubts.forEach(doubt -> message.append(doubt).append(".\n"));
    if (fitting.isEmpty()) {
      message.append(
          "no trusted cluster has an ID that starts with "
              + idPrefix
              + ". Select one with --swarm ID:");
    } else if (fitting.size() > 1) {
      message.append(
          "the vaults contain backups of several clusters. Select exactly one with --swarm ID, usually the one saved last:");
    } else {
      message.append(
          "the vaults may contain a later cluster than the following one. Add more vaults or node disks with --from, or select this cluster anyway with --swarm ID:");
    }
    throw new IOException(message + listing());
  }

  private String listing() {
    record Line(Instant time, String text) {}
    var lines = new ArrayList<Line>();
    for (var cluster : trusted) {
      try {
        var time = cluster.lastChange();
        var text = time.map(last -> "last saved " + last).orElse("no intact restore point");
        lines.add(new Line(time.orElse(Instant.MAX), cluster.id() + "  " + text));
      } catch (IOException e) {
        lines.add(new Line(Instant.MAX, cluster.id() + "  unreadable: " + ExceptionText.of(e)));
      }
    }
    lines.sort(Comparator.comparing(Line::time));
    var text = new StringBuilder();
    lines.forEach(line -> text.append("\n  ").append(line.text));
    return text.toString();
  }

  static String hex(ByteString cluster) {
    return HexFormat.of().formatHex(cluster.toByteArray());
  }
}

package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Succession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Extends trust from a cluster to its heirs: the clusters that were restored from its backups.
///
/// An heir signs its backups with new keys, but existing identity files trust only the original
/// cluster. Each epoch key of an heir therefore carries a `Succession`, which proves that the heir
/// was restored with a key that decrypts the former cluster's backups.
public final class Heirs {
  private static final String HMAC = "HmacSHA384";
  private static final String LABEL = "swarmdns backup succession 1\n";
  private static final int KEY_BYTES_MAX = 1 << 20;

  static final String SIGNER_ADVICE =
      "add --signer FINGERPRINT with that cluster's backup signer, which swarmctl backup recipients add and swarmctl issuer show print";

  private Heirs() {}

  /// Creates the proof that a new cluster succeeds a former cluster.
  ///
  /// @param vault a vault with the former cluster's backups
  /// @param epoch an epoch of the former cluster, unwrapped by a recipient
  /// @param next the public signing keys of the new cluster
  public static Succession prove(Vault vault, Epoch epoch, SignerKeys next) throws IOException {
    var former = vault.read(ObjectName.ofKey(epoch.id()), KEY_BYTES_MAX);
    return Succession.newBuilder()
        .setFormer(SignedPoint.parseFrom(former))
        .setNext(next.toByteString())
        .setProof(ByteString.copyFrom(proof(epoch, next.toByteString())))
        .build();
  }

  /// Creates one proof for each set of recipients among the epochs that a restore has opened. A
  /// recipient who was added after the restore point can decrypt only the journal's epochs.
  public static List<Succession> proveForAll(Vault vault, EpochKeys keys, SignerKeys next)
      throws IOException {
    var proofs = new LinkedHashMap<Set<ByteString>, Succession>();
    for (var epoch : keys.opened()) {
      var succession = prove(vault, epoch, next);
      var recipients = new HashSet<ByteString>();
      for (var key : EpochKey.parseFrom(succession.getFormer().getPoint()).getKeysList()) {
        recipients.add(key.getRecipient());
      }
      proofs.putIfAbsent(recipients, succession);
    }
    return List.copyOf(proofs.values());
  }

  private static byte[] proof(Epoch epoch, ByteString next) {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(epoch.key().toByteArray(), HMAC));
      mac.update(LABEL.getBytes(StandardCharsets.US_ASCII));
      return mac.doFinal(next.toByteArray());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e); // the JDK always provides this algorithm
    }
  }

  /// Returns a copy of the identity that trusts the backups of one cluster in a vault. If the
  /// cluster has no backups yet, the result is the identity itself.
  ///
  /// @throws IOException if the identity does not trust the cluster
  public static BackupIdentity trusting(ByteString cluster, Vault vault, BackupIdentity identity)
      throws IOException {
    if (identity.signer().getSwarm().equals(cluster)) {
      return identity;
    }
    var failures = new ArrayList<IOException>();
    var own = new ArrayList<StoredKey>();
    for (var name : vault.list(StoredKey.PREFIX)) {
      var key = StoredKey.read(vault, name, failures).filter(one -> one.cluster().equals(cluster));
      key.ifPresent(own::add);
      // Each key has all successions of its cluster, so the first intact key usually suffices.
      for (var each : trusted(identity, key.stream().toList())) {
        if (each.signer().getSwarm().equals(cluster)) {
          return each;
        }
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }

    if (own.isEmpty()) {
      return identity;
    }
    throw new IOException(
        own.stream().anyMatch(key -> key.isWrappedFor(identity))
            ? untrustedAdvice(SavedClusters.hex(cluster))
            : "the key file was made at a different cluster, and the backups were encrypted for other recipients");
  }

  static String untrustedAdvice(String cluster) {
    return "this key can decrypt the backups of cluster %s, but the key file does not trust that cluster; to use those backups, %s"
        .formatted(cluster, SIGNER_ADVICE);
  }

  /// Finds the trusted clusters: the identity's own, those that have one of the signers that the
  /// operator has given, and the heirs of all these.
  static List<BackupIdentity> trusted(BackupIdentity identity, List<StoredKey> keys) {
    var successions = new LinkedHashSet<Succession>();
    var known = new LinkedHashSet<StoredKey>();
    for (var key : keys) {
      successions.addAll(key.content().getSuccessionsList());
      known.addAll(key.formerKeys()); // The former cluster's own objects may have been deleted.
    }
    known.addAll(keys);
    var trusted = new LinkedHashMap<ByteString, BackupIdentity>();
    addWithHeirs(identity, successions, trusted);
    for (var key : known) {
      if (!trusted.containsKey(key.cluster()) && identity.signer().getOtherSignersCount() > 0) {
        var other = withGivenSigners(identity, key.cluster());
        if (key.isSignedBy(other.signer())) {
          addWithHeirs(other, successions, trusted);
        }
      }
    }
    return List.copyOf(trusted.values());
  }

  /// Returns an identity for another cluster that trusts only the signers given by fingerprint.
  static BackupIdentity withGivenSigners(BackupIdentity identity, ByteString cluster) {
    return identity.believing(
        SignerKeys.newBuilder()
            .setSwarm(cluster)
            .addAllOtherSigners(identity.signer().getOtherSignersList())
            .build());
  }

  private static void addWithHeirs(
      BackupIdentity first, Set<Succession> successions, Map<ByteString, BackupIdentity> trusted) {
    var pending = new ArrayDeque<>(List.of(first));
    while (!pending.isEmpty()) {
      var next = pending.remove();
      if (trusted.putIfAbsent(next.signer().getSwarm(), next) == null) {
        successions.forEach(each -> followSuccession(each, next).ifPresent(pending::add));
      }
    }
  }

  /// Verifies a succession against a trusted identity.
  ///
  /// @return an identity that trusts the heir; empty if the succession starts from another cluster
  ///   or its proof is invalid
  private static Optional<BackupIdentity> followSuccession(
      Succession succession, BackupIdentity former) {
    try {
      var key = EpochKey.parseFrom(succession.getFormer().getPoint());
      if (!key.getSwarm().equals(former.signer().getSwarm())) {
        return Optional.empty();
      }
      var name = ObjectName.ofKey(key.getEpoch());
      Epoch.check(name, succession.getFormer().toByteArray(), former.signer());
      var epoch = Epoch.open(key.getSwarm(), key.getEpoch(), key.getKeysList(), former);
      return MessageDigest.isEqual(
              proof(epoch, succession.getNext()), succession.getProof().toByteArray())
          ? Optional.of(
              former.believing(
                  SignerKeys.newBuilder()
                      .mergeFrom(succession.getNext())
                      .addAllOtherSigners(former.signer().getOtherSignersList())
                      .build()))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // damaged, forged, or for other recipients
    }
  }
}

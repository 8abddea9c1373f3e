package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.EpochKey;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Succession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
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

  /// Returns one copy of the identity for each trusted cluster. The cluster for which the identity
  /// was created comes first, and each heir follows its predecessor.
  ///
  /// @param vaults the vaults to search for backups of these clusters
  public static List<BackupIdentity> of(List<? extends Vault> vaults, BackupIdentity identity)
      throws IOException {
    var believed = new ArrayList<>(List.of(identity));
    var left = new LinkedHashSet<Succession>();
    for (var vault : vaults) {
      left.addAll(successions(vault));
    }
    for (int i = 0; i < believed.size(); i++) {
      var former = believed.get(i);
      for (var each : List.copyOf(left)) {
        var heir = followSuccession(each, former);
        if (heir.isPresent()) {
          if (believed.stream()
              .map(BackupIdentity::signer)
              .noneMatch(heir.get().signer()::equals)) {
            believed.add(heir.get());
          }
          left.remove(each);
        }
      }
    }
    return believed;
  }

  /// Returns the successions in the epoch key of a vault's last restore point, without verifying
  /// them.
  private static List<Succession> successions(Vault vault) throws IOException {
    var points = vault.list(ObjectName.POINTS).stream().filter(name -> !name.isOfFiles()).toList();
    if (points.isEmpty()) {
      return List.of();
    }
    try {
      var point =
          BackupPoint.parseFrom(content(vault, points.getLast(), ObjectName.POINT_BYTES_MAX));
      var key = ObjectName.ofKey(point.getEpoch());
      return EpochKey.parseFrom(content(vault, key, KEY_BYTES_MAX)).getSuccessionsList();
    } catch (IOException | IllegalArgumentException e) {
      return List.of(); // the error is reported when the backups are read
    }
  }

  private static ByteString content(Vault vault, ObjectName name, int bytesMax) throws IOException {
    return SignedPoint.parseFrom(vault.read(name, bytesMax)).getPoint();
  }

  /// Verifies a succession against a trusted identity.
  ///
  /// @return an identity that trusts the heir; empty if the succession starts from another cluster
  ///   or its proof is invalid
  private static Optional<BackupIdentity> followSuccession(
      Succession succession, BackupIdentity former) {
    try {
      var key = EpochKey.parseFrom(succession.getFormer().getPoint());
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
      return Optional.empty(); // from another cluster, or for other recipients
    }
  }
}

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

/// Swarms that were restored from the backups of others. Such a one signs its backups with keys of
/// its own, and the identities that there are know those of the former swarm alone. So each of its
/// keys comes with a proof that whoever restored it could open the former's backups.
public final class Heirs {
  private static final String HMAC = "HmacSHA384";
  private static final String LABEL = "swarmdns backup succession 1\n";
  private static final int POINT_BYTES_MAX = 16 << 20;
  private static final int KEY_BYTES_MAX = 1 << 20;

  private Heirs() {}

  /// Proves that a swarm goes on where another one has ended.
  ///
  /// @param vault of the former
  /// @param epoch of the former, opened by a recipient
  /// @param next who signs the backups from now on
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
      throw new IllegalStateException(e); // every Java has it
    }
  }

  /// A recipient, once for each swarm whose backups are to be believed: the one that the identity
  /// was made for comes first, the last heir at the end.
  ///
  /// @param vaults where backups of all of them may be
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
          believed.add(heir.get());
          left.remove(each);
        }
      }
    }
    return believed;
  }

  /// What the newest key in a vault says. Nothing of it is checked.
  private static List<Succession> successions(Vault vault) throws IOException {
    var points = vault.list(ObjectName.POINTS).stream().filter(name -> !name.isOfFiles()).toList();
    if (points.isEmpty()) {
      return List.of();
    }
    try {
      var point = BackupPoint.parseFrom(content(vault, points.getLast(), POINT_BYTES_MAX));
      var key = ObjectName.ofKey(point.getEpoch());
      return EpochKey.parseFrom(content(vault, key, KEY_BYTES_MAX)).getSuccessionsList();
    } catch (IOException | IllegalArgumentException e) {
      return List.of(); // whoever reads the backups will tell what is wrong
    }
  }

  private static ByteString content(Vault vault, ObjectName name, int bytesMax) throws IOException {
    return SignedPoint.parseFrom(vault.read(name, bytesMax)).getPoint();
  }

  /// @return the identity that believes the heir, too; empty when the former swarm is another, or
  ///   nothing is proved
  private static Optional<BackupIdentity> followSuccession(
      Succession succession, BackupIdentity former) {
    try {
      var key = EpochKey.parseFrom(succession.getFormer().getPoint());
      var name = ObjectName.ofKey(key.getEpoch());
      Epoch.check(name, succession.getFormer().toByteArray(), former.signer());
      var epoch = Epoch.open(key.getSwarm(), key.getEpoch(), key.getKeysList(), former);
      return MessageDigest.isEqual(
              proof(epoch, succession.getNext()), succession.getProof().toByteArray())
          ? Optional.of(former.believing(SignerKeys.parseFrom(succession.getNext())))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // of another swarm, or for other recipients
    }
  }
}

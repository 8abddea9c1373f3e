package io.swarmdns.backup.keys;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.SignedPoint;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.MLDSASigner;

/// Signs and verifies restore points, epoch keys and journal segments. Each object has an Ed25519
/// signature and an ML-DSA-65 signature (FIPS 204), and both must be valid. Thread-safe.
public final class PointSigner {
  /// The kinds of signed object. Each kind has its own label, so that a signature for one kind is
  /// not valid for another. The labels are part of the backup format.
  public enum Kind {
    POINT("swarmdns backup point 1\n"),
    JOURNAL("swarmdns backup journal 1\n"),
    KEY("swarmdns backup epoch 1\n"),
    FILES("swarmdns backup files 1\n");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  private static final int SEED_BYTES = 32;
  private static final String HMAC = "HmacSHA384";

  private final ByteString cluster;
  private final Ed25519PrivateKeyParameters classical;
  private final MLDSAPrivateKeyParameters postQuantum;

  /// Derives the signing keys from a secret.
  ///
  /// @param cluster the cluster's ID
  /// @param secret a secret that is known only to the nodes that are allowed to sign backups
  public PointSigner(ByteString cluster, byte[] secret) {
    this.cluster = cluster;
    classical = new Ed25519PrivateKeyParameters(seed(secret, "ed25519"));
    postQuantum =
        new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_65, seed(secret, "ml-dsa-65"));
  }

  private static byte[] seed(byte[] secret, String algorithm) {
    try {
      var mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(secret, HMAC));
      mac.update(("swarmdns backup signer 1 " + algorithm).getBytes(StandardCharsets.US_ASCII));
      return Arrays.copyOf(mac.doFinal(), SEED_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e); // the JDK always provides this algorithm
    }
  }

  /// Returns the public keys that verify this signer's signatures.
  public SignerKeys keys() {
    return SignerKeys.newBuilder()
        .setSwarm(cluster)
        .setEd25519(ByteString.copyFrom(classical.generatePublicKey().getEncoded()))
        .setMlDsa65(ByteString.copyFrom(postQuantum.getPublicKeyParameters().getEncoded()))
        .build();
  }

  /// Signs a serialized object with both algorithms.
  ///
  /// @param bytes the data to sign, which must not be modified afterwards
  public SignedPoint sign(Kind kind, byte[] bytes) {
    try {
      var ed25519 = new Ed25519Signer();
      ed25519.init(true, classical);
      var mlDsa = new MLDSASigner();
      mlDsa.init(true, postQuantum);
      return SignedPoint.newBuilder()
          .setPoint(ByteString.copyFrom(bytes))
          .setEd25519(ByteString.copyFrom(update(ed25519, kind, bytes).generateSignature()))
          .setMlDsa65(ByteString.copyFrom(update(mlDsa, kind, bytes).generateSignature()))
          .build();
    } catch (CryptoException e) {
      throw new IllegalStateException("cannot sign a backup object", e);
    }
  }

  private static Signer update(Signer signer, Kind kind, byte[] bytes) {
    byte[] label = kind.label.getBytes(StandardCharsets.US_ASCII);
    signer.update(label, 0, label.length);
    signer.update(bytes, 0, bytes.length);
    return signer;
  }

  /// Verifies a signed object and returns its payload.
  ///
  /// @param signed a serialized [SignedPoint]
  /// @throws IOException if the object was not signed with these keys as this kind
  public static ByteString open(SignerKeys keys, Kind kind, byte[] signed) throws IOException {
    var message = SignedPoint.parseFrom(signed);
    if (!isSignedBy(keys, kind, message)) {
      throw new IOException(
          "invalid signature: the object is damaged, or was not"
              + " signed by the cluster that the key belongs to");
    }
    return message.getPoint();
  }

  /// Returns the Ed25519 public key that is derived from a secret, which identifies the signer.
  public static ByteString fingerprint(byte[] secret) {
    return ByteString.copyFrom(
        new Ed25519PrivateKeyParameters(seed(secret, "ed25519")).generatePublicKey().getEncoded());
  }

  /// Returns whether both signatures are valid for these keys, or the Ed25519 signature is valid
  /// for one of their `other_signers`. The ML-DSA keys of those signers may have been stored
  /// nowhere.
  public static boolean isSignedBy(SignerKeys keys, Kind kind, SignedPoint signed) {
    return (hasEd25519Signature(keys.getEd25519(), kind, signed)
            && hasMlDsaSignature(keys, kind, signed))
        || keys.getOtherSignersList().stream()
            .anyMatch(other ->
                !other.equals(keys.getEd25519()) && hasEd25519Signature(other, kind, signed));
  }

  private static boolean hasEd25519Signature(ByteString key, Kind kind, SignedPoint signed) {
    try {
      var ed25519 = new Ed25519Signer();
      ed25519.init(false, new Ed25519PublicKeyParameters(key.toByteArray()));
      return update(ed25519, kind, signed.getPoint().toByteArray())
          .verifySignature(signed.getEd25519().toByteArray());
    } catch (RuntimeException _) {
      return false; // the key is not a point of the curve
    }
  }

  private static boolean hasMlDsaSignature(SignerKeys keys, Kind kind, SignedPoint signed) {
    byte[] bytes = signed.getPoint().toByteArray();
    try {

      var mlDsa = new MLDSASigner();
      mlDsa.init(
          false,
          new MLDSAPublicKeyParameters(MLDSAParameters.ml_dsa_65, keys.getMlDsa65().toByteArray()));
      return update(mlDsa, kind, bytes).verifySignature(signed.getMlDsa65().toByteArray());
    } catch (RuntimeException e) {
      return false; // a key or signature has an invalid length
    }
  }
}

package io.swarmdns.backup.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.PointSigner.Kind;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupIdentityTest {
  private static final byte[] CONTEXT = "epoch 7".getBytes(StandardCharsets.UTF_8);
  private static final byte[] KEY = new byte[32];

  private final SecureRandom random = new SecureRandom();
  private final PointSigner signer =
      new PointSigner(ByteString.copyFromUtf8("swarm"), new byte[] {1, 2, 3});
  private final BackupIdentity alice = BackupIdentity.create(signer.keys(), random);
  private final BackupIdentity bob = BackupIdentity.create(signer.keys(), random);

  @Test
  void eachRecipientOpensTheKeyAndNobodyElse() {
    var wrapped = List.of(alice.recipient().wrap(KEY, CONTEXT), bob.recipient().wrap(KEY, CONTEXT));
    assertArrayEquals(KEY, alice.unwrap(wrapped, CONTEXT).orElseThrow());
    assertArrayEquals(KEY, bob.unwrap(wrapped, CONTEXT).orElseThrow());
    assertEquals(
        Optional.empty(), BackupIdentity.create(signer.keys(), random).unwrap(wrapped, CONTEXT));
    assertEquals(Optional.empty(), alice.unwrap(wrapped, KEY));
    assertEquals(Optional.empty(), alice.unwrap(wrapped.subList(1, 2), CONTEXT));
  }

  /// An X-Wing encapsulation has an ML-KEM part and an X25519 part. Unwrapping fails unless both
  /// parts are intact.
  @Test
  void aKeyWithOneHalfOfItsEncapsulationReplacedDoesNotOpen() {
    var wrapped = alice.recipient().wrap(KEY, CONTEXT);
    var other = alice.recipient().wrap(KEY, CONTEXT);
    int mlKemBytes = 1088;
    var mixed =
        wrapped
            .getEncapsulation()
            .substring(0, mlKemBytes)
            .concat(other.getEncapsulation().substring(mlKemBytes));
    assertEquals(
        Optional.empty(),
        alice.unwrap(List.of(wrapped.toBuilder().setEncapsulation(mixed).build()), CONTEXT));
    assertEquals(
        Optional.empty(),
        alice.unwrap(
            List.of(wrapped.toBuilder().setEncapsulation(ByteString.EMPTY).build()), CONTEXT));
  }

  @Test
  void aRecipientIsALineOfText() {
    var line = alice.recipient().toString();
    assertEquals(alice.recipient(), Recipient.parse(line + "\n"));
    assertThrows(IllegalArgumentException.class, () -> Recipient.parse("age1xyz"));
    assertThrows(
        IllegalArgumentException.class,
        () -> Recipient.parse(line.substring(0, line.length() - 8)));
  }

  @Test
  void anIdentityIsAFileUnderAPassphrase() throws IOException {
    String text = IdentityFile.write(alice, "correct horse".toCharArray(), random);
    String edited = text.replace("\n", " \r\n") + "\n";
    var read = IdentityFile.read(edited, "correct horse".toCharArray());
    assertEquals(alice.recipient(), read.recipient());
    assertEquals(signer.keys(), read.signer());
    assertThrows(IOException.class, () -> IdentityFile.read(text, "battery".toCharArray()));
    assertThrows(
        IOException.class, () -> IdentityFile.read("-----BEGIN", "correct horse".toCharArray()));
    assertThrows(
        IOException.class,
        () ->
            IdentityFile.read(
                text.replace("argon2id 65536", "argon2id 99999999"),
                "correct horse".toCharArray()));
  }

  @Test
  void keyFilesMayBeWrappedAndHaveOtherSpaces() throws IOException {
    var passphrase = "correct horse".toCharArray();
    var key = pasted(IdentityFile.write(alice, passphrase, random));
    assertEquals(alice.recipient(), IdentityFile.read(key, passphrase).recipient());
    assertEquals(alice.recipient(), Recipient.parse(pasted(alice.recipient() + "\n")));
  }

  private static String pasted(String text) {
    return text.replaceAll(".{72}", "$0\n").replace(" ", " \t").replace("\n", "\u00a0\n");
  }

  @Test
  void anIncompleteKeyFileIsRejectedWithTheReason() {
    var key =
        assertThrows(
            IOException.class, () -> IdentityFile.read("swarmdns-identity-1\n", new char[0]));
    assertEquals("the key file is incomplete: it has only 1 of 4 lines", key.getMessage());
    var recipient =
        assertThrows(
            IllegalArgumentException.class, () -> Recipient.parse("swarmdns-recipient-1:A"));
    assertTrue(String.valueOf(recipient.getMessage()).contains("copy the original .pub file"));
  }

  @Test
  void bothSignaturesOfAPointAreVerified() {
    var signed = signer.sign(Kind.POINT, new byte[] {3});
    var others = new PointSigner(ByteString.copyFromUtf8("swarm"), new byte[] {1, 2, 4});
    assertTrue(PointSigner.isSignedBy(signer.keys(), Kind.POINT, signed));
    assertFalse(PointSigner.isSignedBy(signer.keys(), Kind.JOURNAL, signed));
    assertFalse(PointSigner.isSignedBy(others.keys(), Kind.POINT, signed));
    var theirs = others.sign(Kind.POINT, new byte[] {3});
    for (var half :
        List.of(
            signed.toBuilder().setEd25519(theirs.getEd25519()),
            signed.toBuilder().setMlDsa65(theirs.getMlDsa65()),
            signed.toBuilder().clearEd25519(),
            signed.toBuilder().clearMlDsa65(),
            signed.toBuilder().setPoint(ByteString.copyFromUtf8("another")))) {
      assertFalse(PointSigner.isSignedBy(signer.keys(), Kind.POINT, half.build()));
    }
    assertFalse(PointSigner.isSignedBy(SignerKeys.getDefaultInstance(), Kind.POINT, signed));
  }

  @Test
  void theSameSecretYieldsTheSameSigner() {
    assertEquals(
        signer.keys(),
        new PointSigner(ByteString.copyFromUtf8("swarm"), new byte[] {1, 2, 3}).keys());
  }
}

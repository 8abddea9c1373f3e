package io.swarmdns.backup.keys;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.proto.RecipientSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/// Encodes a [BackupIdentity] as a passphrase-protected text file of four lines:
/// `swarmdns-identity-1`, the Argon2id cost parameters, the salt, and the encrypted secret.
public final class IdentityFile {
  private static final String FIRST_LINE = "swarmdns-identity-1";

  /// The second recommended Argon2id option of RFC 9106 §4: 64 MiB, three passes, four lanes.
  private static final int MEMORY_KIB = 64 << 10;

  private static final int PASSES = 3;
  private static final int LANES = 4;

  /// The highest memory cost accepted from a file, so that a crafted file cannot exhaust memory.
  private static final int MEMORY_KIB_MAX = 1 << 20;

  private static final int PASSES_MAX = 16;
  private static final int SALT_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final int KEY_BYTES = 32;

  private IdentityFile() {}

  /// Encrypts an identity and returns the text of its file.
  ///
  /// @param passphrase the passphrase, which this method does not retain
  public static String write(BackupIdentity identity, char[] passphrase, SecureRandom random)
      throws IOException {
    byte[] salt = new byte[SALT_BYTES];
    byte[] nonce = new byte[NONCE_BYTES];
    random.nextBytes(salt);
    random.nextBytes(nonce);
    String cost = "argon2id " + MEMORY_KIB + " " + PASSES + " " + LANES;
    try {
      var cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          Cipher.ENCRYPT_MODE,
          key(passphrase, salt, MEMORY_KIB, PASSES, LANES),
          new GCMParameterSpec(TAG_BITS, nonce));
      byte[] sealed = cipher.doFinal(identity.secret().toByteArray());
      byte[] both = Arrays.copyOf(nonce, nonce.length + sealed.length);
      System.arraycopy(sealed, 0, both, nonce.length, sealed.length);
      return String.join(
          "\n",
          FIRST_LINE,
          cost,
          HexFormat.of().formatHex(salt),
          Base64.getEncoder().encodeToString(both),
          "");
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "cannot encrypt the key file: the Java runtime lacks a required cipher", e);
    }
  }

  /// Decrypts the text of an identity file.
  ///
  /// @throws IOException if the text is not a valid identity file or the passphrase is wrong
  public static BackupIdentity read(String text, char[] passphrase) throws IOException {
    // A copy from a password manager or an email can have other spaces and a wrapped last line.
    List<String> lines =
        text.replaceAll("\\h+", " ")
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .toList();
    if (lines.isEmpty() || !lines.getFirst().equals(FIRST_LINE)) {
      throw new IOException(
          "not a backup key file: the first line is not "
              + FIRST_LINE
              + "; use the .key file that swarmctl backup keygen created");
    }
    if (lines.size() < 4) {
      throw new IOException(
          "the key file is incomplete: it has only " + lines.size() + " of 4 lines");
    }
    try {
      String[] cost = lines.get(1).split(" ", -1);
      int memory = cost.length == 4 ? Integer.parseInt(cost[1]) : 0;
      int passes = cost.length == 4 ? Integer.parseInt(cost[2]) : 0;
      int lanes = cost.length == 4 ? Integer.parseInt(cost[3]) : 0;
      if (!cost[0].equals("argon2id")
          || memory < 8 * lanes
          || memory > MEMORY_KIB_MAX
          || passes < 1
          || passes > PASSES_MAX
          || lanes < 1) {
        throw new IOException(
            "the key file has invalid Argon2id parameters on line 2: " + lines.get(1));
      }
      byte[] salt = HexFormat.of().parseHex(lines.get(2));
      byte[] sealed = Base64.getDecoder().decode(String.join("", lines.subList(3, lines.size())));
      var cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          Cipher.DECRYPT_MODE,
          key(passphrase, salt, memory, passes, lanes),
          new GCMParameterSpec(TAG_BITS, sealed, 0, NONCE_BYTES));
      byte[] secret = cipher.doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
      return BackupIdentity.of(RecipientSecret.parseFrom(secret));
    } catch (AEADBadTagException e) {
      throw new IOException("wrong passphrase, or the key file is damaged", e);
    } catch (GeneralSecurityException
        | InvalidProtocolBufferException
        | IllegalArgumentException e) {
      throw new IOException("the key file is damaged: " + e.getMessage(), e);
    }
  }

  private static SecretKeySpec key(
      char[] passphrase, byte[] salt, int memoryKib, int passes, int lanes) {
    var argon2 = new Argon2BytesGenerator();
    argon2.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(memoryKib)
            .withIterations(passes)
            .withParallelism(lanes)
            .withSalt(salt)
            .build());
    byte[] key = new byte[KEY_BYTES];
    byte[] words = new String(passphrase).getBytes(StandardCharsets.UTF_8);
    argon2.generateBytes(words, key);
    Arrays.fill(words, (byte) 0);
    return new SecretKeySpec(key, "AES");
  }
}

package io.swarmdns.ctl.connect;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.pki.PemBlocks;
import io.swarmdns.system.pki.Pkcs10Request;
import io.swarmdns.system.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/// An administrator's identity file, which authenticates the administrator and identifies the
/// cluster. The PEM file contains the private key (PKCS #8), then the certificate chain starting
/// with the administrator's certificate, and finally the cluster's root certificate.
///
/// @param chain the certificate chain without the root; the administrator's certificate comes first
/// @param root the cluster's root certificate
/// @param clusterId the first 16 bytes of the SHA-256 hash of the root's public key, in hexadecimal
public record AdminIdentityFile(
    Path path,
    PrivateKey key,
    List<X509Certificate> chain,
    X509Certificate root,
    String clusterId) {
  private static final long BYTES_MAX = 64 * 1024;
  private static final String KEY_LABEL = "PRIVATE KEY";
  private static final String CERTIFICATE_LABEL = "CERTIFICATE";
  private static final int CLUSTER_ID_BYTES = 16;
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rw-------");

  /// Reads and validates an identity file.
  ///
  /// @param now the time against which certificate expiry is checked
  /// @throws CommandFailure if the file is unreadable or invalid
  public static AdminIdentityFile read(Path path, Instant now) {
    try {
      requirePrivate(path);
      if (Files.size(path) > BYTES_MAX) {
        throw invalid(path, "is larger than " + BYTES_MAX + " bytes");
      }
      return parse(path, TextFiles.read(path), now);
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(
          "identity file " + path + " does not exist; create one with: swarmctl admin create");
    } catch (IOException e) {
      throw CommandFailure.failed("cannot read identity file " + path + ": " + ExceptionText.of(e));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw invalid(path, "is corrupt: " + ExceptionText.of(e));
    }
  }

  private static void requirePrivate(Path path) throws IOException {
    if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    // A mounted Kubernetes Secret is read-only and belongs to root, so a pod can read it only
    // through its group.
    boolean isMounted = Files.getAttribute(path, "unix:uid").equals(0) && !Files.isWritable(path);
    for (PosixFilePermission permission : Files.getPosixFilePermissions(path)) {
      if (isMounted && permission == PosixFilePermission.GROUP_READ) {
        continue;
      }
      if (permission.name().startsWith("GROUP") || permission.name().startsWith("OTHERS")) {
        throw invalid(
            path,
            "contains a private key but is accessible to other users; "
                + (isMounted
                    ? "give it the mode 0440 (defaultMode for a Kubernetes Secret)"
                    : "run: chmod 600 " + ShellCommand.word(path)));
      }
    }
  }

  private static AdminIdentityFile parse(Path path, String text, Instant now)
      throws GeneralSecurityException {
    byte[] key = null;
    var certificates = new ArrayList<X509Certificate>();
    for (PemBlocks.Block block : PemBlocks.read(text)) {
      switch (block.label()) {
        case KEY_LABEL -> key = block.bytes();
        case CERTIFICATE_LABEL -> certificates.add(certificate(block.bytes()));
        default -> throw invalid(path, "contains an unexpected PEM block of type " + block.label());
      }
    }
    if (key == null) {
      throw invalid(path, "contains no PRIVATE KEY block");
    }
    if (certificates.size() < 2) {
      throw invalid(
          path, "must contain the administrator's certificate, its chain and the root certificate");
    }
    return validate(path, key, certificates, now);
  }

  private static AdminIdentityFile validate(
      Path path, byte[] keyBytes, List<X509Certificate> certificates, Instant now)
      throws GeneralSecurityException {
    X509Certificate own = certificates.getFirst();
    X509Certificate root = certificates.getLast();
    if (!root.getSubjectX500Principal().equals(root.getIssuerX500Principal())) {
      throw invalid(path, "does not end with the cluster's root certificate");
    }
    PrivateKey key =
        KeyFactory.getInstance(own.getPublicKey().getAlgorithm())
            .generatePrivate(new PKCS8EncodedKeySpec(keyBytes));
    if (!isKeyPair(key, own.getPublicKey())) {
      throw invalid(path, "contains a private key that does not match its certificate");
    }
    if (now.isAfter(own.getNotAfter().toInstant())) {
      throw invalid(
          path,
          "expired on "
              + own.getNotAfter().toInstant()
              + "; create a new one with: swarmctl admin create");
    }
    return new AdminIdentityFile(
        path,
        key,
        List.copyOf(certificates.subList(0, certificates.size() - 1)),
        root,
        clusterId(root));
  }

  /// Returns the cluster ID of a root certificate, in hexadecimal.
  public static String clusterId(X509Certificate root) throws GeneralSecurityException {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(root.getPublicKey().getEncoded());
    return HexFormat.of().formatHex(hash, 0, CLUSTER_ID_BYTES);
  }

  public static X509Certificate certificate(byte[] bytes) throws CertificateException {
    var factory = CertificateFactory.getInstance("X.509");
    return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(bytes));
  }

  /// Reads a PEM file that contains only a private key.
  ///
  /// @param owner the certificate that the key must match
  /// @throws CommandFailure if the file is unreadable or invalid, or the key does not match
  public static PrivateKey readKey(Path path, X509Certificate owner) {
    try {
      if (Files.size(path) > BYTES_MAX) {
        throw CommandFailure.usage(
            path + " is too large for a key file: the limit is " + BYTES_MAX + " bytes");
      }
      var blocks = PemBlocks.read(TextFiles.read(path));
      if (blocks.size() != 1 || !blocks.getFirst().label().equals(KEY_LABEL)) {
        throw CommandFailure.usage(
            path + " must contain exactly one PEM block, of type PRIVATE KEY");
      }
      PrivateKey key =
          KeyFactory.getInstance(owner.getPublicKey().getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(blocks.getFirst().bytes()));
      if (!isKeyPair(key, owner.getPublicKey())) {
        throw CommandFailure.usage(
            "the key in "
                + path
                + " does not match this cluster's root certificate, "
                + owner.getSubjectX500Principal());
      }
      return key;
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(path + ": no such file");
    } catch (IOException e) {
      throw CommandFailure.failed("cannot read key file " + path + ": " + ExceptionText.of(e));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw CommandFailure.usage(
          "the key in "
              + path
              + " is corrupt or uses a different algorithm than the root certificate");
    }
  }

  private static boolean isKeyPair(PrivateKey key, PublicKey publicKey)
      throws GeneralSecurityException {

    byte[] message = {1};
    var signer = Signature.getInstance(Pkcs10Request.signatureAlgorithm(publicKey));
    signer.initSign(key);
    signer.update(message);
    byte[] signature = signer.sign();
    signer.initVerify(publicKey);
    signer.update(message);
    return signer.verify(signature);
  }

  /// Writes an identity file that only its owner can read. Never overwrites an existing file.
  public static void write(Path path, PrivateKey key, List<X509Certificate> chainAndRoot)
      throws IOException, GeneralSecurityException {
    var text = new StringBuilder(PemBlocks.write(KEY_LABEL, key.getEncoded()));
    for (X509Certificate certificate : chainAndRoot) {
      text.append(PemBlocks.write(CERTIFICATE_LABEL, certificate.getEncoded()));
    }
    try (var channel =
        Files.newByteChannel(
            path,
            Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
            PosixFilePermissions.asFileAttribute(OWNER_ONLY))) {
      var bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.US_ASCII));
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
    } catch (FileAlreadyExistsException e) {
      throw CommandFailure.failed(path + " already exists; choose another file with --out");
    }
  }

  private static CommandFailure invalid(Path path, String what) {
    return CommandFailure.usage("identity file " + path + " " + what);
  }
}

package io.swarmdns.peer.identity;

import com.google.protobuf.TextFormat;
import io.swarmdns.proto.RecoveryState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Stores an [Identity] in a directory that only its owner can access. The files are `node.key`,
/// `node.chain.pem`, `root.pem` and, on primary nodes, `issuer.key` and `issuer.pem`.
///
/// Each file is replaced atomically, and a crash cannot leave an inconsistent set of files:
/// - For a new identity, `root.pem` is written last. The identity counts as missing until that file
///   exists.
/// - A renewal replaces only `node.chain.pem`.
/// - A change of the issuing keys first saves all of them in `issuer.keys`. It then replaces
///   `issuer.pem`, which from then on also contains the active key and the signer.
public final class IdentityDirectory {
  private static final int ISSUERS_MAX = 1;
  private static final String RECOVERIES = "recoveries";

  private final Path directory;

  public IdentityDirectory(Path directory) {
    this.directory = directory;
  }

  public Path path() {
    return directory;
  }

  /// Returns whether the directory contains an identity.
  ///
  /// @throws IOException if the directory cannot be examined, so that an unreadable identity is not
  ///   mistaken for a missing one
  public boolean exists() throws IOException {
    try {
      Files.readAttributes(rootFile(), BasicFileAttributes.class);
      return true;
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /// Writes all files of the identity.
  public void write(Identity identity) throws IOException {
    PrivateFiles.makeDirectory(directory);
    try {
      PrivateFiles.write(keyFile(), Pem.key(identity.key()));
      writeChain(identity);
      if (identity.issuerKey().isPresent()) {
        IssuerKey issuing = identity.issuerKey().get();
        if (Set.copyOf(issuing.all()).size() > 1) {
          writeIssuerKey(issuing);
        } else {
          PrivateFiles.write(issuerKeyFile(), Pem.key(issuing.key()));
          PrivateFiles.write(issuerFile(), Pem.certificates(List.of(issuing.certificate())));
        }
      }
      PrivateFiles.write(rootFile(), Pem.certificates(List.of(identity.root())));
    } catch (GeneralSecurityException e) {
      throw new IdentityException("cannot encode the certificates for " + directory, e);
    }
  }

  /// Writes the certificate chain of a renewed identity. The stored private key stays the same.
  public void writeRenewed(Identity identity) throws IOException {
    try {
      writeChain(identity);
    } catch (GeneralSecurityException e) {
      throw new IdentityException("cannot encode the certificates for " + chainFile(), e);
    }
  }

  private void writeChain(Identity identity) throws IOException, GeneralSecurityException {
    int withoutRoot = identity.chain().size() - 1;
    PrivateFiles.write(chainFile(), Pem.certificates(identity.chain().subList(0, withoutRoot)));
  }

  /// Writes the issuing certificate and all issuing keys.
  public void writeIssuerKey(IssuerKey issuing) throws IOException {
    PrivateFiles.write(
        allKeysFile(), issuing.all().stream().map(Pem::key).collect(Collectors.joining()));
    try {
      PrivateFiles.write(
          issuerFile(),
          Pem.certificates(List.of(issuing.certificate()))
              + Pem.key(issuing.key())
              + Pem.key(issuing.signer()));
    } catch (GeneralSecurityException e) {
      throw new IdentityException("cannot encode the certificate for " + issuerFile(), e);
    }
    Files.deleteIfExists(issuerKeyFile());
  }

  /// Certifies this node's issuing key again, and renews the node's own certificate. The node must
  /// be stopped. An interrupted call can be repeated.
  public Identity renewIssuer(PrivateKey rootKey, Duration validity, InstantSource clock)
      throws IOException, GeneralSecurityException {
    var identity = load();
    var expired =
        identity
            .authority(clock)
            .orElseThrow(() ->
                new IdentityException(
                    "this node has no issuing key: run the command on the primary nodes; the other nodes then renew their certificates automatically"));
    var issuing = expired.issuing().activate(expired.renewIssuer(rootKey, validity)).orElseThrow();
    var chain =
        new ClusterCa(identity.root(), issuing, clock)
            .certify(identity.subject(), identity.signingRequest());
    var renewed = identity.withIssuerKey(issuing).renewed(chain, clock.instant());
    writeIssuerKey(issuing);
    writeRenewed(renewed);
    return renewed;
  }

  /// Reads the recoveries of this node's cluster; see docs/formats/log-snapshot.md.
  public RecoveryState readRecoveries() throws IOException {
    var file = directory.resolve(RECOVERIES);
    var content = RecoveryState.newBuilder();
    try {
      if (Files.exists(file)) {
        TextFormat.Parser.newBuilder()
            .setAllowUnknownFields(true)
            .build()
            .merge(Files.readString(file, StandardCharsets.ISO_8859_1), content);
      }
    } catch (TextFormat.ParseException e) {
      throw new IOException(
          file + " is damaged: restore it from a copy, or join the cluster again", e);
    }
    return content.build();
  }

  public void writeRecoveries(RecoveryState state) throws IOException {
    PrivateFiles.write(directory.resolve(RECOVERIES), TextFormat.printer().printToString(state));
  }

  /// Deletes the issuing key and its certificate, so that a removed node cannot enrol other nodes.
  public void deleteIssuerKey() throws IOException {
    Files.deleteIfExists(allKeysFile());
    Files.deleteIfExists(issuerKeyFile());
    Files.deleteIfExists(issuerFile());
  }

  /// Returns the content of the root key's file, which the operator must store offline.
  public static String encodeRootKey(PrivateKey rootKey) {
    return Pem.key(rootKey);
  }

  /// Reads the root key's file. Removable media have no permissions to check.
  public static PrivateKey readRootKey(Path file) throws IOException {
    try {
      return Pem.readKey(PrivateFiles.read(file.toRealPath()));
    } catch (GeneralSecurityException _) {
      throw new IdentityException(
          file + " is not a root key: expected one PEM-encoded PKCS #8 private key in ASCII");
    }
  }

  /// Verifies one signature, so that [#load] finds the JDK's elliptic curve tables ready. Computing
  /// them takes three quarters of the time of a process's first load.
  public void preload() {
    try {
      X509Certificate root = readCertificates(rootFile(), 1).getFirst();
      root.verify(root.getPublicKey());
    } catch (IOException | GeneralSecurityException _) {
      // The load reports the problem, with its remedy.
    }
  }

  /// Reads and validates all files of the identity.
  ///
  /// @throws IdentityException if a file is missing or invalid; the message names the file, the
  ///   problem and the remedy
  public Identity load() throws IOException {
    PrivateKey key = readKey(keyFile());
    X509Certificate root = readCertificates(rootFile(), 1).getFirst();
    List<X509Certificate> chain =
        new ArrayList<>(readCertificates(chainFile(), ClusterCertChain.LENGTH_MAX - 1));
    checkSigned(chain, root);
    try {
      KeyPairCheck.check(chain.getFirst().getPublicKey(), key);
    } catch (GeneralSecurityException e) {
      throw new IdentityException(
          "the key in "
              + keyFile()
              + " does not match the certificate in "
              + chainFile()
              + ": restore both files from the same backup, or join the cluster again",
          e);
    }
    chain.add(root);
    Optional<IssuerKey> issuing = loadIssuerKey(root);
    try {
      return new Identity(key, chain, issuing);
    } catch (GeneralSecurityException e) {
      throw new IdentityException(
          chainFile()
              + " is not a valid node certificate of this cluster ("
              + e.getMessage()
              + "): restore it from a backup, or join the cluster again",
          e);
    }
  }

  private void checkSigned(List<X509Certificate> chain, X509Certificate root)
      throws IdentityException {
    try {
      chain.getLast().verify(root.getPublicKey());
    } catch (GeneralSecurityException e) {
      throw new IdentityException(
          chainFile()
              + " does not chain to the root certificate in "
              + rootFile()
              + ": the files belong to different clusters. Restore both files from the same backup",
          e);
    }
  }

  private Optional<IssuerKey> loadIssuerKey(X509Certificate root) throws IOException {
    if (!Files.exists(issuerKeyFile()) && !Files.exists(issuerFile())) {
      return Optional.empty();
    }
    IssuerKey issuing = readIssuerKey().keeping(readAllKeys());
    try {
      issuing.certificate().verify(root.getPublicKey());
      KeyPairCheck.check(issuing.certificate().getPublicKey(), issuing.key());
    } catch (GeneralSecurityException e) {
      throw new IdentityException(
          issuerFile()
              + ", "
              + issuerKeyFile()
              + " and "
              + rootFile()
              + " do not match: restore them from the same backup, or delete the first"
              + " two files to run this node without issuing certificates",
          e);
    }
    return Optional.of(issuing);
  }

  private IssuerKey readIssuerKey() throws IOException {
    // Until the issuing key is replaced, issuer.pem has only the certificate, and the key is in
    // issuer.key.
    if (Pem.indexOfKeys(PrivateFiles.read(issuerFile())) < 0) {
      PrivateKey key = readKey(issuerKeyFile());
      return new IssuerKey(readCertificates(issuerFile(), ISSUERS_MAX).getFirst(), key);
    }
    String text = PrivateFiles.readSecret(issuerFile());
    int keysBegin = Pem.indexOfKeys(text);
    try {
      List<PrivateKey> keys = Pem.readKeys(text.substring(keysBegin), 2);
      return new IssuerKey(
          Pem.readCertificates(text.substring(0, keysBegin), ISSUERS_MAX).getFirst(),
          keys.getFirst(),
          keys.getLast(),
          List.of());
    } catch (GeneralSecurityException e) {
      // Omit the cause, because its message may quote key material from the file.
      throw new IdentityException(
          issuerFile()
              + " does not contain a valid issuing certificate and its keys: restore it from a backup");
    }
  }

  private List<PrivateKey> readAllKeys() throws IOException {
    if (!Files.exists(allKeysFile())) {
      return List.of();
    }
    try {
      return Pem.readKeys(PrivateFiles.readSecret(allKeysFile()), IssuerKey.INACTIVE_MAX + 2);
    } catch (GeneralSecurityException _) {
      throw new IdentityException(
          allKeysFile()
              + " does not contain valid keys: copy it from another primary node, or move it away");
    }
  }

  private static PrivateKey readKey(Path file) throws IOException {
    String text = PrivateFiles.readSecret(file);
    try {
      return Pem.readKey(text);
    } catch (GeneralSecurityException e) {
      // Omit the cause, because its message may quote key material from the file.
      throw new IdentityException(
          file + " is not a PEM-encoded PKCS #8 private key: restore it from a backup");
    }
  }

  private static List<X509Certificate> readCertificates(Path file, int limit) throws IOException {
    String text = PrivateFiles.read(file);
    try {
      return Pem.readCertificates(text, limit);
    } catch (GeneralSecurityException e) {
      throw new IdentityException(
          file
              + " does not contain valid PEM certificates ("
              + e.getMessage()
              + "): restore it from a backup",
          e);
    }
  }

  private Path keyFile() {
    return directory.resolve("node.key");
  }

  private Path chainFile() {
    return directory.resolve("node.chain.pem");
  }

  private Path rootFile() {
    return directory.resolve("root.pem");
  }

  private Path issuerKeyFile() {
    return directory.resolve("issuer.key");
  }

  private Path issuerFile() {
    return directory.resolve("issuer.pem");
  }

  private Path allKeysFile() {
    return directory.resolve("issuer.keys");
  }
}

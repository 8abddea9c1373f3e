package io.swarmdns.system.pki;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The CAs that verify servers outside the cluster: the system's CAs, or those in a configured
/// file. The certificates are read at the first handshake. Host names are not checked here, but by
/// the JDK, which wraps this trust manager. Thread-safe.
public final class TrustStore implements X509TrustManager {
  public static final TrustStore SYSTEM = system(System.getenv(), Path.of("/"));

  /// Reports a certificate from an unknown CA.
  public static final class UntrustedException extends CertificateException {
    private static final long serialVersionUID = 1L;

    private UntrustedException(String reason, Throwable cause) {
      super("the server's certificate is not signed by a trusted CA: " + reason, cause);
    }
  }

  private static final System.Logger LOG = System.getLogger(TrustStore.class.getName());

  private static final List<String> BUNDLES =
      List.of(
          "etc/ssl/certs/ca-certificates.crt", // Debian, Ubuntu, Alpine, Arch
          "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Red Hat, Fedora
          "etc/pki/tls/certs/ca-bundle.crt", // older Red Hat
          "etc/ssl/ca-bundle.pem", // SUSE
          "etc/ssl/cert.pem"); // minimal Alpine, BSD, macOS

  /// The build machine's CAs, which `scripts/package` keeps for systems that have no CA store.
  private static final String FALLBACK = "lib/security/fallback-cacerts";

  @FunctionalInterface
  private interface Source {
    List<Certificate> read() throws IOException, GeneralSecurityException;
  }

  private final String name;
  private final Source source;
  private @Nullable X509TrustManager loaded;

  private TrustStore(String name, Source source) {
    this.name = name;
    this.source = source;
  }

  /// Returns a store with only the CAs in the PEM file, or the system's store if there is no file.
  public static TrustStore of(Optional<Path> caFile) {
    return caFile.map(file -> new TrustStore(file.toString(), () -> read(file))).orElse(SYSTEM);
  }

  /// Returns a store with only the CAs in the PEM text, or the system's store if the text is empty.
  public static TrustStore ofPem(String pem) throws CertificateException {
    if (pem.isEmpty()) {
      return SYSTEM;
    }
    var certificates =
        List.<Certificate>copyOf(
            CertificateFactory.getInstance("X.509")
                .generateCertificates(
                    new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
    return new TrustStore("the CA file", () -> certificates);
  }

  /// Returns the store of the system that has this environment and this root directory.
  public static TrustStore system(Map<String, String> environment, Path root) {
    return new TrustStore("the system's CA store", () -> readSystem(environment, root));
  }

  /// Reads a PEM file, which must contain at least one certificate and no malformed one.
  public static List<Certificate> read(Path file) throws IOException {
    var certificates = new ArrayList<Certificate>();
    try {
      for (var block : blocks(file)) {
        certificates.add(parse(block));
      }
    } catch (CertificateException e) {
      throw new IOException(file + " contains a malformed certificate: " + e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new IOException(file + " contains no certificate; expected CA certificates as PEM");
    }
    return certificates;
  }

  private static List<Certificate> readSystem(Map<String, String> environment, Path root)
      throws IOException, GeneralSecurityException {
    var certificates = new ArrayList<Certificate>();
    var files = systemFiles(environment, root);
    for (var file : files) {
      certificates.addAll(readValid(file));
    }
    var fallback = Path.of(System.getProperty("java.home"), FALLBACK);
    if (files.isEmpty() && Files.exists(fallback)) {
      var store = KeyStore.getInstance(fallback.toFile(), (char[]) null);
      certificates.addAll(List.of(trustManager(store).getAcceptedIssuers()));
    }
    // Operators may have added CAs to their own JDK or set javax.net.ssl.trustStore. The runtime in
    // the SwarmDNS packages adds nothing here.
    certificates.addAll(List.of(trustManager(null).getAcceptedIssuers()));
    return certificates;
  }

  /// As in OpenSSL, `SSL_CERT_FILE` replaces the bundle, and `SSL_CERT_DIR` lists further
  /// directories.
  private static List<Path> systemFiles(Map<String, String> environment, Path root) {
    var files = new ArrayList<Path>();
    var bundle = environment.getOrDefault("SSL_CERT_FILE", "");
    if (bundle.isEmpty()) {
      BUNDLES.stream().map(root::resolve).filter(Files::exists).findFirst().ifPresent(files::add);
    } else {
      files.add(Path.of(bundle));
    }
    for (var directory : environment.getOrDefault("SSL_CERT_DIR", "").split(":", -1)) {
      if (!directory.isEmpty()) {
        try (var entries = Files.list(Path.of(directory))) {
          entries.filter(Files::isRegularFile).forEach(files::add);
        } catch (IOException e) {
          warn(directory, e);
        }
      }
    }
    return files;
  }

  /// Skips unusable files and certificates, so that one of them cannot disable all other CAs.
  private static List<Certificate> readValid(Path file) {
    var certificates = new ArrayList<Certificate>();
    try {
      for (var block : blocks(file)) {
        try {
          certificates.add(parse(block));
        } catch (CertificateException e) {
          warn(file.toString(), e);
        }
      }
    } catch (IOException e) {
      warn(file.toString(), e);
    }
    return certificates;
  }

  private static void warn(String path, Exception e) {
    LOG.log(
        System.Logger.Level.WARNING,
        "skipping unusable CAs in {0}: {1}",
        path,
        ExceptionText.of(e));
  }

  private static List<PemBlocks.Block> blocks(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory; expected a file with CA certificates");
    }
    try {
      return PemBlocks.read(TextFiles.decode(Files.readAllBytes(file))).stream()
          .filter(block -> block.label().equals("CERTIFICATE"))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " contains malformed PEM: " + e.getMessage(), e);
    }
  }

  private static Certificate parse(PemBlocks.Block block) throws CertificateException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(block.bytes()));
  }

  /// @param store the trusted certificates; null for those of the Java runtime
  private static X509TrustManager trustManager(@Nullable KeyStore store)
      throws GeneralSecurityException {
    var factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  private synchronized X509TrustManager load() throws CertificateException {
    if (loaded == null) {
      try {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var certificate : new HashSet<>(source.read())) {
          store.setCertificateEntry("ca" + store.size(), certificate);
        }
        if (store.size() == 0) {
          throw new IOException("no CA certificates are installed");
        }
        loaded = trustManager(store);
      } catch (IOException | GeneralSecurityException e) {
        throw new CertificateException("cannot read the trusted CAs: " + ExceptionText.of(e), e);
      }
    }
    return loaded;
  }

  /// Returns a TLS context for clients that trust this store.
  public SSLContext context() {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {this}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support TLS", e);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    try {
      load().checkServerTrusted(chain, method);
    } catch (CertificateException e) {
      if (e.getCause() instanceof CertPathBuilderException) {
        var issuer = chain[chain.length - 1].getIssuerX500Principal();
        throw new UntrustedException(issuer + " is not in " + name, e);
      }
      throw e;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    throw new CertificateException("this trust manager verifies only server certificates");
  }

  /// The JDK calls this method only after a successful check, when the certificates are loaded.
  @Override
  public synchronized X509Certificate[] getAcceptedIssuers() {
    return loaded == null ? new X509Certificate[0] : loaded.getAcceptedIssuers();
  }
}

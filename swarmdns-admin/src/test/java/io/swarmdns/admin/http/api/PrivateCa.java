package io.swarmdns.admin.http.api;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.swarmdns.system.pki.PemBlocks;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A company's own CA, and loopback HTTPS servers with certificates from that CA.
final class PrivateCa {
  private static final String NAME = "CN=Example CA";

  private final KeyPair keys = newKeys();
  final X509Certificate certificate = certify(NAME, keys, "192.0.2.1");

  PrivateCa() throws Exception {}

  /// Writes the CA's certificate as PEM, and returns the file.
  Path write(Path file) throws Exception {
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, PemBlocks.write("CERTIFICATE", certificate.getEncoded()));
  }

  /// Starts a server on 127.0.0.1 whose certificate is valid for the given address.
  HttpsServer serve(String certifiedAddress, HttpHandler handler) throws Exception {
    var own = newKeys();
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    var chain = new X509Certificate[] {certify("CN=server", own, certifiedAddress)};
    store.setKeyEntry("server", own.getPrivate(), new char[0], chain);
    var managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(store, new char[0]);
    var context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    var server =
        HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/", handler);
    server.start();
    return server;
  }

  static String url(HttpsServer server) {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    var generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  private X509Certificate certify(String subject, KeyPair pair, String address) throws Exception {
    var builder =
        new JcaX509v3CertificateBuilder(
            new X500Name(NAME),
            BigInteger.ONE,
            Date.from(Instant.now().minus(Duration.ofDays(1))),
            Date.from(Instant.now().plus(Duration.ofDays(1))),
            new X500Name(subject),
            pair.getPublic());
    builder.addExtension(
        Extension.basicConstraints, true, new BasicConstraints(subject.equals(NAME)));
    builder.addExtension(
        Extension.subjectAlternativeName,
        false,
        new GeneralNames(new GeneralName(GeneralName.iPAddress, address)));
    var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
    return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
  }
}

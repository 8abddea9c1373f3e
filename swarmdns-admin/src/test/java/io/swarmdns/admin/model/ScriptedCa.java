package io.swarmdns.admin.model;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JSON;
import org.shredzone.acme4j.toolbox.JoseUtils;
import org.shredzone.acme4j.util.KeyPairUtils;

/// An ACME CA on a loopback port, for orders of one name. Its certificates last 24 hours. It
/// verifies the challenges, but no signatures.
final class ScriptedCa implements AutoCloseable {
  private static final X500Name NAME = new X500Name("CN=Scripted CA");

  enum Fault {
    NONE,
    STALL,
    SERVER_ERROR,
    RATE_LIMIT
  }

  /// Returns the TXT records of a name as text.
  interface Resolver {
    String texts(String name) throws IOException;
  }

  final String url;
  final String pem;
  final List<String> requests = new CopyOnWriteArrayList<>();
  final List<JSON> orders = new CopyOnWriteArrayList<>();
  final List<X509Certificate> issued = new CopyOnWriteArrayList<>();

  /// Receives the kind of each request.
  volatile Function<String, Fault> script = _ -> Fault.NONE;

  volatile Resolver resolver = _ -> "";
  volatile String statusAfterFailure = "invalid";
  volatile Optional<Instant> windowStart = Optional.empty();
  volatile Instant limitedUntil = Instant.MIN;
  volatile boolean wasLimitIgnored;

  private final InstantSource clock;
  private final KeyPair key = KeyPairUtils.createKeyPair(2_048);
  private final HttpsServer server =
      HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  // Confined to the server's thread. Only the latest order exists.
  private final Set<String> replaced = new HashSet<>();
  private String thumbprint = "";
  private String orderStatus = "";
  private String challengeResult = "";

  private record Reply(int status, String type, String body) {
    @SuppressWarnings("AnnotateFormatMethod") // The module does not depend on that annotation.
    static Reply json(String format, Object... values) {
      return new Reply(200, "json", format.formatted(values).replace('\'', '"'));
    }

    static Reply problem(int status, String type) {
      return new Reply(
          status, "problem+json", "{\"type\": \"urn:ietf:params:acme:error:" + type + "\"}");
    }
  }

  ScriptedCa(InstantSource clock) throws Exception {
    this.clock = clock;
    var own = sign(SubjectPublicKeyInfo.getInstance(key.getPublic().getEncoded()));
    pem = pem(own);
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setKeyEntry("ca", key.getPrivate(), new char[0], new X509Certificate[] {own});
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", this::handle);
    server.start();
    url = "https://127.0.0.1:" + server.getAddress().getPort();
  }

  /// A stalled request takes effect, but only half of its response is sent.
  private void handle(HttpExchange exchange) throws IOException {
    var kind = exchange.getRequestURI().getPath().split("/", -1)[1];
    var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(kind);
    if (clock.instant().isBefore(limitedUntil)) {
      wasLimitIgnored = true;
    }
    var fault = script.apply(kind);
    var headers = exchange.getResponseHeaders();
    headers.add("Location", url + (kind.equals("newAccount") ? "/account" : "/order"));
    if (!exchange.getRequestMethod().equals("GET")) {
      headers.add("Replay-Nonce", "nonce" + requests.size());
    }
    if (fault == Fault.RATE_LIMIT) {
      limitedUntil = clock.instant().plusSeconds(600);
      headers.add("Retry-After", "600");
    }
    var reply =
        switch (fault) {
          case NONE, STALL -> reply(kind, body);
          case SERVER_ERROR -> Reply.problem(500, "serverInternal");
          case RATE_LIMIT -> Reply.problem(429, "rateLimited");
        };
    headers.add("Content-Type", "application/" + reply.type());
    byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
    if (!kind.equals("newNonce")) {
      exchange.sendResponseHeaders(reply.status(), bytes.length);
      exchange
          .getResponseBody()
          .write(bytes, 0, fault == Fault.STALL ? bytes.length / 2 : bytes.length);
      exchange.getResponseBody().flush();
    } else if (fault != Fault.STALL) {
      exchange.sendResponseHeaders(reply.status(), -1);
    }
    if (fault != Fault.STALL) {
      exchange.close();
    }
  }

  private Reply reply(String kind, String jws) throws IOException {
    try {
      return switch (kind) {
        case "directory" ->
            Reply.json(
                "{'newNonce': '%1$s/newNonce', 'newAccount': '%1$s/newAccount', 'newOrder': '%1$s/newOrder', 'renewalInfo': '%1$s/renewalInfo', 'meta': {'caaIdentities': ['ca.test']}}",
                url);
        case "newNonce" -> Reply.json("");
        case "newAccount" -> newAccount(part(jws, "protected").get("jwk").asObject());
        case "newOrder" -> newOrder(part(jws, "payload"));
        case "order" -> order();
        case "authorization" ->
            Reply.json(
                "{'status': 'pending', 'identifier': %s, 'challenges': [%s]}",
                identifier(), challenge().body());
        case "challenge" -> validate();
        case "finalize" -> issue(part(jws, "payload"));
        case "certificate" -> new Reply(200, "pem-certificate-chain", pem(issued.getLast()));
        case "renewalInfo" ->
            windowStart
                .map(start ->
                    Reply.json(
                        "{'suggestedWindow': {'start': '%s', 'end': '%s'}}",
                        start, start.plusSeconds(600)))
                .orElse(Reply.problem(404, "malformed"));
        default -> Reply.problem(404, "malformed");
      };
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IOException(e);
    }
  }

  private static JSON part(String jws, String name) {
    return JSON.parse(jws).get(name).asEncodedObject();
  }

  private Reply newAccount(JSON jwk) {
    thumbprint =
        AcmeUtils.base64UrlEncode(JoseUtils.thumbprint(JoseUtils.jwkToPublicKey(jwk.toMap())));
    return Reply.json("{'status': 'valid'}");
  }

  private Reply newOrder(JSON payload) {
    if (payload.contains("replaces") && !replaced.add(payload.get("replaces").asString())) {
      return Reply.problem(409, "alreadyReplaced");
    }
    orders.add(payload);
    orderStatus = "pending";
    challengeResult = "'status': 'pending'";
    return order();
  }

  private Reply order() {
    return Reply.json(
        "{'status': '%s', 'authorizations': ['%2$s/authorization'], 'finalize': '%2$s/finalize', 'certificate': '%2$s/certificate', 'identifiers': [%3$s]}",
        orderStatus, url, identifier());
  }

  private JSON identifier() {
    return orders.getLast().get("identifiers").asArray().get(0).asObject();
  }

  private Reply challenge() {
    return Reply.json(
        "{'type': 'dns-01', 'url': '%s/challenge', 'token': 'token%d', %s}",
        url, orders.size(), challengeResult);
  }

  private Reply validate() throws IOException {
    var digest =
        AcmeUtils.base64UrlEncode(AcmeUtils.sha256hash("token" + orders.size() + "." + thumbprint));
    if (resolver
        .texts("_acme-challenge." + identifier().get("value").asString() + ".")
        .contains(digest)) {
      orderStatus = "ready";
      challengeResult = "'status': 'valid'";
    } else {
      orderStatus = statusAfterFailure.equals("invalid") ? "invalid" : "pending";
      challengeResult =
          "'status': '%s', 'error': {'type': 'urn:ietf:params:acme:error:dns', 'detail': 'no TXT record'}"
              .formatted(statusAfterFailure);
    }
    return challenge();
  }

  private Reply issue(JSON payload)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    issued.add(
        sign(
            new PKCS10CertificationRequest(payload.get("csr").asBinary())
                .getSubjectPublicKeyInfo()));
    orderStatus = "valid";
    return order();
  }

  private X509Certificate sign(SubjectPublicKeyInfo subject)
      throws IOException, GeneralSecurityException, OperatorCreationException {
    var now = clock.instant();
    var certificate =
        new X509v3CertificateBuilder(
                NAME,
                BigInteger.valueOf(issued.size() + 1L),
                Date.from(now),
                Date.from(now.plus(Duration.ofDays(1))),
                NAME,
                subject)
            .addExtension(
                Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[20]))
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")));
    return new JcaX509CertificateConverter()
        .getCertificate(
            certificate.build(
                new JcaContentSignerBuilder("SHA256withRSA").build(key.getPrivate())));
  }

  private static String pem(X509Certificate certificate) throws GeneralSecurityException {
    return "-----BEGIN CERTIFICATE-----\n"
        + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
        + "\n-----END CERTIFICATE-----\n";
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

package io.swarmdns.admin.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsServer;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.admin.http.api.OpenIdClient.User;
import io.swarmdns.proto.AdminPolicy.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Signs in at a mock provider, which has a certificate from a private CA.
@SuppressWarnings("NullAway.Init") // initialized by start()
@Tag("slow")
final class OpenIdClientTest {
  private static final String BOSS = "boss@example.org";
  private static final User OWNER = new User(BOSS, Level.OWNER);

  @TempDir private Path directory;
  private HttpsServer server;
  private String issuer;
  private ECKey key;
  private Optional<Path> caFile;
  private Optional<Path> secretFile = Optional.empty();
  private boolean trustEmail;

  /// The response body for each path. Other paths return 401.
  private final Map<String, String> responses = new ConcurrentHashMap<>();

  /// The Authorization header and the body of the last request for each path.
  private final Map<String, String> requests = new ConcurrentHashMap<>();

  @BeforeEach
  void start() throws Exception {
    var ca = new PrivateCa();
    caFile = Optional.of(ca.write(directory.resolve("ca.pem")));
    server = ca.serve("127.0.0.1", this::respond);
    issuer = PrivateCa.url(server);
    key = new ECKeyGenerator(Curve.P_256).generate();
    var discovery = Json.object("token_endpoint", issuer + "/token", "jwks_uri", issuer + "/keys");
    discovery.put("userinfo_endpoint", issuer + "/userinfo");
    responses.put("/.well-known/openid-configuration", Json.text(discovery));
    responses.put("/keys", new JWKSet(key).toString());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      var form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      requests.put(path, exchange.getRequestHeaders().getFirst("Authorization") + " " + form);
      exchange.sendResponseHeaders(responses.containsKey(path) ? 200 : 401, 0);
      exchange.getResponseBody().write(responses.getOrDefault(path, "").getBytes(UTF_8));
    }
  }

  private String signed(ECKey signer, Object... claims) throws JOSEException {
    var all = Json.object("iss", issuer, "aud", "swarmdns", "sub", "7", "nonce", "n");
    all.put("exp", Instant.now().getEpochSecond() + 86_400);
    all.putAll(Json.object(claims));
    var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload(Json.text(all)));
    token.sign(new ECDSASigner(signer));
    return token.serialize();
  }

  private void userInfo(Object... claims) {
    responses.put("/userinfo", Json.text(Json.object(claims)));
  }

  private User signIn(Object... idTokenClaims) throws Exception {
    var tokens = Json.object("id_token", signed(key, idTokenClaims), "access_token", "access");
    responses.putIfAbsent("/token", Json.text(tokens));
    var options =
        new OpenIdClient.Client(
            issuer,
            "swarmdns",
            secretFile,
            caFile,
            "openid email",
            trustEmail,
            List.of(BOSS),
            List.of("group:web"),
            List.of("role:Dns.Read"));
    var answer = Json.object("code", "c", "code_verifier", "v", "redirect_uri", "r", "nonce", "n");
    try (var client = new OpenIdClient(options)) {
      return client.redeem(JsonFields.parse(Json.text(answer)));
    } finally {
      responses.remove("/token");
    }
  }

  private String assertFails(int status, String reason, Object... idTokenClaims) {
    var failure = assertThrows(ApiException.class, () -> signIn(idTokenClaims));
    var message = String.valueOf(failure.getMessage());
    assertEquals(status, failure.status(), message);
    assertTrue(message.contains(reason), message);
    return message;
  }

  @Test
  void claimsThatTheIdTokenOmitsComeFromUserInfo() throws Exception {
    userInfo("sub", "7", "email", BOSS, "email_verified", true);
    assertEquals(OWNER, signIn());
    assertEquals("Bearer access ", requests.get("/userinfo"));
    userInfo("sub", "7", "groups", List.of("web"));
    assertEquals(new User("subject:7", Level.EDITOR), signIn("groups", "staff"));
  }

  @Test
  void userInfoOfAnotherSubjectIsRejected() {
    userInfo("sub", "8", "email", BOSS, "email_verified", true);
    assertFails(403, "'sub' differs");
    userInfo("email", BOSS, "email_verified", true);
    assertFails(403, "'sub' differs");
  }

  @Test
  void signedUserInfoIsVerified() throws Exception {
    responses.put("/userinfo", signed(key, "email", BOSS, "email_verified", true));
    assertEquals(OWNER, signIn());
    var other = new ECKeyGenerator(Curve.P_256).generate();
    responses.put("/userinfo", signed(other, "email", BOSS, "email_verified", true));
    assertFails(403, "Invalid signature");
  }

  @Test
  void theIdTokenSufficesIfUserInfoFails() throws Exception {
    assertEquals(OWNER, signIn("email", BOSS, "email_verified", true));
    assertFails(403, "the UserInfo request failed");
  }

  @Test
  void verificationAppliesOnlyToTheAddressNextToIt() {
    userInfo("sub", "7", "email", "kim@example.org", "email_verified", true);
    assertFails(403, "none of [kim@example.org, subject:7]", "email", BOSS);
  }

  @Test
  void unverifiedAddressesCountOnlyIfTheyAreTrusted() throws Exception {
    userInfo("sub", "7");
    assertFails(403, "'email_verified' is missing or false", "email", BOSS);
    assertFails(403, "openid.trust-email", "email", BOSS, "email_verified", false);
    trustEmail = true;
    assertEquals(OWNER, signIn("email", BOSS));
    assertEquals(OWNER, signIn("email", BOSS, "email_verified", false));
    assertFails(403, "none of [subject:7]", "email", "group:web");
  }

  @Test
  void aDenialNamesOnlyTheMissingClaims() {
    userInfo("sub", "7");
    assertTrue(assertFails(403, "'email' is missing").contains("'groups' is missing"));
    assertFalse(assertFails(403, "'email' is missing", "groups", "staff").contains("'groups'"));
  }

  @Test
  void theClientIsIdentifiedInOnlyOneWay() throws Exception {
    var form = "grant_type=authorization_code&code=c&code_verifier=v&redirect_uri=r";
    signIn("groups", "web");
    assertEquals("null " + form + "&client_id=swarmdns", requests.get("/token"));
    secretFile = Optional.of(Files.writeString(directory.resolve("secret"), "s3cret\n"));
    signIn("groups", "web");
    var basic = Base64.getEncoder().encodeToString("swarmdns:s3cret".getBytes(UTF_8));
    assertEquals("Basic " + basic + " " + form, requests.get("/token"));
  }

  @Test
  void aMalformedResponseIsReportedAsTheProvidersFault() {
    responses.put("/token", "<html>");
    assertFails(502, "/token did not respond with JSON");
    responses.put("/token", "{}");
    assertFails(502, "no field 'id_token'");
  }

  @Test
  void aProviderWithAnUntrustedCertificateReceivesNoRequest() throws Exception {
    caFile = Optional.empty();
    assertFails(502, "CN=Example CA is not in the system's CA store");
    assertEquals(Map.of(), requests);
  }

  @Test
  void aCertificateForAnotherHostIsRejected() throws Exception {
    var ca = new PrivateCa();
    caFile = Optional.of(ca.write(directory.resolve("other.pem")));
    server.stop(0);
    server = ca.serve("192.0.2.7", this::respond);
    issuer = PrivateCa.url(server);
    assertFails(502, "No subject alternative names matching");
  }

  @Test
  void rolesWorkForAUserWithTooManyGroups() throws Exception {
    userInfo("sub", "7");
    var overage = Json.object("groups", "src1");
    assertFails(403, "too many groups", "_claim_names", overage);
    assertEquals(
        new User("subject:7", Level.READER),
        signIn("_claim_names", overage, "roles", List.of("Dns.Read")));
  }
}

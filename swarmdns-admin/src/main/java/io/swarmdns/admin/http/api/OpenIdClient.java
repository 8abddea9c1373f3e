package io.swarmdns.admin.http.api;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.JsonFields;
import io.swarmdns.proto.AdminPolicy.Level;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.HttpDeadline;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client for the OpenID Connect authorization code flow with PKCE. The browser stores the state,
/// the nonce and the code verifier, so any node can complete the sign-in. Blocks. Thread-safe.
public final class OpenIdClient implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(OpenIdClient.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final Client options;
  private final HttpClient http;

  /// The cluster's client registration at the OpenID provider, and the users and groups that
  /// receive each access level.
  ///
  /// @param trustEmail whether an email address counts regardless of the claim `email_verified`
  public record Client(
      String issuer,
      String clientId,
      Optional<Path> clientSecretFile,
      Optional<Path> caFile,
      String scopes,
      boolean trustEmail,
      List<String> owners,
      List<String> editors,
      List<String> readers) {}

  /// A user whom the OpenID provider has authenticated.
  record User(String name, Level level) {}

  public OpenIdClient(Client options) {
    this.options = options;
    http =
        HttpClient.newBuilder()
            .connectTimeout(TIMEOUT)
            .sslContext(TrustStore.of(options.caFile()).context())
            .build();
  }

  /// Returns the parameters that the browser needs to build the authorization request to the
  /// provider.
  Object authorizationParameters() throws InterruptedException {
    return Json.object(
        "client_id", options.clientId(),
        "scope", options.scopes(),
        "url", required(discover(), "authorization_endpoint"));
  }

  /// Exchanges an authorization code for an ID token, validates the token, and adds the claims of
  /// the UserInfo endpoint, which many providers omit from the token.
  ///
  /// @param answer the authorization code, together with the code verifier, redirect URI and nonce
  ///   of the browser's authorization request
  User redeem(JsonFields answer) throws InterruptedException {
    var provider = discover();
    var tokens = requestTokens(required(provider, "token_endpoint"), answer);
    var sources = new ArrayList<JWTClaimsSet>();
    JWKSet keys;
    try {
      keys = JWKSet.parse(fetch(requestTo(required(provider, "jwks_uri"))));
      var expected = new JWTClaimsSet.Builder().claim("nonce", answer.text("nonce"));
      sources.add(verify(required(tokens, "id_token"), keys, expected, "sub", "exp"));
    } catch (ParseException | BadJOSEException | JOSEException e) {
      throw new ApiException(403, "the OpenID provider's ID token was rejected: " + e.getMessage());
    }
    var remarks = new ArrayList<String>();
    if (provider.has("userinfo_endpoint")) {
      try {
        sources.add(userInfo(provider, tokens, keys));
      } catch (ApiException | ParseException | BadJOSEException | JOSEException e) {
        // Some providers do not accept their own access tokens here. The ID token may suffice.
        remarks.add("the UserInfo request failed: " + e.getMessage());
        LOG.warn("using only the claims of the ID token, because {}", remarks.getLast());
      }
    }
    // OpenID Connect Core §5.3.2: the access token may have been substituted.
    if (!Objects.equals(sources.getFirst().getSubject(), sources.getLast().getSubject())) {
      throw new ApiException(
          403, "sign-in denied: the claim 'sub' differs between UserInfo and the ID token");
    }
    return new OpenIdClaims(options, sources).user(remarks);
  }

  private JsonFields requestTokens(String url, JsonFields answer) throws InterruptedException {
    var request = requestTo(url).header("Content-Type", "application/x-www-form-urlencoded");
    var form = new StringBuilder("grant_type=authorization_code");
    for (var name : List.of("code", "code_verifier", "redirect_uri")) {
      form.append('&').append(name).append('=').append(encoded(answer.text(name)));
    }
    // RFC 6749 §2.3: a request identifies the client in only one way. Okta enforces this rule.
    options
        .clientSecretFile()
        .ifPresentOrElse(
            file -> request.header("Authorization", basicAuth(file)),
            () -> form.append("&client_id=").append(encoded(options.clientId())));
    return fetchJson(request.POST(HttpRequest.BodyPublishers.ofString(form.toString())));
  }

  /// Fetches the UserInfo response, which is either plain JSON or a signed JWT.
  private JWTClaimsSet userInfo(JsonFields provider, JsonFields tokens, JWKSet keys)
      throws InterruptedException, ParseException, BadJOSEException, JOSEException {
    var request =
        requestTo(required(provider, "userinfo_endpoint"))
            .header("Authorization", "Bearer " + required(tokens, "access_token"));
    var body = fetch(request).strip();
    return body.startsWith("{")
        ? JWTClaimsSet.parse(body)
        : verify(body, keys, new JWTClaimsSet.Builder(), "sub");
  }

  /// Verifies a JWT's signature, issuer, audience and expiry time, and the given claims.
  private JWTClaimsSet verify(
      String token, JWKSet keys, JWTClaimsSet.Builder expected, String... required)
      throws ParseException, BadJOSEException, JOSEException {
    var checks = new DefaultJWTProcessor<SecurityContext>();
    checks.setJWSKeySelector(
        new JWSVerificationKeySelector<>(
            JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(keys)));
    checks.setJWTClaimsSetVerifier(
        new DefaultJWTClaimsVerifier<>(
            options.clientId(),
            expected.issuer(options.issuer()).build(),
            new HashSet<>(List.of(required))));
    return checks.process(token, null);
  }

  private JsonFields discover() throws InterruptedException {
    var url = options.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration";
    return fetchJson(requestTo(url));
  }

  private JsonFields fetchJson(HttpRequest.Builder request) throws InterruptedException {
    var body = fetch(request);
    try {
      return JsonFields.parse(body);
    } catch (ApiException _) {
      throw new ApiException(
          502, "the OpenID provider at " + request.build().uri() + " did not respond with JSON");
    }
  }

  private static String required(JsonFields response, String name) {
    if (!response.has(name)) {
      throw new ApiException(502, "the OpenID provider's response has no field '" + name + "'");
    }
    return response.text(name);
  }

  private String basicAuth(Path secret) {
    try {
      var both =
          encoded(options.clientId()) + ":" + encoded(TextFiles.readStrictly(secret).strip());
      return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read openid.client-secret-file", e);
    }
  }

  private static HttpRequest.Builder requestTo(String url) {
    return HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT);
  }

  private String fetch(HttpRequest.Builder request) throws InterruptedException {
    try {
      var response =
          HttpDeadline.send(
              http,
              request.build(),
              HttpResponse.BodyHandlers.limiting(
                  HttpResponse.BodyHandlers.ofString(), RESPONSE_BYTES_MAX));
      if (response.statusCode() != 200) {
        throw new ApiException(
            502,
            "the OpenID provider at %s responded with status %d: %.200s"
                .formatted(response.uri(), response.statusCode(), response.body()));
      }
      return response.body();
    } catch (IOException e) {
      throw new ApiException(
          502, "cannot reach the OpenID provider " + options.issuer() + ": " + ExceptionText.of(e));
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}

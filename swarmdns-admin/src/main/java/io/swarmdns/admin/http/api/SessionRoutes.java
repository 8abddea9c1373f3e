package io.swarmdns.admin.http.api;

import static io.swarmdns.admin.http.Route.RequiredScope.NONE;
import static io.swarmdns.admin.http.Route.RequiredScope.RECORDS;

import io.swarmdns.admin.http.ApiCall;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.admin.http.ApiKeyAuthenticator;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.peer.identity.CertifiedKey;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.proto.OpenIdParameters;
import io.swarmdns.proto.SignInMethods;
import java.io.IOException;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Optional;

/// Routes for signing in and out with a browser. A session is an API key that the web page stores
/// and sends in a header, so cross-site requests cannot carry it.
public record SessionRoutes(ApiKeyAuthenticator authenticator, Optional<OpenIdClient> openId) {

  public List<Route> routes() {
    return List.of(
        Route.of(
                "GET /api/sign-in",
                NONE,
                "Lists the available sign-in methods",
                this::signInMethods)
            .withReplyType(SignInMethods.getDescriptor()),
        Route.of(
                "GET /api/sign-in/openid",
                NONE,
                "Returns the parameters for starting an OpenID Connect sign-in",
                call -> call.reply(provider(call).authorizationParameters()))
            .withReplyType(OpenIdParameters.getDescriptor()),
        Route.of(
                "POST /api/session 201",
                NONE,
                "Signs in with a link, an OpenID Connect authorization code or a client certificate",
                this::signIn)
            .withRequest(Route.Body.untyped(Json.TYPE))
            .withReplyType(NewApiKey.getDescriptor()),
        Route.of(
                "GET /api/session",
                RECORDS,
                "Returns the level and scope of the current API key or session",
                call -> call.reply(call.key().toBuilder().clearSecretHash().build()))
            .withReplyType(ApiKey.getDescriptor()),
        Route.of(
            "DELETE /api/session 204",
            RECORDS,
            "Signs out and revokes the current session",
            this::signOut));
  }

  private void signInMethods(ApiCall call) throws IOException {
    boolean hasCertificate = call.exchange().certificate().isPresent();
    call.reply(Json.object("certificate", hasCertificate, "openid", openId.isPresent()));
  }

  private void signIn(ApiCall call) throws IOException, InterruptedException {
    // Browsers also present the client certificate in cross-site requests, but such requests cannot
    // use this content type without a CORS preflight, which CorsPolicy denies for this path.
    if (!call.exchange().header("Content-Type").startsWith(Json.TYPE)) {
      throw new ApiException(415, "the Content-Type must be " + Json.TYPE);
    }
    var fields = call.readJson();
    if (fields.has("link")) {
      var link = authenticator.validate(fields.text("link"), call.exchange().client());
      if (link.getPurpose() != ApiKey.Purpose.LINK) {
        throw new ApiException(401, "this is not a sign-in link; create one with swarmctl web");
      }
      call.reply(authenticator.keys().signIn(link));
    } else if (fields.has("code")) {
      var person = provider(call).redeem(fields);
      call.reply(authenticator.keys().signIn(person.name(), person.level()));
    } else {
      call.reply(authenticator.keys().signIn(administrator(call)));
    }
  }

  private OpenIdClient provider(ApiCall call) {
    authenticator.limitUnauthenticated(call.exchange().client());
    return openId.orElseThrow(() ->
        ApiException.invalid(
            "OpenID Connect is not configured on this node: openid.issuer is not set"));
  }

  private CertifiedSubject administrator(ApiCall call) {
    authenticator.limitUnauthenticated(call.exchange().client());
    var none = new ApiException(401, "no valid administrator certificate was presented");
    try {
      var shown = CertifiedKey.of(call.exchange().certificate().orElseThrow(() -> none));
      if (shown.subject().kind() != CertifiedSubject.Kind.ADMIN
          || call.cluster().trust().isRevoked(shown)) {
        throw none;
      }
      return shown.subject();
    } catch (CertificateParsingException _) {
      throw none;
    }
  }

  private void signOut(ApiCall call) throws IOException, InterruptedException {
    if (call.key().getPurpose() == ApiKey.Purpose.SESSION) {
      authenticator.keys().revoke(ApiKeys.author(call.key()), call.key().getName());
    }
    call.replyEmpty();
  }
}

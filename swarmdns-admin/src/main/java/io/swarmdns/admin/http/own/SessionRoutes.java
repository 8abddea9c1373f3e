package io.swarmdns.admin.http.own;

import io.swarmdns.gossip.identity.CertifiedKey;
import io.swarmdns.gossip.identity.CertifiedSubject;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.NewApiKey;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.admin.http.ApiFailure;
import io.swarmdns.admin.http.Call;
import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.http.KeyGate;
import io.swarmdns.admin.http.Route;
import io.swarmdns.admin.http.Route.Reach;
import java.io.IOException;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Optional;

/// Signs browsers in. A session is a key that the page keeps and sends in a header, so no request
/// of another page can carry it.
public record SessionRoutes(KeyGate gate, Optional<OpenId> openId) {

  public List<Route> routes() {
    return List.of(
        Route.of(
            "GET /api/sign-in",
            Reach.NOTHING,
            "The ways to sign in",
            call ->
                call.reply(
                    Json.object(
                        "certificate",
                        call.exchange().certificate().isPresent(),
                        "openid",
                        openId.isPresent()))),
        Route.of(
            "GET /api/sign-in/openid",
            Reach.NOTHING,
            "Where OpenID Connect begins",
            call -> call.reply(provider(call).beginning())),
        Route.of(
                "POST /api/session 201",
                Reach.NOTHING,
                "Signs in by a link, a code or a certificate",
                this::signIn)
            .giving(NewApiKey.getDescriptor()),
        Route.of(
                "GET /api/session",
                Reach.RECORDS,
                "What the key may do",
                call -> call.reply(call.key().toBuilder().clearSecretHash().build()))
            .giving(ApiKey.getDescriptor()),
        Route.of("DELETE /api/session 204", Reach.RECORDS, "Signs out", this::signOut));
  }

  private void signIn(Call call) throws IOException, InterruptedException {
    // Browsers show a certificate for other pages, too; these cannot send this type unasked.
    if (!call.exchange().header("Content-Type").startsWith(Json.TYPE)) {
      throw new ApiFailure(415, "this takes " + Json.TYPE);
    }
    var fields = call.fields();
    if (fields.has("link")) {
      var link = gate.valid(fields.text("link"), call.exchange().client());
      if (link.getPurpose() != ApiKey.Purpose.LINK) {
        throw new ApiFailure(401, "that is no link of swarmctl web");
      }
      call.reply(gate.keys().signIn(link));
    } else if (fields.has("code")) {
      var person = provider(call).redeem(fields);
      call.reply(gate.keys().signIn(person.name(), person.level()));
    } else {
      call.reply(gate.keys().signIn(administrator(call)));
    }
  }

  private OpenId provider(Call call) {
    gate.spend(call.exchange().client());
    return openId.orElseThrow(() -> ApiFailure.invalid("this node has no openid.issuer"));
  }

  private CertifiedSubject administrator(Call call) {
    gate.spend(call.exchange().client());
    var none = new ApiFailure(401, "no administrator's certificate was shown");
    try {
      var shown = CertifiedKey.of(call.exchange().certificate().orElseThrow(() -> none));
      if (shown.subject().kind() != CertifiedSubject.Kind.ADMIN
          || call.swarm().trust().isRevoked(shown)) {
        throw none;
      }
      return shown.subject();
    } catch (CertificateParsingException _) {
      throw none;
    }
  }

  private void signOut(Call call) throws IOException, InterruptedException {
    if (call.key().getPurpose() == ApiKey.Purpose.SESSION) {
      gate.keys().revoke(ApiKeys.author(call.key()), call.key().getName());
    }
    call.done();
  }
}

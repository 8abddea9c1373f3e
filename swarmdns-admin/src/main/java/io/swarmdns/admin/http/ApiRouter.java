package io.swarmdns.admin.http;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.transport.http.WebServer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Dispatches each HTTP request to its route after checking the API key and the key's scope, and
/// converts exceptions to error responses.
public final class ApiRouter implements WebServer.Handler {

  private static final Logger LOG = LoggerFactory.getLogger(ApiRouter.class);

  /// For these statuses, PowerDNS responds with only the reason phrase as plain text, unless the
  /// client accepts JSON.
  private static final Set<Integer> PLAIN_TEXT_STATUSES = Set.of(400, 401, 404, 405, 409);

  /// The age up to which an API key may be unknown to a node to which the request is forwarded.
  private static final long NEW_KEY_MILLIS = 2_000;

  private final List<Route> routes;
  private final ApiKeyAuthenticator authenticator;
  private final CorsPolicy cors;
  private final ApiCall.Server server;

  public ApiRouter(
      List<Route> routes,
      ApiKeyAuthenticator authenticator,
      CorsPolicy cors,
      ClusterContext cluster,
      AdminChannel admin,
      ReplyBudget replies) {
    this.routes = List.copyOf(routes);
    this.authenticator = authenticator;
    this.cors = cors;
    server = new ApiCall.Server(cluster, admin, new Semaphore(ApiCall.BODY_BYTES_MAX), replies);
  }

  @Override
  public void handle(WebExchange exchange) throws IOException {
    // Cancel all calls to the admin service when the HTTP request ends, for whatever reason.
    var context = Context.ROOT.withCancellation();
    var outer = context.attach();
    try {
      dispatch(exchange);
    } catch (ApiException e) {
      sendError(exchange, e);
    } catch (StatusRuntimeException e) {
      sendError(exchange, ApiException.of(e.getStatus()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } catch (RuntimeException e) {
      LOG.error("unexpected failure while handling an HTTP request", e);
      sendError(
          exchange,
          new ApiException(500, "internal error on this node; see the node's log for details"));
    } finally {
      context.detachAndCancel(outer, null);
    }
  }

  private void dispatch(WebExchange exchange) throws IOException, InterruptedException {
    var budget = ResponseBudget.start();
    cors.apply(exchange);
    if (exchange.method().equals("OPTIONS")) {
      answerPreflight(exchange);
      return;
    }
    var route = find(exchange).orElseThrow(() -> wrongMethod(exchange));
    var key =
        route.requiredScope() == Route.RequiredScope.NONE
            ? ApiKey.getDefaultInstance()
            : authenticator.authenticate(secret(exchange), exchange.client());
    try (var call = new ApiCall(exchange, route, key, server, budget)) {
      boolean reaches =
          switch (route.requiredScope()) {
            case NONE, RECORDS -> true;
            case ZONES -> call.scope().coversWholeZones();
            case ALL -> call.scope().isUnrestricted();
          };
      if (!reaches) {
        throw new ApiException(
            403,
            "this operation is not available to an API key that is restricted to specific "
                + (call.scope().coversWholeZones() ? "zones" : "records"));
      }
      DryRuns.check(route, exchange);
      IgnoredRestrictions.checkParameters(route, exchange.parameters().keySet());
      if (route.path().contains("{zone}")) {
        call.requireZone(call.zone());
      }
      if (Math.abs(call.cluster().clock().millis() - key.getCreatedMillis()) < NEW_KEY_MILLIS) {
        call.edits().awaitSettings();
      }
      if (waitsForReplyMemory(call)) {
        call.awaitReplyMemory();
      }
      route.action().handle(call);
    }
  }

  /// Selects the reads and the previews. A route without a key has a fixed reply or makes a change,
  /// and an event stream would hold its memory without end.
  private static boolean waitsForReplyMemory(ApiCall call) {
    var route = call.route();
    if (route.requiredScope() == Route.RequiredScope.NONE) {
      return false;
    }
    return route.method().equals("GET")
        ? route.reply().filter(Route.Body.EVENTS::equals).isEmpty()
        : route.parameters().contains(DryRuns.PARAMETER) && call.isDryRun();
  }

  /// Browsers send no API key in a CORS preflight request. The response permits nothing unless
  /// [CorsPolicy] has added the origin.
  private void answerPreflight(WebExchange exchange) throws IOException {
    var methods = methods(exchange) + ", OPTIONS";
    exchange.setHeader("Allow", methods);
    exchange.setHeader("Access-Control-Allow-Methods", methods);
    exchange.setHeader("Access-Control-Allow-Headers", "Authorization, Content-Type, X-API-Key");
    exchange.setHeader("Access-Control-Max-Age", "3600");
    exchange.send(200, WebExchange.TEXT, "");
  }

  private Optional<Route> find(WebExchange exchange) {
    var method = exchange.method().equals("HEAD") ? "GET" : exchange.method();
    return routes.stream()
        .filter(route -> route.method().equals(method) && route.matches(exchange.path()))
        .findFirst();
  }

  private ApiException wrongMethod(WebExchange exchange) {
    var methods = methods(exchange);
    exchange.setHeader("Allow", methods);
    return new ApiException(405, "method not allowed; this path supports " + methods);
  }

  /// Lists the methods of all routes that match the request's path. Fails if there are none.
  private String methods(WebExchange exchange) {
    var methods = new TreeSet<String>();
    for (var route : routes) {
      if (route.matches(exchange.path())) {
        methods.add(route.method());
      }
    }
    if (methods.isEmpty()) {
      throw new ApiException(404, "unknown API path; see /api/docs");
    }
    return String.join(", ", methods);
  }

  /// Reads the secret from a request header. Cookies are never used, because a browser would also
  /// send them with cross-site requests.
  private static String secret(WebExchange exchange) {
    var secret = exchange.header("X-API-Key");
    return secret.isEmpty()
        ? exchange.header("Authorization").replaceFirst("(?i)^Bearer +", "")
        : secret;
  }

  private void sendError(WebExchange exchange, ApiException failure) throws IOException {
    if (exchange.status() != 0) {
      throw new IOException(
          "cannot send an error status, because the response has already started", failure);
    }
    if (failure.status() == 401) {
      exchange.setHeader("WWW-Authenticate", "X-API-Key realm=\"SwarmDNS\"");
    } else if (failure.status() == 429 || failure.status() == 503) {
      exchange.setHeader("Retry-After", "1");
    }
    var route =
        find(exchange)
            .or(() -> routes.stream().filter(each -> each.matches(exchange.path())).findFirst())
            .orElse(null);
    if (route != null
        && (route.dialect() == Route.Dialect.OWN
            || exchange.parameters().containsKey(DryRuns.PARAMETER))) {
      exchange.send(
          failure.status(),
          Json.TYPE,
          Json.text(new ApiAdvice(route).inReply(failure.toMessage(zoneInPath(route, exchange)))));
    } else if (PLAIN_TEXT_STATUSES.contains(failure.status())
        && !exchange.header("Accept").contains(Json.TYPE)) {
      exchange.sendReason(failure.status());
    } else {
      var reason = String.valueOf(failure.getMessage());
      exchange.send(
          failure.status(),
          Json.TYPE,
          Json.text(
              Json.object("error", route == null ? reason : new ApiAdvice(route).inText(reason))));
    }
  }

  private static String zoneInPath(Route route, WebExchange exchange) {
    int at = route.path().indexOf("{zone}");
    try {
      return at < 0 ? "" : ApiNames.zoneOfId(exchange.path().get(at)).toString();
    } catch (ApiException | StatusRuntimeException _) {
      return "";
    }
  }
}

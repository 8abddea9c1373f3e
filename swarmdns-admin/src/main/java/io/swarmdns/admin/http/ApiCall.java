package io.swarmdns.admin.http;

import io.swarmdns.admin.rpc.AdminChannel;
import io.swarmdns.admin.rpc.ReplyBudget;
import io.swarmdns.admin.rpc.WorkingMemory;
import io.swarmdns.admin.rpc.ZoneVisibility;
import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.authority.live.ResponseBudget;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.transport.http.WebExchange;
import io.swarmdns.zone.name.ZoneId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An HTTP request that has passed authentication, together with the services needed to handle it.
/// Not thread-safe.
public final class ApiCall implements AutoCloseable {

  /// The size limit of a request body that is read into memory; PowerDNS accepts 2 MB. This is also
  /// the total memory that concurrent large bodies may use.
  public static final int BODY_BYTES_MAX = 4 << 20;

  static final int SMALL_BODY_BYTES = 16 << 10;
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(30);

  private final WebExchange exchange;
  private final Route route;
  private final ApiKey key;
  private final ApiKeyScope scope;
  private final Server server;
  private final ResponseBudget budget;
  private int reservedBytes;
  private ReplyBudget.@Nullable Reservation replyMemory;
  private @Nullable ZoneId zone;

  /// The state that all requests to one port share.
  ///
  /// @param bodyBytes limits the memory used by large request bodies
  record Server(
      ClusterContext cluster, AdminChannel admin, Semaphore bodyBytes, ReplyBudget replies) {}

  ApiCall(WebExchange exchange, Route route, ApiKey key, Server server, ResponseBudget budget) {
    this.budget = budget;
    this.exchange = exchange;
    this.route = route;
    this.key = key;
    this.server = server;
    scope = new ApiKeyScope(key);
  }

  /// Returns this request with an API key attached. Intended for routes that authenticate the
  /// client themselves and do not read the body.
  public ApiCall withKey(ApiKey shown) {
    return new ApiCall(exchange, route, shown, server, budget);
  }

  public WebExchange exchange() {
    return exchange;
  }

  ResponseBudget budget() {
    return budget;
  }

  public Route route() {
    return route;
  }

  public ApiKey key() {
    return key;
  }

  public ApiKeyScope scope() {
    return scope;
  }

  public ClusterContext cluster() {
    return server.cluster;
  }

  public Settings settings() {
    return server.cluster.state().settings();
  }

  /// Waits until this node has applied every committed change of placement group 0, which includes
  /// the cluster's settings.
  public void catchUp() {
    server.cluster.rootGroup().catchUp();
  }

  public ApiEditSubmitter edits() {
    return new ApiEditSubmitter(this);
  }

  /// Returns a client of the admin service that makes its calls on behalf of the request's API key.
  public AdminGrpc.AdminBlockingStub admin() {
    var admin = AdminGrpc.newBlockingStub(server.admin.forKey(key));
    return replyMemory == null
        ? admin
        : admin.withInterceptors(new ReplyCharger(replyMemory, estimates()));
  }

  /// Charges all further replies of the admin service to the [ReplyBudget], until [#retainOnly] or
  /// the end of the request. A reply may then be rejected, so the request must change nothing.
  public void chargeReplies() {
    var _ = replyMemory();
  }

  /// Like [#chargeReplies], but first waits for the budget's minimum.
  public void awaitReplyMemory() throws InterruptedException {
    replyMemory().admit();
  }

  /// Waits for the memory of a large structure that the handler itself builds.
  public void awaitWorkingMemory(ToLongFunction<WorkingMemory> estimate)
      throws InterruptedException {
    replyMemory().admitStep(estimate.applyAsLong(estimates()));
  }

  private WorkingMemory estimates() {
    return new WorkingMemory(new ZoneLocator(this::settings, server.cluster.store()));
  }

  private ReplyBudget.Reservation replyMemory() {
    if (replyMemory == null) {
      replyMemory = server.replies.open(new Caller.KeyHolder(key.getName()));
    }
    return replyMemory;
  }

  /// Declares the serialized size of the replies that the handler still holds. A handler that
  /// discards replies must call this method, so that a long stream does not exhaust the budget.
  public void retainOnly(long bytes) {
    if (replyMemory != null) {
      replyMemory.resize(bytes);
    }
  }

  /// Returns the path segment that matches the route's placeholder `{name}`.
  public String pathParameter(String name) {
    return exchange.path().get(route.path().indexOf("{" + name + "}"));
  }

  /// Returns the zone that is named in the request path.
  public ZoneId zone() {
    if (zone == null) {
      zone = ApiNames.zoneOfId(pathParameter("zone"));
    }
    return zone;
  }

  public ZoneRequest zoneRequest() {
    return ZoneRequest.newBuilder().setOrigin(zone().toString()).build();
  }

  /// Returns whether the API key may access the zone, which need not exist.
  public boolean coversZone(ZoneId id) {
    return scope.coversZone(id, each -> ZoneVisibility.isPrivate(settings(), each));
  }

  /// Returns the views that the API key's zones are in, in alphabetical order. The default view
  /// comes first, and is the only one for a key without a zone list.
  public Stream<String> views() {
    return scope.zones().zones().stream().map(ZoneId::view).distinct().sorted();
  }

  /// Rejects the request if the API key does not cover the zone. The error does not reveal whether
  /// the zone exists.
  public void requireZone(ZoneId id) {
    if (!coversZone(id)) {
      throw new ApiException(403, "this API key has no access to zone " + id);
    }
  }

  /// Checks the API key's level in advance, so that an operation with several steps is not started
  /// if a later step would be denied.
  public void requireLevel(AdminPolicy.Level least, String what) {
    if (key.getLevelValue() < least.getNumber()) {
      throw new ApiException(
          403,
          what + " requires an API key with the level " + least.name().toLowerCase(Locale.ROOT));
    }
  }

  /// Returns the value of a query parameter, or an empty string if the parameter is absent.
  public String parameter(String name) {
    return exchange.parameter(name);
  }

  public long number(String name, long fallback) {
    var text = parameter(name);
    if (!text.matches("\\d{0,10}")) {
      throw ApiException.invalid(
          "parameter '" + name + "' must be a non-negative integer of at most 10 digits");
    }
    return text.isEmpty() ? fallback : Long.parseLong(text);
  }

  /// Returns a Boolean query parameter. A parameter that is present without a value counts as true.
  public boolean flag(String name, boolean fallback) {
    return switch (parameter(name).toLowerCase(Locale.ROOT)) {
      case "" -> fallback || exchange.parameters().containsKey(name);
      case "true", "1", "yes" -> true;
      case "false", "0", "no" -> false;
      default -> throw ApiException.invalid("parameter '" + name + "' must be true or false");
    };
  }

  public boolean isDryRun() {
    return flag(DryRuns.PARAMETER, false);
  }

  /// Rejects the request if it has a query parameter that the route does not declare. Ignoring a
  /// mistyped `dry_run` would apply the change.
  public void requireKnownParameters() {
    for (var name : exchange.parameters().keySet()) {
      if (!route.parameters().contains(name)) {
        throw ApiException.invalid(
            "unknown parameter '" + name + "'; this operation accepts " + route.parameters());
      }
    }
  }

  /// Reads the request body and parses it as a JSON object.
  public JsonFields readJson() throws IOException, InterruptedException {
    int max =
        route.requiredScope() == Route.RequiredScope.NONE || !scope.coversWholeZones()
            ? SMALL_BODY_BYTES
            : BODY_BYTES_MAX;
    requireWithin(exchange.contentLength(), max);
    long startNanos = System.nanoTime();
    var bytes = new ByteArrayOutputStream();
    for (byte[] piece = exchange.read(); piece.length > 0; piece = exchange.read()) {
      bytes.write(piece);
      requireWithin(bytes.size(), max);
      requireTimelyBody(startNanos);
      if (bytes.size() > SMALL_BODY_BYTES && reservedBytes == 0) {
        reserveBodyBytes(exchange.contentLength() < 0 ? max : (int) exchange.contentLength());
      }
    }
    try {
      var fields =
          JsonFields.parse(
              StandardCharsets.UTF_8
                  .newDecoder()
                  .decode(ByteBuffer.wrap(bytes.toByteArray()))
                  .toString());
      if (route.path().contains("zones")) {
        IgnoredRestrictions.checkFields(fields.object());
      }
      if (route.dialect() == Route.Dialect.POWERDNS
          || route.request().flatMap(Route.Body::message).isEmpty()) {
        DryRuns.checkFields(route, fields.object());
      }
      return fields;
    } catch (CharacterCodingException _) {
      throw ApiException.invalid("the request body is not valid UTF-8");
    }
  }

  static void requireTimelyBody(long startNanos) {
    if (System.nanoTime() - startNanos > BODY_TIMEOUT.toNanos()) {
      throw new ApiException(
          408, "the request body was not received within " + BODY_TIMEOUT.toSeconds() + " s");
    }
  }

  public static void requireWithin(long bytes, long max) {
    if (bytes > max) {
      throw new ApiException(413, "the request body exceeds the limit of " + max + " bytes");
    }
  }

  /// Waits for memory to process the body, and holds it until [#releaseBodyBytes] or the end of the
  /// request.
  public void reserveBodyBytes(int bytes) throws InterruptedException {
    if (!server.bodyBytes.tryAcquire(bytes, BODY_TIMEOUT.toSeconds() / 2, TimeUnit.SECONDS)) {
      throw new ApiException(503, "this node is busy with other large requests; retry later");
    }
    reservedBytes = bytes;
  }

  public void releaseBodyBytes() {
    server.bodyBytes.release(reservedBytes);
    reservedBytes = 0;
  }

  /// Responds with the route's success status and the value as JSON.
  public void reply(Object value) throws IOException {
    reply(value, UnaryOperator.identity());
  }

  /// @param format converts the value after its advice has been adapted to the route
  public void reply(Object value, UnaryOperator<Object> format) throws IOException {
    boolean isChange = !route.method().equals("GET");
    boolean isPreview = isChange && route.parameters().contains(DryRuns.PARAMETER) && isDryRun();
    var body = exchange.stream(isPreview ? 200 : route.status(), Json.TYPE);
    Json.write(format.apply(isChange ? new ApiAdvice(route).inReply(value) : value), body);
    body.end();
  }

  /// Responds with the route's success status and an empty body.
  public void replyEmpty() throws IOException {
    exchange.send(route.status(), WebExchange.TEXT, "");
  }

  /// Starts a streamed JSON response with the route's success status.
  public WebExchange.Body stream() {
    return exchange.stream(route.status(), Json.TYPE);
  }

  @Override
  public void close() {
    releaseBodyBytes();
    if (replyMemory != null) {
      replyMemory.close();
    }
  }
}

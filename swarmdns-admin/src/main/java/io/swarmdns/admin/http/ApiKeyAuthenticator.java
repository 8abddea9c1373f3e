package io.swarmdns.admin.http;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.zone.text.Prefix;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Authenticates HTTP requests by API key and applies rate limits. There is no lockout: secrets
/// cannot be guessed, so a valid secret is accepted regardless of earlier failures from the same
/// address. The rate limits only bound the work that invalid secrets cause. Thread-safe.
public final class ApiKeyAuthenticator {

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(ApiKeyAuthenticator.class));

  private static final int UNAUTHENTICATED_PER_SECOND = 10;
  private static final int CATCH_UPS_PER_SECOND = 50;
  private static final long USAGE_INTERVAL_MILLIS = Duration.ofHours(1).toMillis();
  private static final long USAGE_FLUSH_SECONDS = 5;

  private final ClusterContext cluster;
  private final ApiKeys keys;
  private final RateLimiter keyLimiter;
  private final RateLimiter clientLimiter;
  private final RateLimiter catchUpLimiter;

  /// The names of the API keys whose time of last use has yet to be written to the settings.
  private final Set<String> usedKeys = new HashSet<>();

  public ApiKeyAuthenticator(ClusterContext cluster, int requestsPerSecond) {
    this.cluster = cluster;
    keys = new ApiKeys(cluster.settingsWriter(), cluster.random(), cluster.clock());
    keyLimiter = new RateLimiter(requestsPerSecond, cluster.clock());
    clientLimiter = new RateLimiter(UNAUTHENTICATED_PER_SECOND, cluster.clock());
    catchUpLimiter = new RateLimiter(CATCH_UPS_PER_SECOND, cluster.clock());
  }

  public ApiKeys keys() {
    return keys;
  }

  /// Returns the API key or browser session that the secret belongs to.
  ///
  /// @throws ApiException 401 if the secret is invalid, or 429 if a rate limit is exceeded
  public ApiKey authenticate(String secret, InetAddress client) {
    var key = validate(secret, client);
    if (key.getPurpose() == ApiKey.Purpose.LINK) {
      throw new ApiException(
          401,
          "this secret belongs to a sign-in link and is not"
              + " an API key; open the link in a browser");
    }
    if (!keyLimiter.tryAcquire(key.getName())) {
      throw new ApiException(
          429, "this API key has exceeded the rate limit (api.requests-per-second); retry later");
    }
    if (Math.abs(cluster.clock().millis() - key.getUsedMillis()) > USAGE_INTERVAL_MILLIS) {
      recordUsage(key.getName());
    }
    return key;
  }

  /// Returns the valid key that the secret belongs to. Unlike [#authenticate], this also accepts
  /// sign-in links.
  public ApiKey validate(String secret, InetAddress client) {
    var key = keys.find(secret).or(() -> findAfterCatchUp(secret, client));
    if (key.isPresent() && !keys.isExpiredOrRevoked(key.get())) {
      return key.get();
    }
    var reason =
        key.map(ended -> "API key " + ended.getName() + " has expired or was revoked")
            .orElse("missing or unknown API key; see swarmctl api-key");
    if (!secret.isEmpty()) {
      LOG.warn("HTTP request from {} rejected: {}", client.getHostAddress(), reason);
    }
    throw new ApiException(401, reason);
  }

  /// Applies the rate limit for unauthenticated requests, per IPv4 address or IPv6 /64 network.
  ///
  /// @throws ApiException 429 if the limit is exceeded
  public void limitUnauthenticated(InetAddress client) {
    if (!clientLimiter.tryAcquire(
        Prefix.around(client, client instanceof Inet4Address ? 32 : 64))) {
      throw new ApiException(429, "too many requests without a valid API key; retry later");
    }
  }

  /// Repeats the lookup after catching up with the leader, because a key that was just created on
  /// another node may not have been replicated yet.
  private Optional<ApiKey> findAfterCatchUp(String secret, InetAddress client) {
    if (secret.isEmpty()) {
      return Optional.empty(); // Some clients send credentials only after a 401 response.
    }
    limitUnauthenticated(client);
    try {
      if (ApiKeys.SECRET.matcher(secret).matches() && catchUpLimiter.tryAcquire(this)) {
        cluster.rootGroup().catchUp();
      }
      return keys.find(secret);
    } catch (StatusRuntimeException e) {
      throw ApiException.of(
          // Report the real error, not 401, after which home routers never retry.
          e.getStatus());
    }
  }

  private synchronized void recordUsage(String name) {
    if (usedKeys.isEmpty()) {
      Runnable flush = () -> cluster.workers().execute(this::flushUsage);
      var _ = cluster.timer().schedule(flush, USAGE_FLUSH_SECONDS, TimeUnit.SECONDS);
    }
    usedKeys.add(name);
  }

  private void flushUsage() {
    List<String> names;
    synchronized (this) {
      names = usedKeys.stream().limit(500).toList();
      usedKeys.clear();
    }
    try {
      keys.recordUse(names);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Limits the number of requests per client within each second of the clock (a fixed window).
  /// Thread-safe.
  private static final class RateLimiter {

    /// Once this many clients have been seen within a second, all further requests in that second
    /// are rejected.
    private static final int TRACKED_MAX = 100_000;

    private final int max;
    private final InstantSource clock;
    private final Map<Object, Integer> counts = new HashMap<>();
    private long second;

    RateLimiter(int max, InstantSource clock) {
      this.max = max;
      this.clock = clock;
    }

    synchronized boolean tryAcquire(Object who) {
      long now = clock.millis() / 1_000;
      if (now != second) {
        second = now;
        counts.clear();
      }
      return counts.size() < TRACKED_MAX && counts.merge(who, 1, Integer::sum) <= max;
    }
  }
}

package io.swarmdns.admin.http;

import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.admin.rpc.ApiKeys;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.cluster.node.SwarmParts;
import io.swarmdns.zone.text.Prefix;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Finds out whose a request is. Nobody is ever locked out: secrets cannot be guessed, so a right
/// one passes whatever else has come from its address. Wrong ones are only made cheap. Thread-safe.
public final class KeyGate {

  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(KeyGate.class));

  private static final int STRANGERS_PER_SECOND = 10;
  private static final int QUESTIONS_PER_SECOND = 50;
  private static final long USE_MILLIS = Duration.ofHours(1).toMillis();
  private static final long NOTING_SECONDS = 5;

  private final SwarmParts swarm;
  private final ApiKeys keys;
  private final RequestRate ofKeys;
  private final RequestRate ofStrangers;
  private final RequestRate questions;

  /// Keys whose use is to be written down.
  private final Set<String> used = new HashSet<>();

  public KeyGate(SwarmParts swarm, int requestsPerSecond) {
    this.swarm = swarm;
    keys = new ApiKeys(swarm.settings(), swarm.random(), swarm.clock());
    ofKeys = new RequestRate(requestsPerSecond, swarm.clock());
    ofStrangers = new RequestRate(STRANGERS_PER_SECOND, swarm.clock());
    questions = new RequestRate(QUESTIONS_PER_SECOND, swarm.clock());
  }

  public ApiKeys keys() {
    return keys;
  }

  /// The key of a program or of a session.
  ///
  /// @throws ApiFailure 401 or 429
  public ApiKey admit(String secret, InetAddress client) {
    var key = valid(secret, client);
    if (key.getPurpose() == ApiKey.Purpose.LINK) {
      throw new ApiFailure(401, "that is a link, to be opened in a browser");
    }
    if (!ofKeys.allows(key.getName())) {
      throw new ApiFailure(429, "this key makes more requests than api.requests-per-second allows");
    }
    if (swarm.clock().millis() - key.getUsedMillis() > USE_MILLIS) {
      noteSoon(key.getName());
    }
    return key;
  }

  /// The key of any purpose.
  public ApiKey valid(String secret, InetAddress client) {
    var key = keys.find(secret).or(() -> justMade(secret, client));
    if (key.isPresent() && !keys.hasEnded(key.get())) {
      return key.get();
    }
    var why =
        key.map(ended -> "the key " + ended.getName() + " has ended")
            .orElse("no known key; see swarmctl api-key");
    if (!secret.isEmpty()) {
      LOG.warn("{} is refused by HTTP: {}", client.getHostAddress(), why);
    }
    throw new ApiFailure(401, why);
  }

  /// Counts work for somebody who is not known.
  ///
  /// @throws ApiFailure 429
  public void spend(InetAddress client) {
    if (!ofStrangers.allows(Prefix.around(client, client instanceof Inet4Address ? 32 : 64))) {
      throw new ApiFailure(429, "too many requests without a known key");
    }
  }

  /// A key that was made at another node may be on its way here.
  private Optional<ApiKey> justMade(String secret, InetAddress client) {
    if (secret.isEmpty()) {
      return Optional.empty(); // some clients show theirs only when they are asked for it
    }
    spend(client);
    try {
      if (ApiKeys.SECRET.matcher(secret).matches() && questions.allows(this)) {
        swarm.everywhere().catchUp();
      }
      return keys.find(secret);
    } catch (StatusRuntimeException e) {
      throw ApiFailure.of(e.getStatus()); // routers give up for good when told that theirs is wrong
    }
  }

  private synchronized void noteSoon(String name) {
    if (used.isEmpty()) {
      var _ =
          swarm
              .timer()
              .schedule(
                  () -> swarm.workers().execute(this::note), NOTING_SECONDS, TimeUnit.SECONDS);
    }
    used.add(name);
  }

  private void note() {
    List<String> names;
    synchronized (this) {
      names = used.stream().limit(500).toList();
      used.clear();
    }
    try {
      keys.used(names);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

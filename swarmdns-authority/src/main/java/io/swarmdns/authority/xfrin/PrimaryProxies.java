package io.swarmdns.authority.xfrin;

import io.grpc.Channel;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.TargetServer;
import io.swarmdns.authority.client.TransferFailed;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the route to a primary server: a direct connection, or another node as a proxy if the
/// server does not respond to this node. Blocks; thread-safe.
final class PrimaryProxies {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryProxies.class);

  /// How long a proxy node is used before a direct connection is tried again. A failed direct
  /// attempt can take about 15 seconds.
  private static final long PROXY_TTL_MILLIS = Duration.ofHours(1).toMillis();

  /// @param primary the primary server, with the route over which it responded
  record RoutedAnswer(TargetServer primary, DnsClient.SoaResponse answer) {}

  private record Proxy(String node, long untilMillis) {}

  private final Supplier<Map<String, Channel>> nodes;
  private final ExecutorService workers;
  private final DnsClient client;
  private final InstantSource monotonic;
  private final Map<ServerAddress, Proxy> proxies = new ConcurrentHashMap<>();

  /// @param nodes supplies the other live nodes that are allowed to act as a proxy, by name
  PrimaryProxies(
      Supplier<Map<String, Channel>> nodes,
      ExecutorService workers,
      DnsClient client,
      InstantSource monotonic) {
    this.monotonic = monotonic;
    this.nodes = nodes;
    this.workers = workers;
    this.client = client;
  }

  /// Returns the primary server, routed through the proxy node that last reached it. Returns the
  /// argument unchanged if no proxy is in use for that server.
  TargetServer withLastRoute(TargetServer primary) {
    return Optional.ofNullable(proxies.get(primary.address()))
        .filter(proxy -> monotonic.millis() < proxy.untilMillis())
        .map(proxy -> nodes.get().get(proxy.node()))
        .map(primary::via)
        .orElse(primary);
  }

  /// Queries a primary server for a zone's SOA record, through a proxy if necessary.
  ///
  /// @param known the primary server's serial for the local version, if there is one
  /// @throws NoResponseException if no node gets a response
  RoutedAnswer querySoa(TargetServer primary, DomainName origin, OptionalInt known)
      throws TransferFailed, InterruptedException {
    var usual = withLastRoute(primary);
    try {
      return tryRoute(usual, origin, known);
    } catch (NoResponseException e) {
      proxies.remove(primary.address());
      return usual.proxy().isPresent()
          ? querySoa(primary, origin, known)
          : findProxy(primary, origin, known, e);
    }
  }

  private RoutedAnswer tryRoute(TargetServer primary, DomainName origin, OptionalInt known)
      throws TransferFailed {
    return new RoutedAnswer(primary, client.querySoa(primary, origin, known));
  }

  /// Tries all proxy nodes in parallel, because each attempt runs until its timeout if the primary
  /// server is down.
  private RoutedAnswer findProxy(
      TargetServer primary, DomainName origin, OptionalInt known, NoResponseException noResponse)
      throws NoResponseException, InterruptedException {
    var attempts = new ArrayList<Callable<Map.Entry<String, RoutedAnswer>>>();
    nodes
        .get()
        .forEach((node, channel) ->
            attempts.add(() -> Map.entry(node, tryRoute(primary.via(channel), origin, known))));
    if (attempts.isEmpty()) {
      throw noResponse;
    }
    try {
      var first = workers.invokeAny(attempts);
      var proxy = new Proxy(first.getKey(), monotonic.millis() + PROXY_TTL_MILLIS);
      if (proxies.put(primary.address(), proxy) == null) {
        LOG.warn(
            "{}; using node {} as a proxy, because it can reach that primary server",
            noResponse.reason(),
            proxy.node());
      }
      return first.getValue();
    } catch (ExecutionException _) {
      throw noResponse;
    }
  }
}

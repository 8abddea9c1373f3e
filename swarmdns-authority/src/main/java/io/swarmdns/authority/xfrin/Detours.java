package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.NoResponseException;
import io.swarmdns.authority.client.PrimaryServer;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.TransferFailed;
import io.grpc.Channel;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.zone.name.DomainName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds a way to a primary: this node's own, or through another node where that is silent. Blocks;
/// thread-safe.
final class Detours {
  private static final Logger LOG = LoggerFactory.getLogger(Detours.class);

  /// After this the node's own way is tried again, which may take a quarter of a minute.
  private static final long KEPT_MILLIS = Duration.ofHours(1).toMillis();

  /// @param primary with the way on which it has answered
  record Reached(PrimaryServer primary, SoaCheck.Answer answer) {}

  private record Detour(String node, long untilMillis) {}

  private final Supplier<Map<String, Channel>> nodes;
  private final ExecutorService workers;
  private final DnsClient line;
  private final Map<ServerAddress, Detour> taken = new ConcurrentHashMap<>();

  /// @param nodes the other living nodes that may ask, by name
  Detours(Supplier<Map<String, Channel>> nodes, ExecutorService workers, DnsClient line) {
    this.nodes = nodes;
    this.workers = workers;
    this.line = line;
  }

  /// The primary with the way that has led to it last.
  PrimaryServer usual(PrimaryServer primary) {
    return Optional.ofNullable(taken.get(primary.address()))
        .filter(detour -> line.clock().millis() < detour.untilMillis())
        .map(detour -> nodes.get().get(detour.node()))
        .map(primary::via)
        .orElse(primary);
  }

  /// Asks which version of a zone the primary has.
  ///
  /// @throws NoResponseException when no node gets an answer
  Reached ask(PrimaryServer primary, DomainName origin) throws TransferFailed, InterruptedException {
    var usual = usual(primary);
    try {
      return reach(usual, origin);
    } catch (NoResponseException e) {
      taken.remove(primary.address());
      return usual.proxy().isPresent() ? ask(primary, origin) : search(primary, origin, e);
    }
  }

  private Reached reach(PrimaryServer primary, DomainName origin) throws TransferFailed {
    return new Reached(primary, new SoaCheck(line).ask(primary, origin));
  }

  /// All at once: a primary that is down keeps each of them waiting.
  private Reached search(PrimaryServer primary, DomainName origin, NoResponseException silence)
      throws NoResponseException, InterruptedException {
    var attempts = new ArrayList<Callable<Map.Entry<String, Reached>>>();
    nodes
        .get()
        .forEach((node, channel) ->
            attempts.add(() -> Map.entry(node, reach(primary.via(channel), origin))));
    if (attempts.isEmpty()) {
      throw silence;
    }
    try {
      var first = workers.invokeAny(attempts);
      var detour = new Detour(first.getKey(), line.clock().millis() + KEPT_MILLIS);
      if (taken.put(primary.address(), detour) == null) {
        LOG.warn("{}; {} reaches it, and asks for this node", silence.reason(), detour.node());
      }
      return first.getValue();
    } catch (ExecutionException _) {
      throw silence;
    }
  }
}

package io.swarmdns.peer.channel;

import io.swarmdns.system.ExceptionText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Resolves the host names of a cluster's nodes, and remembers their addresses for the times when
/// DNS fails. The cluster itself may serve these names, so it cannot rely on them after a power cut
/// (compare RFC 8767). An outdated address is safe, because TLS authenticates every peer, and a
/// node rejects the log messages that are addressed to another node.
///
/// The system's resolver has no deadline and cannot be interrupted. Each lookup therefore has its
/// own thread, and all callers share the running lookup of a name. Thread-safe.
public final class HostResolver {
  /// The resolver of this process. Like the JVM's own cache, it serves all connections.
  public static final HostResolver SYSTEM =
      new HostResolver(host -> List.of(InetAddress.getAllByName(host)), Timeouts.DEFAULT);

  /// The least recently used names beyond this number are forgotten.
  static final int NAMES_MAX = PeerChannels.CHANNELS_MAX;

  private final Lookup lookup;
  private final Timeouts timeouts;
  private final LinkedHashMap<String, Result> results = new LinkedHashMap<>();
  private final Map<String, RunningLookup> running = new HashMap<>();

  /// A source of addresses, which may block for any time.
  @FunctionalInterface
  public interface Lookup {
    List<InetAddress> addresses(String host) throws UnknownHostException;
  }

  /// The times for which callers wait, counted from the start of a lookup.
  ///
  /// @param unknown for a name without remembered addresses
  /// @param known for a name with remembered addresses
  /// @param failing for a name whose previous lookup has failed
  public record Timeouts(Duration unknown, Duration known, Duration failing) {
    /// The C library tries the second name server after five seconds.
    public static final Timeouts DEFAULT =
        new Timeouts(Duration.ofSeconds(6), Duration.ofSeconds(1), Duration.ofMillis(100));
  }

  /// @param addresses the result of the last successful lookup; empty if there has been none
  /// @param failure the reason why the last lookup has failed; empty if it has not failed
  public record Result(List<InetAddress> addresses, Optional<String> failure) {
    private static final Result NONE = new Result(List.of(), Optional.empty());

    public Result {
      addresses = List.copyOf(addresses);
    }
  }

  private record RunningLookup(CountDownLatch done, long deadlineNanos) {}

  public HostResolver(Lookup lookup, Timeouts timeouts) {
    this.lookup = lookup;
    this.timeouts = timeouts;
  }

  /// Returns the address that `host` spells, or empty if `host` is a name.
  public static Optional<InetAddress> literal(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Resolves a name or an IP address. The result has addresses, a failure, or both. Blocks for one
  /// of the [Timeouts] at most.
  public Result resolve(String host) {
    var literal = literal(host);
    if (literal.isPresent()) {
      return new Result(List.of(literal.get()), Optional.empty());
    }
    var started = start(host);
    try {
      var _ = started.done.await(started.deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return resultOf(host, started);
  }

  /// Returns the outcome of the last lookup of a name, without a new lookup.
  public synchronized Result last(String host) {
    return results.getOrDefault(host, Result.NONE);
  }

  /// Adds the addresses from an earlier process, unless the name has been resolved since.
  public synchronized void remember(String host, List<InetAddress> addresses) {
    var last = last(host);
    if (last.addresses.isEmpty()) {
      store(host, new Result(addresses, last.failure));
    }
  }

  /// Returns the last addresses of all names that have any.
  public synchronized Map<String, List<InetAddress>> remembered() {
    var all = new TreeMap<String, List<InetAddress>>();
    results.forEach((host, result) -> all.put(host, result.addresses));
    all.values().removeIf(List::isEmpty);
    return all;
  }

  private synchronized RunningLookup start(String host) {
    var current = running.get(host);
    if (current != null) {
      return current;
    }
    var started =
        new RunningLookup(new CountDownLatch(1), System.nanoTime() + timeout(host).toNanos());
    // A virtual thread would block its carrier in the C library.
    Thread.ofPlatform().daemon().name("host-lookup").start(() -> run(host, started));
    running.put(host, started);
    return started;
  }

  private Duration timeout(String host) {
    var last = last(host);
    if (last.failure.isPresent()) {
      return timeouts.failing;
    }
    return last.addresses.isEmpty() ? timeouts.unknown : timeouts.known;
  }

  private void run(String host, RunningLookup started) {
    try {
      finish(host, started, new Result(lookup.addresses(host), Optional.empty()));
    } catch (UnknownHostException | RuntimeException e) {
      finish(host, started, failed(host, ExceptionText.of(e).replace(host + ": ", "")));
    }
  }

  private synchronized void finish(String host, RunningLookup started, Result result) {
    store(host, result);
    running.remove(host);
    started.done.countDown();
  }

  private synchronized Result resultOf(String host, RunningLookup started) {
    if (started.done.getCount() > 0 && last(host).failure.isEmpty()) {
      store(host, failed(host, "the resolver does not respond"));
    }
    return last(host);
  }

  private Result failed(String host, String reason) {
    return new Result(last(host).addresses, Optional.of(reason));
  }

  private void store(String host, Result result) {
    results.putLast(host, result);
    if (results.size() > NAMES_MAX) {
      results.pollFirstEntry();
    }
  }
}

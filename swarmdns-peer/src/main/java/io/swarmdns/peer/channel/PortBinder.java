package io.swarmdns.peer.channel;

import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Binds a node's control port, peer port and log ports to its configured host.
///
/// A port is bound to the host's address, and a failure is an error. If the host is a name without
/// a usable address, the port falls back to the last resolved address, or else to the wildcard if
/// the [Scope] allows it. If the fallback fails too, the node runs without the port until [#retry]
/// succeeds. Thread-safe.
public final class PortBinder {
  private static final Logger LOG = LoggerFactory.getLogger(PortBinder.class);

  /// Debian's installer maps the machine's name to this address, which no other machine reaches.
  private static final InetAddress DEBIAN_LOOPBACK = InetAddress.ofLiteral("127.0.1.1");

  private static final InetAddress WILDCARD = new InetSocketAddress(0).getAddress();

  private final String host;
  private final Scope scope;
  private final HostResolver resolver;
  private final List<Port<?>> ports = new CopyOnWriteArrayList<>();

  /// The addresses to which a port may be bound.
  public enum Scope {
    /// The operator has restricted the listening address.
    HOST_ONLY,
    HOST_OR_WILDCARD
  }

  /// Starts a server on an address.
  @FunctionalInterface
  public interface ServerStarter<S> {
    S start(InetSocketAddress address) throws IOException;
  }

  /// The state of the ports as a whole.
  public sealed interface State {
    /// All ports are bound to the address of the host.
    record Bound() implements State {}

    /// Ports are bound to a fallback address, and the name still does not resolve.
    record Unresolved(InetAddress bound, String reason) implements State {}

    /// Ports are bound to a fallback address, but the name now resolves to another address.
    record Outdated(InetAddress bound, InetAddress resolved) implements State {}

    /// A port is not bound yet.
    record Unbound(String reason) implements State {}
  }

  /// @param host a host name or an IP address
  public PortBinder(String host) {
    this(host, Scope.HOST_ONLY, HostResolver.SYSTEM);
  }

  public PortBinder(String host, Scope scope, HostResolver resolver) {
    this.host = host;
    this.scope = scope;
    this.resolver = resolver;
  }

  public String host() {
    return host;
  }

  /// Starts a server now, or in a later [#retry] if no fallback address is available.
  ///
  /// @throws IOException if the host has a usable address, and the server cannot start there
  public <S> Port<S> bind(int number, ServerStarter<S> starter) throws IOException {
    var port = new Port<>(number, starter);
    var result = resolver.resolve(host);
    if (isUsable(result)) {
      port.start(result.addresses().getFirst());
    } else {
      port.tryToStart(result);
    }
    ports.add(port);
    return port;
  }

  /// Returns the address for a short-lived server, which cannot wait for a [#retry].
  ///
  /// @throws IOException if the port is not available
  public InetSocketAddress availableAddress(int number) throws IOException {
    return new InetSocketAddress(firstAvailable(resolver.resolve(host), number), number);
  }

  /// Resolves the host again if a port waits for that, and binds the unbound ports. Blocks.
  public void retry() {
    var state = state();
    if (state instanceof State.Unresolved || state instanceof State.Unbound) {
      var result = resolver.resolve(host);
      ports.forEach(port -> port.tryToStart(result));
    }
  }

  public State state() {
    var last = resolver.last(host);
    State state = new State.Bound();
    for (var port : ports) {
      var ofPort = port.state(last);
      if (ofPort instanceof State.Unbound) {
        return ofPort;
      }
      if (state instanceof State.Bound) {
        state = ofPort;
      }
    }
    return state;
  }

  private boolean isUsable(HostResolver.Result result) {
    return result.failure().isEmpty() && !isDebianEntry(result.addresses().getFirst());
  }

  private boolean isDebianEntry(InetAddress address) {
    return scope == Scope.HOST_OR_WILDCARD
        && address.equals(DEBIAN_LOOPBACK)
        && HostResolver.literal(host).isEmpty();
  }

  /// Returns the addresses to try, in order.
  private List<InetAddress> candidates(HostResolver.Result result) {
    var candidates = new ArrayList<InetAddress>();
    if (!result.addresses().isEmpty() && !isDebianEntry(result.addresses().getFirst())) {
      candidates.add(result.addresses().getFirst());
    }
    boolean needsWildcard = candidates.isEmpty() || result.failure().isPresent();
    if (needsWildcard && scope == Scope.HOST_OR_WILDCARD) {
      candidates.add(WILDCARD); // The last resolved address may have left this machine.
    }
    return candidates;
  }

  /// Tests the candidates with a plain socket, because a failed gRPC server keeps its resources.
  private InetAddress firstAvailable(HostResolver.Result result, int number) throws IOException {
    var candidates = candidates(result);
    if (candidates.isEmpty()) {
      throw new IOException(
          "cannot listen on TCP port %d, because %s does not resolve (%s)"
              .formatted(number, host, result.failure().orElse("")));
    }
    var failures = new ArrayList<String>();
    for (var candidate : candidates) {
      try (var socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(candidate, number));
        return candidate;
      } catch (IOException e) {
        failures.add(describe(candidate) + ": " + ExceptionText.of(e));
      }
    }
    throw new IOException(
        "cannot listen on TCP port " + number + " of " + String.join(", or of ", failures));
  }

  /// Describes a bound address for a message.
  public static String describe(InetAddress address) {
    return address.isAnyLocalAddress() ? "the wildcard address" : address.getHostAddress();
  }

  /// A port, and its server once the port is bound. Thread-safe.
  public final class Port<S> {
    private final int number;
    private final ServerStarter<S> starter;
    private volatile Optional<S> server = Optional.empty();
    private Optional<InetAddress> fallback = Optional.empty();
    private String failure = "";
    private boolean isReleased;

    private Port(int number, ServerStarter<S> starter) {
      this.number = number;
      this.starter = starter;
    }

    /// Returns the server, or empty while the port is not bound.
    public Optional<S> server() {
      return server;
    }

    /// Ends the retries, and returns the server, which the caller must close.
    public synchronized Optional<S> release() {
      isReleased = true;
      ports.remove(this);
      return server;
    }

    private void start(InetAddress address) throws IOException {
      server = Optional.of(starter.start(new InetSocketAddress(address, number)));
    }

    private synchronized void tryToStart(HostResolver.Result result) {
      if (isReleased || server.isPresent()) {
        return;
      }
      try {
        var address = firstAvailable(result, number);
        start(address);
        fallback = result.failure().map(_ -> address);
        LOG.info(
            "listening on TCP port {} of {} for {}, which {}",
            number,
            describe(address),
            host,
            result.failure().isPresent()
                ? "does not resolve"
                : "resolves to " + result.addresses().getFirst().getHostAddress());
      } catch (IOException e) {
        failure = ExceptionText.of(e);
      }
    }

    private synchronized State state(HostResolver.Result last) {
      if (server.isEmpty()) {
        return new State.Unbound(failure);
      }
      if (fallback.isEmpty()) {
        return new State.Bound();
      }
      if (last.failure().isPresent()) {
        return new State.Unresolved(fallback.get(), last.failure().get());
      }
      var current = candidates(last);
      return current.isEmpty() || current.contains(fallback.get())
          ? new State.Bound()
          : new State.Outdated(fallback.get(), current.getFirst());
    }
  }
}

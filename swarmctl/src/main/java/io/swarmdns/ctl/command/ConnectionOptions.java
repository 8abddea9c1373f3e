package io.swarmdns.ctl.command;

import io.swarmdns.ctl.connect.AdminSocketDiscovery;
import io.swarmdns.ctl.connect.ClientDefaults;
import io.swarmdns.ctl.connect.ClientDefaults.Value;
import io.swarmdns.ctl.connect.ClusterClient;
import io.swarmdns.ctl.connect.Endpoint;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/// The options that select the nodes and the administrator identity. The options are accepted
/// before or after the command name. Omitted values come from the environment, then from the
/// configuration file. If no node is specified anywhere, the local admin sockets are used.
public final class ConnectionOptions {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int SERVERS_MAX = 64;

  @Option(
      names = {"-s", "--server"},
      scope = ScopeType.INHERIT,
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "Node to connect to over TLS; requires an identity file. Separate several"
              + " nodes with commas: they are tried in order until one responds.")
  private List<String> servers = new ArrayList<>();

  @Option(
      names = "--socket",
      scope = ScopeType.INHERIT,
      paramLabel = "PATH",
      description = "Path of the admin socket of a node on this machine.")
  private @Nullable Path socket;

  @Option(
      names = {"-i", "--identity"},
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description =
          "Administrator identity file (private key and"
              + " certificates), as written by swarmctl admin create.")
  private @Nullable Path identity;

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "How long to wait for a response and to retry, such as 10s or 2m. Default: 30s.")
  private @Nullable Duration timeout;

  ClusterClient connect(ProcessContext context, ClientDefaults defaults) {
    return new ClusterClient(endpoints(context, defaults), identity(defaults), timeout(defaults));
  }

  private List<Endpoint> endpoints(ProcessContext context, ClientDefaults defaults) {
    if (!servers.isEmpty() && socket != null) {
      throw CommandFailure.usage("--server and --socket cannot be used together");
    }
    if (socket != null) {
      return List.of(new Endpoint.UnixSocket(socket));
    }
    if (!servers.isEmpty()) {
      return parsed(servers, "--server");
    }
    return configured(
            defaults.inEnvironment(ClientDefaults.Key.SERVER),
            defaults.inEnvironment(ClientDefaults.Key.SOCKET))
        .or(() ->
            configured(
                defaults.inFile(ClientDefaults.Key.SERVER),
                defaults.inFile(ClientDefaults.Key.SOCKET)))
        .orElseGet(() -> discoverSockets(context));
  }

  private static Optional<List<Endpoint>> configured(
      Optional<Value> server, Optional<Value> socket) {
    return server
        .map(found -> parsed(List.of(found.value().split(",", -1)), found.origin()))
        .or(() -> socket.map(found -> List.of(new Endpoint.UnixSocket(Path.of(found.value())))));
  }

  private static List<Endpoint> parsed(List<String> texts, String origin) {
    if (texts.size() > SERVERS_MAX) {
      throw CommandFailure.usage(origin + ": too many servers; the limit is " + SERVERS_MAX);
    }
    return texts.stream().map(text -> Endpoint.parse(text.strip(), origin)).toList();
  }

  private static List<Endpoint> discoverSockets(ProcessContext context) {
    List<Path> found =
        AdminSocketDiscovery.search(
            context.workingDirectory(), context.root(), context.environment());
    if (found.isEmpty()) {
      throw CommandFailure.unreachable(
          "no node was specified, and no admin socket was found on this machine; use"
              + " --server HOST:PORT with --identity FILE, or --socket PATH (see swarmctl --help)");
    }
    return found.stream().<Endpoint>map(Endpoint.UnixSocket::new).toList();
  }

  private Optional<Path> identity(ClientDefaults defaults) {
    return Optional.ofNullable(identity)
        .or(() -> defaults.of(ClientDefaults.Key.IDENTITY).map(found -> Path.of(found.value())));
  }

  /// Returns the value of `--timeout`, or empty if the option was not given.
  public Optional<Duration> givenTimeout() {
    return Optional.ofNullable(timeout);
  }

  private Duration timeout(ClientDefaults defaults) {
    if (timeout != null) {
      return timeout;
    }
    return defaults.of(ClientDefaults.Key.TIMEOUT).map(ConnectionOptions::duration).orElse(TIMEOUT);
  }

  private static Duration duration(Value found) {
    try {
      return new DurationConverter().convert(found.value());
    } catch (TypeConversionException e) {
      throw CommandFailure.usage(found.origin() + ": " + e.getMessage());
    }
  }
}

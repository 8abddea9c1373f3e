package io.swarmdns.cluster.node;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.cluster.storage.HostAddressFile;
import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps a node independent of DNS: stores the resolved addresses of the nodes' host names for the
/// next start, retries the names and ports that have failed, and reports the fallbacks in use. One
/// thread at a time calls [#check]; [#problems] is thread-safe.
final class HostNameMonitor {
  static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final int LISTED_NAMES_MAX = 3;

  private final HostAddressFile file;
  private final HostResolver resolver;
  private final PortBinder binder;
  private Map<String, List<InetAddress>> saved;
  private volatile List<String> unresolvedPeers = List.of();

  /// Passes the stored addresses to the resolver, so it must precede all ports and connections.
  HostNameMonitor(HostAddressFile file, HostResolver resolver, PortBinder binder) {
    this.file = file;
    this.resolver = resolver;
    this.binder = binder;
    saved = file.read();
    saved.forEach(resolver::remember);
  }

  /// Sends no queries while all names resolve. Blocks.
  ///
  /// @param liveHosts the hosts of the live members. The name of a stopped container often does not
  ///   resolve, which is no additional problem
  void check(Collection<String> liveHosts) throws IOException {
    binder.retry();
    var failing =
        liveHosts.stream()
            .filter(host -> !host.equals(binder.host()))
            .filter(host -> resolver.last(host).failure().isPresent())
            .distinct()
            .sorted()
            .toList();
    unresolvedPeers =
        PeerPoller.callAll(failing, host -> resolver.resolve(host).failure().map(_ -> host));
    save();
  }

  private void save() throws IOException {
    var current = resolver.remembered();
    if (!current.equals(saved)) {
      try {
        file.write(current);
      } catch (IOException e) {
        throw new IOException("cannot write " + file.path() + ": " + ExceptionText.of(e), e);
      }
      saved = current;
    }
  }

  List<Problem> problems() {
    var problems = new ArrayList<Problem>();
    ofOwnName().ifPresent(problems::add);
    ofPeers(unresolvedPeers).ifPresent(problems::add);
    return problems;
  }

  private Optional<Problem> ofOwnName() {
    var host = binder.host();
    return switch (binder.state()) {
      case PortBinder.State.Bound _ -> Optional.empty();
      case PortBinder.State.Unresolved(var bound, var reason) ->
          Optional.of(
              new Problem(
                  ProblemKind.HOST_NAME,
                  "this node's host name %s does not resolve (%s), so the node listens on %s"
                      .formatted(host, reason, PortBinder.describe(bound))));
      case PortBinder.State.Outdated(var bound, var resolved) ->
          Optional.of(
              new Problem(
                  ProblemKind.HOST_NAME,
                  "this node listens on %s, because its host name %s did not resolve at the time"
                      .formatted(PortBinder.describe(bound), host),
                  "Restart the node, so that it listens on " + PortBinder.describe(resolved)));
      case PortBinder.State.Unbound(var reason) ->
          Optional.of(
              new Problem(
                  ProblemKind.PORT_UNBOUND,
                  "this node has no usable address for its host name %s, and %s"
                      .formatted(host, reason)));
    };
  }

  private static Optional<Problem> ofPeers(List<String> hosts) {
    if (hosts.isEmpty()) {
      return Optional.empty();
    }
    var listed = String.join(", ", hosts.subList(0, Math.min(hosts.size(), LISTED_NAMES_MAX)));
    var more = hosts.size() > LISTED_NAMES_MAX ? " and others" : "";
    return Optional.of(
        new Problem(
            ProblemKind.HOST_NAME,
            "this node uses the last resolved addresses of %s%s, because their lookup fails"
                .formatted(listed, more)));
  }
}

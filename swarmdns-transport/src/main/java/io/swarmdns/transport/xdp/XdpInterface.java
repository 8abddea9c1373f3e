package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.transport.udp.NativeUdpListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The XDP program and the queues of one network interface. Logs each change between XDP and
/// sockets once. Not thread-safe.
final class XdpInterface implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(XdpInterface.class);

  private final NetworkLink attached;
  private final XdpFilter filter;
  private final List<NativeUdpListener> listeners;
  private final List<XdpQueue> queues = new ArrayList<>();
  private boolean isZeroCopy = true;
  private boolean isActive;
  private boolean isClosed;
  private String problem = "";

  /// Attaches to an interface. No query is redirected before the first [#refresh].
  ///
  /// @param loops the UDP sockets of each event loop; the queues are assigned in turn
  XdpInterface(String name, List<List<NativeUdpListener>> loops, UdpOptions options)
      throws IOException {
    listeners = loops.getFirst();
    attached = NetworkLink.read(name);
    int queueCount = attached.queueCount();
    filter = new XdpFilter(attached.index(), queueCount);
    try {
      for (int i = 0; i < queueCount; i++) {
        var socket = new XdpSocket(attached.index(), i, options);
        isZeroCopy &= socket.isZeroCopy();
        queues.add(new XdpQueue(socket, loops.get(i % loops.size())));
        queues.getLast().start();
        filter.setSocket(i, socket.fd().intValue());
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  int queueCount() {
    return queues.size();
  }

  /// Copies the current addresses, routes and neighbors to the program. After a failure, the
  /// sockets receive all queries until a later call succeeds.
  void refresh() {
    if (isClosed) {
      return;
    }
    try {
      updateFilter();
      if (!isActive) {
        LOG.info(
            "answering UDP queries through XDP on {} (queues: {}, mode: {})",
            attached.name(),
            queues.size(),
            isZeroCopy ? "zero-copy" : "copy");
      }
      isActive = true;
    } catch (IOException | RuntimeException e) {
      suspend(Objects.requireNonNullElse(e.getMessage(), e.toString()));
    }
  }

  private void updateFilter() throws IOException {
    var link = NetworkLink.read(attached.name());
    if (link.index() != attached.index()) {
      close();
      throw new IOException("the interface was replaced, so XDP requires a restart of the node");
    }
    var routes = new ReturnRoutes(link, KernelRoute.readAll(), link.neighbors());
    if (!routes.usesInterface()) {
      throw new IOException("the interface is down, or no route leads through it");
    }
    filter.setRoutes(routes.nextHops());
    filter.setListeners(destinations(routes.localAddresses(), link.mac()));
    // The kernel does not see the responses, so it would never notice that a gateway has changed.
    for (var gateway : routes.staleGateways()) {
      link.probe(gateway);
    }
  }

  private Map<InetSocketAddress, Long> destinations(List<InetAddress> local, long mac)
      throws IOException {
    var destinations = new HashMap<InetSocketAddress, Long>();
    for (var address : local) {
      var bits = ClientPrefix.of(address);
      for (var listener : listeners) {
        int port = listener.address().getPort();
        if (!listener.usesProxyProtocol() && listener.accepts(bits.high(), bits.low(), port)) {
          destinations.put(new InetSocketAddress(address, port), mac);
        }
      }
    }
    if (destinations.isEmpty()) {
      throw new IOException(
          "every listen address is loopback, link-local or unassigned, or uses the PROXY protocol");
    }
    return destinations;
  }

  private void suspend(String reason) {
    if (!isClosed && !stopRedirecting()) {
      close();
    }
    if (isActive || !reason.equals(problem)) {
      logFallback(attached.name(), reason);
    }
    isActive = false;
    problem = reason;
  }

  /// Returns whether the program now passes every frame to the kernel.
  private boolean stopRedirecting() {
    try {
      filter.setListeners(Map.of());
      return true;
    } catch (IOException e) {
      LOG.warn("detaching the XDP program from {}: {}", attached.name(), e.getMessage());
      return false;
    }
  }

  static void logFallback(String name, @Nullable String reason) {
    LOG.warn(
        "cannot use XDP on {}, using sockets instead: {}; see the requirements in docs/xdp.md",
        name,
        reason);
  }

  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    // Detaching resets some network cards, so the queues are drained first if possible.
    if (!stopRedirecting()) {
      filter.close();
    }
    queues.forEach(XdpQueue::stop);
    filter.close();
  }

  /// Returns the reason why the sockets answer instead.
  Optional<String> fallback() {
    return isActive ? Optional.empty() : Optional.of(attached.name() + ": " + problem);
  }
}

package io.swarmdns.transport.xdp;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.transport.udp.NativeUdpListener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Serves UDP through AF_XDP on the configured interfaces, and follows changes of the host's
/// network configuration. A failure is logged and leaves the queries to the UDP sockets.
/// Thread-safe.
public final class XdpFrontend implements AutoCloseable {
  private static final long POLL_MILLIS = 100;
  private static final String NO_RETRY = "; sockets are used until the next restart";

  /// Refreshes also run without a notification, to recover from transient failures.
  private static final int QUIET_POLLS_MAX = 100;

  /// Each refresh is followed by a pause this many times as long, which limits the cost of large,
  /// frequently changing tables.
  private static final int PAUSE_FACTOR = 9;

  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final List<XdpInterface> interfaces = new ArrayList<>();
  private final Netlink notifications;
  private final TaskMonitor health;
  private Optional<String> openFailure = Optional.empty();
  private final ScheduledExecutorService monitor =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("xdp-routes", true));
  private int quietPolls;
  private long pausedUntilNanos = System.nanoTime();

  private XdpFrontend(Netlink notifications, TaskMonitor health) {
    this.health = health;
    this.notifications = notifications;
  }

  /// Returns the running frontend; empty if no interface can use XDP.
  ///
  /// @param loops the UDP sockets of each event loop; empty unless the transport is native
  public static Optional<XdpFrontend> start(
      UdpOptions options, List<List<NativeUdpListener>> loops, TaskMonitor health) {
    try {
      if (loops.isEmpty()) {
        throw new IOException("XDP requires Linux and listen.transport 'native' or 'auto'");
      }
      var frontend = new XdpFrontend(Netlink.subscribe(), health);
      return frontend.open(options, new ArrayList<>(loops))
          ? Optional.of(frontend)
          : Optional.empty();
    } catch (IOException e) {
      XdpInterface.logFallback(String.join(", ", options.xdpInterfaces()), e.getMessage());
      health.failed(ExceptionText.of(e) + NO_RETRY);
      return Optional.empty();
    }
  }

  private synchronized boolean open(UdpOptions options, List<List<NativeUdpListener>> loops) {
    for (String name : new LinkedHashSet<>(options.xdpInterfaces())) {
      try {
        interfaces.add(new XdpInterface(name, loops, options));
        // The next interface starts with the first event loop that has fewer queues.
        Collections.rotate(loops, -interfaces.getLast().queueCount());
      } catch (IOException | RuntimeException e) {
        XdpInterface.logFallback(name, e.getMessage());
        openFailure = Optional.of(name + ": " + ExceptionText.of(e) + NO_RETRY);
        openFailure.ifPresent(health::failed);
      }
    }
    if (interfaces.isEmpty()) {
      close();
      return false;
    }
    interfaces.forEach(XdpInterface::refresh);
    var _ = monitor.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    return true;
  }

  private synchronized void poll() {
    long startNanos = System.nanoTime();
    if (monitor.isShutdown() || startNanos - pausedUntilNanos < 0) {
      return;
    }
    if (notifications.hasChanges() || ++quietPolls == QUIET_POLLS_MAX) {
      quietPolls = 0;
      interfaces.forEach(XdpInterface::refresh);
      openFailure
          .or(() -> interfaces.stream().flatMap(each -> each.fallback().stream()).findFirst())
          .ifPresentOrElse(health::failed, health::succeeded);
      long endNanos = System.nanoTime();
      pausedUntilNanos =
          endNanos + Math.min(PAUSE_NANOS_MAX, PAUSE_FACTOR * (endNanos - startNanos));
    }
  }

  /// Answers the queries already redirected and detaches the programs. Blocks, and must be called
  /// before the UDP sockets close. Idempotent.
  @Override
  public synchronized void close() {
    if (!monitor.isShutdown()) {
      monitor.shutdown();
      interfaces.forEach(XdpInterface::close);
      notifications.close();
    }
  }
}

package io.swarmdns.transport.probe;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.TargetCheck;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs health checks on one event loop, separate from those that answer queries. The loop starts
/// with the first check. Thread-safe.
public final class NettyCheckRunner implements CheckRunner {
  /// The prefix of the thread's name.
  public static final String THREAD_NAME = "health-checks";

  private static final int LOOKUPS_MAX = 256;
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

  private record Started(EventLoopGroup group, CheckSet checks) {}

  private final AddressGuard guard;
  private final TrustStore trust;
  private final HostResolver resolver;
  private final Function<Assignment, TargetCheck> details;
  private final Consumer<Report> reports;
  private final TaskMonitor monitor;
  private final Semaphore lookups = new Semaphore(LOOKUPS_MAX, true);
  private @Nullable Started started;
  private boolean closed;

  /// @param trust the CAs for TLS and HTTPS checks
  /// @param details returns the whole definition of an assigned check
  /// @param reports called on the event loop after every probe; must not block
  /// @param monitor reports a hung task while the event loop is blocked or has terminated
  public NettyCheckRunner(
      AddressGuard guard,
      TrustStore trust,
      HostResolver resolver,
      Function<Assignment, TargetCheck> details,
      Consumer<Report> reports,
      TaskMonitor monitor) {
    this.details = details;
    this.guard = guard;
    this.trust = trust;
    this.resolver = resolver;
    this.reports = reports;
    this.monitor = monitor;
  }

  @Override
  public synchronized void assign(Collection<Assignment> all) {
    if (closed || (started == null && all.isEmpty())) {
      return;
    }
    if (started == null) {
      started = start();
    }
    var checks = started.checks();
    var copy = List.copyOf(all);
    started.group().execute(() -> checks.assign(copy));
  }

  private Started start() {
    var group =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory(THREAD_NAME, true), SocketProber.ioHandlers());
    var loop = group.next();
    startHeartbeat(loop);
    var prober = new SocketProber(loop, new CertificateVerifier(trust, InstantSource.system()));
    var context =
        new RunningCheck.Context(loop, prober, guard, resolver, details, this::lookUp, reports);
    return new Started(group, new CheckSet(context));
  }

  /// The timeouts of the probes run on the event loop, so they cannot detect a stall of the loop.
  /// Instead, each heartbeat restarts the monitor's time limit, which other threads read.
  private void startHeartbeat(EventLoop loop) {
    Runnable heartbeat = () -> monitor.begin("an iteration of the event loop");
    heartbeat.run();
    long intervalNanos = HEARTBEAT_INTERVAL.toNanos();
    var _ =
        loop.scheduleWithFixedDelay(heartbeat, intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
  }

  private void lookUp(Runnable lookup) {
    Thread.startVirtualThread(() -> {
      lookups.acquireUninterruptibly();
      try {
        lookup.run();
      } finally {
        lookups.release();
      }
    });
  }

  /// Stops all checks before it closes their sockets, so that no target is reported as failed.
  @Override
  public synchronized void close() {
    if (started != null && !closed) {
      var group = started.group();
      assign(List.of());
      group.execute(() -> {
        var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
      });
    }
    closed = true;
  }
}

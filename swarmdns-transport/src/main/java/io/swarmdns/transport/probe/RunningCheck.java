package io.swarmdns.transport.probe;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.CheckRunner.Assignment;
import io.swarmdns.zone.steer.CheckRunner.Report;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.TargetCheck;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Probes one target at a fixed rate until it is stopped. Used only on the event loop.
///
/// Probes start one interval apart, however long they take, so a dead target is reported within
/// interval × fall + timeout. The check's ID determines the phase, which spreads the checks over
/// their intervals.
///
/// The target is not blamed for this node's delays. The timeout elapses in steps, each of which
/// starts when the previous one has run, so it grows while the event loop is overloaded. If the
/// loop stalls for half the timeout, a failure is discarded and the probe is repeated, because the
/// target may have given up waiting for the request.
final class RunningCheck {
  private static final int TIMEOUT_STEPS = 8;

  /// Phases are multiples of this time, so that one wake-up of the event loop starts many probes.
  /// In batches of 50, an HTTP probe took a third of the CPU time, and an HTTPS probe 55 %.
  private static final long PHASE_STEP_NANOS = Duration.ofMillis(100).toNanos();

  /// Resolvers shuffle their answers, but a check keeps to an address for as long as it works.
  private static final Comparator<InetAddress> ORDER =
      Comparator.comparing(InetAddress::getAddress, Arrays::compare);

  /// The services that all checks of a node share.
  record Context(
      EventExecutor loop,
      Prober prober,
      AddressGuard guard,
      HostResolver resolver,
      Function<Assignment, TargetCheck> details,
      Executor lookups,
      Consumer<Report> reports) {}

  private final Context context;
  private final Assignment assignment;
  private final HealthCheck check;
  private final Prober prober;
  private final TargetState state;
  private final TargetAddresses addresses;

  private @Nullable Future<?> timer;
  private @Nullable CompletableFuture<ProbeResult> probe;
  private long timerDueNanos;
  private long startNanos;
  private boolean stalled;
  private boolean stopped;

  /// Selects among the addresses of a host name: after a failure, the next address is probed.
  private int failures;

  RunningCheck(Context context, Assignment assignment) {
    this.context = context;
    this.assignment = assignment;
    check = assignment.check();
    state = new TargetState(assignment);
    var details = context.details().apply(assignment);
    prober =
        details.followsRedirects()
            ? new RedirectingProber(context.prober(), context.guard())
            : context.prober();
    addresses = new TargetAddresses(details, context.resolver(), context.lookups());
  }

  void start(long delayNanos) {
    schedule(this::resolve, Math.min(delayNanos, check.timing().interval().toNanos()));
  }

  void stop() {
    stopped = true;
    cancelTimer();
    if (probe != null) {
      probe.cancel(false);
    }
  }

  private void resolve() {
    startNanos = now();
    var _ = addresses.get().whenCompleteAsync((found, _) -> resolved(found), context.loop());
  }

  private void resolved(@Nullable List<InetAddress> found) {
    if (stopped) {
      return;
    }
    if (found == null) {
      finish(
          new ProbeResult.Inconclusive(
              "cannot resolve the host name; check alias.resolvers, and that the name is not private"));
    } else if (found.isEmpty()) {
      finish(new ProbeResult.Failed("the host name has no address"));
    } else {
      try {
        connect(found);
      } catch (RuntimeException e) {
        finish(new ProbeResult.Inconclusive("cannot start the check: " + ExceptionText.of(e)));
      }
    }
  }

  private void connect(List<InetAddress> found) {
    var allowed =
        found.stream().filter(address -> refusal(address).isEmpty()).sorted(ORDER).toList();
    if (allowed.isEmpty()) {
      // A zone-scoped key must not learn the addresses of internal names.
      finish(
          new ProbeResult.Refused(
              check.reach() == HealthCheck.Reach.PUBLIC_ONLY && addresses.isHostName()
                  ? "the host name has no address that a zone-scoped key may check"
                  : refusal(found.getFirst()).orElseThrow()));
      return;
    }
    var address = allowed.get(Math.floorMod(failures, allowed.size()));
    var started =
        prober.probe(check, assignment.target(), new InetSocketAddress(address, check.port()));
    probe = started;
    stalled = false;
    awaitTimeout(started, TIMEOUT_STEPS);
    var _ = started.thenAccept(this::probed);
  }

  private Optional<String> refusal(InetAddress address) {
    return context.guard().refusal(address, check.port(), check.reach());
  }

  private void awaitTimeout(CompletableFuture<ProbeResult> started, int steps) {
    if (steps == 0) {
      started.complete(
          new ProbeResult.Failed("timed out after " + check.timing().timeout().toMillis() + " ms"));
      return;
    }
    schedule(
        () -> {
          detectStall();
          awaitTimeout(started, steps - 1);
        },
        check.timing().timeout().toNanos() / TIMEOUT_STEPS);
  }

  private void detectStall() {
    stalled |= now() - timerDueNanos > check.timing().timeout().toNanos() / 2;
  }

  private void probed(ProbeResult result) {
    cancelTimer();
    detectStall();
    if (result instanceof ProbeResult.Failed && stalled) {
      schedule(this::resolve, 0);
    } else {
      finish(result);
    }
  }

  private void finish(ProbeResult result) {
    failures += result instanceof ProbeResult.Failed ? 1 : 0;
    long intervalNanos = check.timing().interval().toNanos();
    long phaseNanos =
        Math.floorMod(assignment.id(), intervalNanos) / PHASE_STEP_NANOS * PHASE_STEP_NANOS;
    long nextNanos =
        startNanos + intervalNanos - Math.floorMod(startNanos - phaseNanos, intervalNanos);
    schedule(this::resolve, Math.max(0, nextNanos - now()));
    context.reports().accept(state.record(result));
  }

  private void schedule(Runnable task, long delayNanos) {
    timerDueNanos = now() + delayNanos;
    timer = context.loop().schedule(task, delayNanos, NANOSECONDS);
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  private long now() {
    return context.loop().ticker().nanoTime();
  }
}

package io.swarmdns.transport.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.system.pki.TrustStore;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.steer.CheckRunner;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.TargetCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NettyCheckRunnerTest {
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  /// The host name resolves to no address, so the check opens no socket.
  private static final CheckRunner.Assignment CHECK =
      new CheckRunner.Assignment(
          7, HealthCheck.of(HealthCheck.Protocol.TCP, 80), "a.test.", CheckRunner.State.UNKNOWN);

  private final AtomicLong nowNanos = new AtomicLong();
  private final TaskMonitor monitor = new TaskMonitor("health checks", nowNanos::get);
  private final CompletableFuture<Boolean> blocked = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  /// Returns a runner that blocks its event loop in the first report.
  private NettyCheckRunner blockingRunner() throws IOException {
    return new NettyCheckRunner(
        new AddressGuard(List.of(), _ -> false),
        TrustStore.of(Optional.empty()),
        _ -> List.of(),
        each -> new TargetCheck(each.check(), each.target(), false, ""),
        _ -> {
          blocked.complete(true);
          released.join();
        },
        monitor);
  }

  @Test
  void aStalledEventLoopIsReportedUntilItContinues() throws IOException {
    try (var runner = blockingRunner()) {
      runner.assign(List.of(CHECK));
      Poll.until("the event loop is blocked", blocked::isDone);
      assertEquals(Optional.empty(), monitor.failure());

      nowNanos.addAndGet(MINUTE_NANOS);
      var cause = "an iteration of the event loop has not finished within 60 s";
      assertEquals(Optional.of(new TaskFailure("health checks", cause)), monitor.failure());

      released.complete(true);
      Poll.until("the failure has ended", () -> monitor.failure().isEmpty());
    } finally {
      released.complete(true);
    }
  }

  @Test
  void aRunnerWithoutChecksIsNotStalled() throws IOException {
    try (var runner = blockingRunner()) {
      runner.assign(List.of());
      nowNanos.addAndGet(MINUTE_NANOS);
      assertEquals(Optional.empty(), monitor.failure());
    }
  }
}

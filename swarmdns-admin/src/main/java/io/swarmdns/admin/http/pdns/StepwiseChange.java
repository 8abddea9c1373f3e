package io.swarmdns.admin.http.pdns;

import io.grpc.StatusRuntimeException;
import io.swarmdns.admin.http.ApiException;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.time.Duration;

/// Keeps a zone move from splitting a change that has several steps. The change is refused if the
/// zone is already moving, and is repeated after a move that begins between two steps.
record StepwiseChange(GroupContext rootGroup, ZoneId zone) {
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration WAIT_MAX = Duration.ofSeconds(30);

  /// The steps must be idempotent.
  @FunctionalInterface
  interface Steps {
    void run() throws IOException, InterruptedException;
  }

  void run(Steps steps) throws IOException, InterruptedException {
    var before = placement();
    if (isMoving()) {
      throw ApiException.of(ZoneMessages.moving(zone));
    }
    try {
      steps.run();
    } catch (ApiException | StatusRuntimeException e) {
      if (!rootGroup.tryCatchUp() || placement().equals(before)) {
        throw e;
      }
      long endNanos = System.nanoTime() + WAIT_MAX.toNanos();
      while (isMoving() && System.nanoTime() - endNanos < 0) {
        Thread.sleep(PAUSE);
      }
      steps.run();
    }
  }

  private PlacedZone placement() {
    return rootGroup.state().settings().placedZone(zone);
  }

  private boolean isMoving() {
    return rootGroup.state().settings().isMoving(zone);
  }
}

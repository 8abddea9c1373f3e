package io.swarmdns.admin;

import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/// The system clock with an offset. A negative offset counts as a step back.
final class OffsetClock extends AlwaysTrustedClock {
  private final AtomicLong aheadMillis;

  OffsetClock(AtomicLong aheadMillis) {
    super(() -> Instant.now().plusMillis(aheadMillis.get()));
    this.aheadMillis = aheadMillis;
  }

  @Override
  public NodeClock notBehind() {
    return new AlwaysTrustedClock(() -> Instant.now().plusMillis(Math.max(0, aheadMillis.get())));
  }
}

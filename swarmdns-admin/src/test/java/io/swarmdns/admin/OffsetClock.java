package io.swarmdns.admin;

import io.swarmdns.system.NodeClock;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/// The system clock with an offset. A negative offset counts as a step back.
record OffsetClock(AtomicLong aheadMillis) implements NodeClock {
  @Override
  public Instant instant() {
    return Instant.now().plusMillis(aheadMillis.get());
  }

  @Override
  public NodeClock notBehind() {
    return () -> Instant.now().plusMillis(Math.max(0, aheadMillis.get()));
  }
}

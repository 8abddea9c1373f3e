package io.swarmdns.system;

import java.time.Duration;

/// Pauses the calling thread. Production code uses `Thread::sleep`, and tests avoid the delay.
@FunctionalInterface
public interface Sleeper {
  void sleep(Duration duration) throws InterruptedException;
}

package org.apache.ratis.server.impl;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/// Wakes the thread that applies log entries. The original signal is lost unless that thread is
/// already waiting, so Ratis wakes the thread ten times per second, in every log. This signal is
/// remembered, which makes the polling unnecessary.
///
/// This class is in a Ratis package because it needs package-private access. It is specific to the
/// Ratis version in the root POM. Thread-safe.
public final class ApplySignal extends AwaitForSignal {
  /// Later versions warn when a final field is set (JEP 500), so they keep the polling.
  private static final int JAVA_MAX = 25;

  private static final long WAIT_SECONDS_MAX = 10;

  /// The first permit stands for a signal that was sent during the replacement.
  private final Semaphore signals = new Semaphore(1);

  private ApplySignal() {
    super("apply");
  }

  /// Replaces the signal. Returns false if the call must be repeated, because the server is still
  /// starting.
  public static boolean install(RaftServer.Division division) {
    if (Runtime.version().feature() > JAVA_MAX) {
      return true;
    }
    try {
      var field = StateMachineUpdater.class.getDeclaredField("awaitForSignal");
      field.setAccessible(true);
      var updater = ((RaftServerImpl) division).getState().getStateMachineUpdater();

      var original = (AwaitForSignal) field.get(updater);
      field.set(updater, new ApplySignal());
      original.signal();
      return true;
    } catch (IllegalStateException _) {
      // Ratis creates the thread after the server has entered the state RUNNING.
      return false;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Ratis has no field awaitForSignal", e);
    }
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean isSignalled = signals.tryAcquire(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    signals.drainPermits();
    return isSignalled;
  }

  @Override
  public void signal() {
    signals.release();
  }
}

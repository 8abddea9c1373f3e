package io.swarmdns.server.daemon;

import io.swarmdns.server.log.Logging;
import io.swarmdns.system.SystemCall;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Delivers SIGTERM, SIGINT and SIGHUP to the thread that runs the node. Thread-safe.
///
/// SIGTERM and SIGINT interrupt that thread, so that a long zone load does not delay the shutdown.
/// A second such signal halts the process immediately. SIGHUP stays pending until the thread calls
/// [#awaitHangup]: several SIGHUPs cause one reload, and a SIGHUP during a load causes a reload
/// afterwards.
///
/// SIGTERM is not handled with a shutdown hook, because the exit code would then be 143, and a
/// service manager could not distinguish an orderly shutdown from a crash.
public final class Signals {
  private static final int SIGHUP = 1;
  private static final int EXIT_FORCED = 130;
  private static final int EXIT_HUNG = 131;
  private static final Duration LOG_FLUSH_TIMEOUT = Duration.ofSeconds(3);

  private final Thread runner;
  private @Nullable String termination;
  private boolean hangup;
  private volatile Duration shutdownTimeout = ShutdownWatchdog.SHUTDOWN_TIMEOUT;

  /// @param runner the thread to interrupt
  public Signals(Thread runner) {
    this.runner = runner;
  }

  /// Installs the signal handlers. Without them, these signals would terminate the process.
  public void handle() {
    handle("TERM", this::terminateWithTimeout);
    handle("INT", this::terminateWithTimeout);
    handleHangup();
  }

  /// Extends the time after which a shutdown counts as hung.
  public void allowShutdownDelay(Duration delay) {
    shutdownTimeout = ShutdownWatchdog.SHUTDOWN_TIMEOUT.plus(delay);
  }

  void handleHangup() {
    if (!handle("HUP", _ -> hangup())) {
      stopIgnoringHangup();
      handle("HUP", _ -> hangup());
    }
  }

  /// Stops ignoring SIGHUP, so that the JVM can install a handler for it.
  ///
  /// The launcher ignores SIGHUP, as nohup does, so that an early reload request cannot kill the
  /// node. However, the JVM refuses to install a handler for an ignored signal. Restoring the
  /// default action is unsafe, because a SIGHUP would then terminate the process. This method
  /// therefore installs the C function `getpid` as a harmless temporary handler.
  private static void stopIgnoringHangup() {
    SystemCall.of("signal").call(SIGHUP, SystemCall.address("getpid"), 0);
  }

  /// Waits for SIGHUP.
  ///
  /// @throws InterruptedException if SIGTERM or SIGINT arrives, or has already arrived
  public synchronized void awaitHangup() throws InterruptedException {
    while (!hangup || termination != null) {
      if (termination != null) {
        throw new InterruptedException(termination);
      }
      wait();
    }
    hangup = false;
  }

  /// Returns the name of the signal that requested the shutdown, or null if there was none.
  public synchronized @Nullable String termination() {
    return termination;
  }

  private void terminateWithTimeout(String name) {
    ShutdownWatchdog.start(runner, shutdownTimeout, Signals::haltHungProcess);
    terminate(name);
  }

  /// Flushes the log output and halts the JVM. The flush has a timeout, because the cause of the
  /// hang could be that no process is reading the log output.
  private static void haltHungProcess() {
    try {
      var _ = Thread.ofPlatform().daemon().start(Logging::close).join(LOG_FLUSH_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Runtime.getRuntime().halt(EXIT_HUNG);
    }
  }

  synchronized void terminate(String name) {
    if (termination != null) {
      Runtime.getRuntime().halt(EXIT_FORCED); // second signal: do not wait for queries in flight
    }
    termination = name;
    runner.interrupt();
  }

  synchronized void hangup() {
    hangup = true;
    notifyAll();
  }

  /// Installs a handler with `sun.misc.Signal.handle`, the only Java API for signals. The call uses
  /// reflection because a direct call causes a compiler warning that cannot be suppressed.
  ///
  /// @return false if the signal is ignored and the handler was therefore not installed
  private static boolean handle(String name, Consumer<String> action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object handling =
          Proxy.newProxyInstance(
              Signals.class.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) -> {
                action.accept("SIG" + name);
                return null;
              });
      Object before =
          signal
              .getMethod("handle", signal, handler)
              .invoke(null, signal.getConstructor(String.class).newInstance(name), handling);
      return !handler.getField("SIG_IGN").get(null).equals(before);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "this Java runtime cannot install a handler for SIG" + name, e);
    }
  }
}

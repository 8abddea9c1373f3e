package io.swarmdns.server.daemon;

import io.swarmdns.server.log.Logging;
import io.swarmdns.system.SystemCall;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The signals that steer a running node, for the one thread that runs it.
///
/// SIGTERM and SIGINT interrupt that thread, so that a long load of zones does not hold up the end;
/// asked a second time, the process ends at once. SIGHUP waits until the thread asks for it: any
/// number of them become one reload, and one that comes during a load is done after it.
/// Thread-safe.
///
/// A shutdown hook would do for SIGTERM, but the exit code would then be 143: a supervisor could
/// not tell an orderly end from a crash.
public final class Signals {
  private static final int SIGHUP = 1;
  private static final int EXIT_FORCED = 130;
  private static final int EXIT_HUNG = 131;
  private static final Duration LOG_FLUSH_TIMEOUT = Duration.ofSeconds(3);

  private final Thread runner;
  private @Nullable String termination;
  private boolean hangup;

  /// @param runner the thread to interrupt
  public Signals(Thread runner) {
    this.runner = runner;
  }

  /// From now on the process's signals come here; by default they would end it.
  public void handle() {
    handle("TERM", this::terminateWithTimeout);
    handle("INT", this::terminateWithTimeout);
    handleHangup();
  }

  void handleHangup() {
    if (!handle("HUP", _ -> hangup())) {
      stopIgnoringHangup();
      handle("HUP", _ -> hangup());
    }
  }

  /// The launcher has SIGHUP ignored, so that a reload that is asked for before anybody can handle
  /// it does not end the node; nohup does, too. The JVM handles no signal that was ignored when it
  /// started. So it becomes one with a handler first: a function that does no harm, instead of the
  /// default, which would end the process if a signal came right then.
  private static void stopIgnoringHangup() {
    SystemCall.of("signal").call(SIGHUP, SystemCall.address("getpid"), 0);
  }

  /// Waits for SIGHUP.
  ///
  /// @throws InterruptedException when the node is to end, also if that was said before
  public synchronized void awaitHangup() throws InterruptedException {
    while (!hangup || termination != null) {
      if (termination != null) {
        throw new InterruptedException(termination);
      }
      wait();
    }
    hangup = false;
  }

  /// The signal that said the node is to end; null when none has come.
  public synchronized @Nullable String termination() {
    return termination;
  }

  private void terminateWithTimeout(String name) {
    ShutdownWatchdog.start(runner, ShutdownWatchdog.SHUTDOWN_TIMEOUT, Signals::haltHungProcess);
    terminate(name);
  }

  /// The log writes in the background, and what hangs may be its reader.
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
      Runtime.getRuntime().halt(EXIT_FORCED); // asked twice: do not wait for what is in flight
    }
    termination = name;
    runner.interrupt();
  }

  synchronized void hangup() {
    hangup = true;
    notifyAll();
  }

  /// `sun.misc.Signal.handle`. There is no other API for signals, and the compiler warns of this
  /// one in a way that cannot be turned off, so it is called by name.
  ///
  /// @return false when the signal is ignored, and stays so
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
      throw new IllegalStateException("this Java cannot handle SIG" + name, e);
    }
  }
}

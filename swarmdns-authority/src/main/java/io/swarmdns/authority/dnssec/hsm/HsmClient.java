package io.swarmdns.authority.dnssec.hsm;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.pkcs11.Pkcs11;
import io.swarmdns.system.pkcs11.Pkcs11Exception;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs operations on the HSM with a timeout. Connects on first use, and reconnects if the HSM has
/// ended the session. Thread-safe.
final class HsmClient {
  private static final Logger LOG = LoggerFactory.getLogger(HsmClient.class);

  /// The maximum number of concurrent HSM calls. Each uses a platform thread, because a virtual
  /// thread would block its carrier thread during the native call.
  private static final int THREADS_MAX = 8;

  private static final String NOT_CONFIGURED =
      "this node has no HSM configured: set signing.device-library in its swarmdns.yaml";

  private final Optional<HsmOptions> options;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS_MAX, Thread.ofPlatform().name("signing-device-", 0).daemon().factory());

  /// HSM calls hold the read lock. Reinitializing the PKCS #11 library takes the write lock,
  /// because no call is allowed to use the library at that time.
  private final ReentrantReadWriteLock library = new ReentrantReadWriteLock();

  private volatile @Nullable HsmConnection connection;

  /// The reason why there is no connection; empty if no attempt has failed.
  private volatile String warning;

  // Guarded by the write lock.
  private @Nullable Pkcs11 loaded;

  /// The last PIN that the HSM rejected. It is not retried, because repeated failures would lock
  /// the token.
  private byte @Nullable [] wrongPin;

  /// An operation on a connected HSM.
  @FunctionalInterface
  interface Operation<T> {
    T run(HsmConnection connection) throws Pkcs11Exception;
  }

  /// @param options empty if this node has no HSM configured
  HsmClient(Optional<HsmOptions> options) {
    this.options = options;
    warning = options.isEmpty() ? NOT_CONFIGURED : "";
  }

  /// Returns the reason why the HSM is unavailable; empty if the HSM is connected or has not been
  /// used yet.
  Optional<String> warning() {
    return connection == null
        ? Optional.of(warning).filter(reason -> !reason.isEmpty())
        : Optional.empty();
  }

  /// Tests the connection to the HSM without logging the result.
  ///
  /// @throws HsmException if the HSM cannot be used
  void check(Duration max) {
    var _ = callWithTimeout(max, this::connect);
  }

  /// Runs an operation on one of the HSM threads, and waits at most `max` for the result.
  ///
  /// @throws HsmException if the operation fails or times out
  <T> T call(Duration max, Operation<T> use) {
    try {
      return callWithTimeout(max, () -> runWithReconnect(use));
    } catch (HsmException.KeyNotFound e) {
      throw e;
    } catch (HsmException e) {
      if (!Thread.currentThread().isInterrupted()) {
        markUnavailable(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  private <T> T callWithTimeout(Duration max, Callable<T> task) {
    var answer = threads.submit(task);
    try {
      return answer.get(max.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case HsmException known -> known;
        case null -> new HsmException("the HSM call failed for an unknown reason");
        case Throwable cause -> new HsmException(ExceptionText.of(cause));
      };
    } catch (TimeoutException e) {
      answer.cancel(/* mayInterruptIfRunning= */ false);
      throw new HsmException("the HSM did not respond within " + max.toSeconds() + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HsmException("the HSM call was interrupted because the node is shutting down");
    }
  }

  private synchronized void markUnavailable(String reason) {
    if (connection != null || !reason.equals(warning)) {
      LOG.warn("the HSM is unavailable: {}", reason);
    }
    warning = reason;
    connection = null;
  }

  /// Runs an operation. If the operation fails, retries once on a new connection, because an HSM
  /// can end sessions at any time.
  private <T> T runWithReconnect(Operation<T> use) throws Pkcs11Exception {
    var now = ensureConnected(null);
    try {
      return runLocked(use);
    } catch (Pkcs11Exception e) {
      LOG.debug("reconnecting to the HSM after an error: {}", e.getMessage());
      var _ = ensureConnected(now);
      return runLocked(use);
    }
  }

  private <T> T runLocked(Operation<T> use) throws Pkcs11Exception {
    library.readLock().lock();
    try {
      var now = connection;
      if (now == null) {
        throw new HsmException("the HSM connection was dropped because a concurrent call failed");
      }
      return use.run(now);
    } finally {
      library.readLock().unlock();
    }
  }

  /// Returns the current connection, or opens a new one if there is none or it has failed.
  ///
  /// @param failed a connection that must not be reused; null if none has failed
  private HsmConnection ensureConnected(@Nullable HsmConnection failed) throws Pkcs11Exception {
    var now = connection;
    if (now != null && now != failed) {
      return now;
    }
    library.writeLock().lock();
    try {
      now = connection;
      if (now != null && now != failed) {
        return now; // Another thread has already reconnected.
      }
      connection = null; // Stays null if connecting fails.
      var next = connect();
      connection = next;
      warning = "";
      LOG.info("connected to the HSM");
      return next;
    } finally {
      library.writeLock().unlock();
    }
  }

  private HsmConnection connect() throws Pkcs11Exception {
    var config = options.orElseThrow(() -> new HsmException(NOT_CONFIGURED));
    byte[] pin = pin(config);
    if (Arrays.equals(pin, wrongPin)) {
      throw new HsmException(warning);
    }
    try {
      var functions = loaded == null ? Pkcs11.load(config.library()) : loaded;
      loaded = functions;
      return HsmConnection.open(functions, config.token(), pin);
    } catch (Pkcs11Exception e) {
      if (e.isPinError()) {
        wrongPin = pin;
        throw new HsmException(
            "the HSM rejected the PIN in "
                + config.pinFile()
                + " for token '"
                + config.token()
                + "'; correct the PIN in the file, and the login will be retried");
      }
      throw e;
    }
  }

  private static byte[] pin(HsmOptions config) {
    try {
      return TextFiles.readStrictly(config.pinFile()).strip().getBytes(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new HsmException(
          "cannot read the HSM PIN from " + config.pinFile() + ": " + ExceptionText.of(e));
    }
  }
}

package io.swarmdns.authority.dnssec.hsm;

import io.swarmdns.system.pkcs11.Pkcs11;
import io.swarmdns.system.pkcs11.Pkcs11Exception;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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

/// The way to a device: opens it when it is asked for something, and once more where it has ended
/// the conversation. Thread-safe.
final class DeviceLine {
  private static final Logger LOG = LoggerFactory.getLogger(DeviceLine.class);

  /// Conversations at once. Each has a thread of the system: a virtual one would keep a processor
  /// from all others while the device thinks.
  private static final int TOGETHER_MAX = 8;

  private static final String NONE =
      "this node has no device for keys: set signing.device-library in its swarmdns.yaml";

  private final Optional<DeviceOptions> options;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          TOGETHER_MAX, Thread.ofPlatform().name("signing-device-", 0).daemon().factory());

  /// Held for writing while the library begins anew: nothing else may use it then.
  private final ReentrantReadWriteLock library = new ReentrantReadWriteLock();

  private volatile @Nullable DeviceConnection connection;

  /// Why there is no connection; empty: nobody has tried.
  private volatile String trouble;

  // Guarded by the lock for writing.
  private @Nullable Pkcs11 loaded;

  /// That the device has refused: to try it again and again would lock the device.
  private byte @Nullable [] wrongPin;

  /// What the device is asked.
  @FunctionalInterface
  interface Use<T> {
    T of(DeviceConnection connection) throws Pkcs11Exception;
  }

  /// @param options empty: there is none
  DeviceLine(Optional<DeviceOptions> options) {
    this.options = options;
    trouble = options.isEmpty() ? NONE : "";
  }

  /// Why the device could not be used last; empty: it could, or nobody has tried.
  Optional<String> trouble() {
    return connection == null
        ? Optional.of(trouble).filter(why -> !why.isEmpty())
        : Optional.empty();
  }

  /// Tries whether the device can be used, and says nothing of it in the log.
  ///
  /// @throws DeviceFailure with what is wrong
  void check(Duration max) {
    var _ = answer(max, this::connect);
  }

  /// Asks the device, by a thread of its own.
  ///
  /// @throws DeviceFailure when it does not do it, with the reason
  <T> T ask(Duration max, Use<T> use) {
    try {
      return answer(max, () -> run(use));
    } catch (KeyMissing e) {
      throw e;
    } catch (DeviceFailure e) {
      if (!Thread.currentThread().isInterrupted()) {
        lose(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  private <T> T answer(Duration max, Callable<T> question) {
    var answer = threads.submit(question);
    try {
      return answer.get(max.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case DeviceFailure known -> known;
        case null -> new DeviceFailure("the device does not work");
        case Throwable cause -> new DeviceFailure(String.valueOf(cause.getMessage()));
      };
    } catch (TimeoutException e) {
      answer.cancel(/* mayInterruptIfRunning= */ false);
      throw new DeviceFailure("the device has not answered for " + max.toSeconds() + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DeviceFailure("the node is closing");
    }
  }

  private synchronized void lose(String why) {
    if (connection != null || !why.equals(trouble)) {
      LOG.warn("keys in the device cannot be used: {}", why);
    }
    trouble = why;
    connection = null;
  }

  /// Once more with a new connection where the old one does not do: devices end sessions, too.
  private <T> T run(Use<T> use) throws Pkcs11Exception {
    var now = connected(null);
    try {
      return locked(use);
    } catch (Pkcs11Exception e) {
      LOG.debug("the device is opened anew: {}", e.getMessage());
      var _ = connected(now);
      return locked(use);
    }
  }

  private <T> T locked(Use<T> use) throws Pkcs11Exception {
    library.readLock().lock();
    try {
      var now = connection;
      if (now == null) {
        throw new DeviceFailure("another question to the device has just failed");
      }
      return use.of(now);
    } finally {
      library.readLock().unlock();
    }
  }

  /// The connection, or another one.
  ///
  /// @param failed is of no use any more; null: none is known to have failed
  private DeviceConnection connected(@Nullable DeviceConnection failed) throws Pkcs11Exception {
    var now = connection;
    if (now != null && now != failed) {
      return now;
    }
    library.writeLock().lock();
    try {
      now = connection;
      if (now != null && now != failed) {
        return now; // another thread was faster
      }
      connection = null; // and so it stays if this fails
      var next = connect();
      connection = next;
      trouble = "";
      LOG.info("keys in the device can be used");
      return next;
    } finally {
      library.writeLock().unlock();
    }
  }

  private DeviceConnection connect() throws Pkcs11Exception {
    var how = options.orElseThrow(() -> new DeviceFailure(NONE));
    byte[] pin = pin(how);
    if (Arrays.equals(pin, wrongPin)) {
      throw new DeviceFailure(trouble);
    }
    try {
      var functions = loaded == null ? Pkcs11.load(how.library()) : loaded;
      loaded = functions;
      return DeviceConnection.open(functions, how.token(), pin);
    } catch (Pkcs11Exception e) {
      if (e.isOfPin()) {
        wrongPin = pin;
        throw new DeviceFailure(
            "the PIN in "
                + how.pinFile()
                + " is wrong for token '"
                + how.token()
                + "'; it is tried again once the file says another");
      }
      throw e;
    }
  }

  private static byte[] pin(DeviceOptions how) {
    try {
      return Files.readString(how.pinFile()).strip().getBytes(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new DeviceFailure("the PIN cannot be read from " + how.pinFile() + ": " + e);
    }
  }
}

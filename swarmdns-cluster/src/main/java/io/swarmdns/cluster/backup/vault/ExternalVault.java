package io.swarmdns.cluster.backup.vault;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A configured directory or bucket. It is opened on first use, and records the outcomes of
/// requests for its [VaultCheck]. Thread-safe.
final class ExternalVault implements Vault {
  private static final Duration SLOW_REQUEST = Duration.ofSeconds(15);

  /// A failed write is forgotten if nothing retries it, for example after a change of leader.
  private static final Duration FAILURE_LIFETIME = Duration.ofMinutes(1);

  private final String name;
  private final VaultPlace place;
  private final VaultPart part;
  private final LongSupplier nanoTime;
  private final Map<Thread, Long> requestNanos = new ConcurrentHashMap<>();
  private final AtomicBoolean hasFailed = new AtomicBoolean();

  private volatile Optional<FailedWrite> failedWrite = Optional.empty();

  private record FailedWrite(String cause, long nanos, boolean isRepeated) {}

  @FunctionalInterface
  private interface Request<T> {
    T send(OwnVault vault) throws IOException;
  }

  /// @param name see [VaultNames]
  ExternalVault(
      String name,
      VaultPlace place,
      ByteString cluster,
      Supplier<Settings> settings,
      LongSupplier nanoTime) {
    this.name = name;
    this.place = place;
    part = new VaultPart(name, place, cluster, settings);
    this.nanoTime = nanoTime;
  }

  String name() {
    return name;
  }

  VaultPlace place() {
    return place;
  }

  /// Returns this cluster's part of the vault.
  OwnVault open() throws IOException {
    return call(vault -> vault);
  }

  boolean isTopLevel() throws IOException {
    return call(_ -> part.isTopLevel());
  }

  private <T> T call(Request<T> request) throws IOException {
    requestNanos.put(Thread.currentThread(), nanoTime.getAsLong());
    try {
      if (place instanceof VaultPlace.Directory(var path) && !FileStatus.isDirectory(path)) {
        throw new IOException(
            "the directory does not exist; mount its file system, or create it there");
      }
      return request.send(part.open());
    } catch (IOException | RuntimeException e) {
      hasFailed.set(true);
      throw e instanceof IOException failure ? failure : new IOException(ExceptionText.of(e), e);
    } finally {
      requestNanos.remove(Thread.currentThread());
    }
  }

  /// Returns whether a request is slow, or has failed since the last call.
  boolean pollSuspicion() {
    return hasFailed.getAndSet(false)
        || requestNanos.values().stream()
            .anyMatch(start -> nanoTime.getAsLong() - start > SLOW_REQUEST.toNanos());
  }

  /// Reveals the failures that a probe cannot find, such as an exhausted quota.
  Optional<String> writeFailure() {
    return failedWrite
        .filter(FailedWrite::isRepeated)
        .filter(last -> nanoTime.getAsLong() - last.nanos() < FAILURE_LIFETIME.toNanos())
        .map(FailedWrite::cause);
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    return call(vault -> vault.list(start));
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return call(vault -> vault.has(name));
  }

  @Override
  public List<ObjectName> lacking(Collection<ObjectName> objects) throws IOException {
    return call(vault -> vault.lacking(objects));
  }

  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    return call(vault -> vault.read(name, bytesMax));
  }

  @Override
  public Optional<byte[]> readEarlierVersion(
      ObjectName name, int bytesMax, Predicate<byte[]> isGood) throws IOException {
    return call(vault -> vault.readEarlierVersion(name, bytesMax, isGood));
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    try {
      boolean isNew = call(vault -> write(vault, name, bytes));
      failedWrite = Optional.empty();
      return isNew;
    } catch (IOException e) {
      failedWrite =
          Optional.of(
              new FailedWrite(ExceptionText.of(e), nanoTime.getAsLong(), failedWrite.isPresent()));
      throw e;
    }
  }

  private static boolean write(OwnVault to, ObjectName name, byte[] bytes) throws IOException {
    try {
      return to.put(name, bytes);
    } catch (AccessDeniedException e) {
      to.checkWritable(); // Throws with the directory and its owner.
      throw e;
    }
  }
}

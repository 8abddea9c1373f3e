package io.swarmdns.server.geo;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.cluster.status.Metric;
import io.swarmdns.cluster.status.MetricSamples;
import io.swarmdns.cluster.status.MetricSource;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.steer.LocationTable;
import io.swarmdns.zone.text.SourceFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the node's locations in step with the file in `geo.database`. If the file cannot be
/// loaded, the previous contents stay in use. Thread-safe.
public final class GeoDatabase implements MetricSource {
  /// The interval at which [#reloadIfChanged] should be called.
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(GeoDatabase.class);

  private final Consumer<LocationTable> listener;
  private final BooleanSupplier isNeeded;
  private final GeoCache cache;
  private final InstantSource clock;
  private final AtomicLong failures = new AtomicLong();

  /// The fingerprint of the file at the last attempt to load it; null if no file is configured.
  private @Nullable SourceFile attempted;

  private volatile Optional<MmdbFile> inUse = Optional.empty();
  private volatile Optional<String> failure = Optional.empty();

  /// @param listener receives each new table
  /// @param isNeeded returns whether a zone on this node has geographic rules
  public GeoDatabase(
      GeoCache cache,
      Consumer<LocationTable> listener,
      BooleanSupplier isNeeded,
      InstantSource clock) {
    this.cache = cache;
    this.listener = listener;
    this.isNeeded = isNeeded;
    this.clock = clock;
  }

  /// Applies `geo.database`. Blocks while the file is loaded, which can take many seconds.
  public synchronized void configure(Optional<Path> file) {
    if (file.isEmpty()) {
      attempted = null;
      failure = Optional.empty();
      if (inUse.isPresent()) {
        inUse = Optional.empty();
        listener.accept(LocationTable.EMPTY);
      }
    } else if (failure.isPresent() || !SourceFile.look(file.get()).equals(attempted)) {
      load(file.get());
    }
  }

  /// Loads the file if it has changed since the last attempt. Blocks meanwhile.
  public synchronized void reloadIfChanged() {
    if (attempted != null && attempted.changed()) {
      load(attempted.path());
    }
  }

  private void load(Path file) {
    TaskMonitor.step("reading " + file);
    var source = SourceFile.look(file);
    attempted = source;
    try {
      var contents = cache.load(file);
      if (source.changed()) {
        throw new IOException(file + " was modified while it was being read");
      }
      listener.accept(contents.table());
      inUse = Optional.of(contents);
      failure = Optional.empty();
      LOG.info(
          "loaded the geolocation database {}: {}, {} locations, {} KiB of memory",
          file,
          contents.description(),
          contents.table().locationCount(),
          contents.table().sizeBytes() >> 10);
    } catch (IOException e) {
      String text = "cannot load the geolocation database: " + ExceptionText.of(e);
      failures.incrementAndGet();
      failure = Optional.of(text);
      LOG.error("{}; {}", text, consequence());
    }
  }

  private String consequence() {
    return inUse.isPresent()
        ? "the previous database stays in use"
        : "continent, country and subdivision conditions match no client";
  }

  /// Returns the text that identifies the database in use; empty if there is none.
  public String description() {
    return inUse.map(MmdbFile::description).orElse("");
  }

  public Optional<Problem> warning() {
    return failure
        .map(text -> new Problem(ProblemKind.GEO_FILE, text + "; " + consequence()))
        .or(this::missingDatabaseWarning);
  }

  private Optional<Problem> missingDatabaseWarning() {
    if (inUse.isPresent() || !isNeeded.getAsBoolean()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            ProblemKind.GEO_MISSING,
            "a steered record has geographic rules, but the node has no geolocation database; "
                + consequence()));
  }

  @Override
  public void collect(MetricSamples samples) {
    inUse.ifPresent(file ->
        samples.add(
            Metric.GEO_DATABASE_AGE, Duration.between(file.built(), clock.instant()).toSeconds()));
    samples.add(Metric.GEO_DATABASE_FAILURES, failures.get());
  }
}

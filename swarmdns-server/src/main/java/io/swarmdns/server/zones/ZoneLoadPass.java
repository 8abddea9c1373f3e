package io.swarmdns.server.zones;

import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.cache.ImageFile.StoredZone;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problem.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One load of the zone directory. Collects the zones from the loading threads, commits them to the
/// store, and builds the [LoadReport]. Not thread-safe.
final class ZoneLoadPass {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneLoadPass.class);
  private static final long PROGRESS_LOG_NANOS = TimeUnit.SECONDS.toNanos(2);

  // The minimum interval between commits during a load. Periodic commits let zones be served while
  // others are still loading. Each commit that adds zones copies the whole zone table, so the
  // interval is extended to at least ten times the duration of the last commit.
  private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int COMMIT_SHARE = 10;

  private final ZoneStore store;
  private final Supplier<ZoneFileLoader> loaders;
  private final Map<ZoneId, ZoneFileState> known;
  private final LongSupplier nanoTime;
  private final LoadReportBuilder builder;
  private long nextCommitNanos;
  private long nextLogNanos;
  private List<Pending> pending = new ArrayList<>();

  /// A loaded zone that awaits its commit. The store owns the zone version after the commit, so
  /// this record copies the values that are needed later. The record holds nothing else, because
  /// tens of thousands of zones can be pending.
  private record Pending(
      ZoneFileEntry file, ZoneVersion version, ZoneFileState known, int records) {
    static Pending of(ZoneFileEntry file, LoadedZone zone, ZoneVersion version) {
      var known = ZoneFileState.of(file, zone.files(), version.serial());
      return new Pending(file, version, known, version.recordCount());
    }
  }

  /// @param loaders supplies one loader per thread
  /// @param known the state of the served zones, which this pass updates
  ZoneLoadPass(
      ZoneStore store,
      Supplier<ZoneFileLoader> loaders,
      Map<ZoneId, ZoneFileState> known,
      LongSupplier nanoTime) {
    this.store = store;
    this.loaders = loaders;
    this.known = known;
    this.nanoTime = nanoTime;
    builder = new LoadReportBuilder(nanoTime);
    nextCommitNanos = builder.startedNanos() + COMMIT_NANOS;
    nextLogNanos = builder.startedNanos() + PROGRESS_LOG_NANOS;
  }

  /// Loads the files and publishes their zones.
  ///
  /// @throws InterruptedException if interrupted; zones that are already committed stay in service
  void load(Collection<ZoneFileEntry> files, int threadsMax) throws InterruptedException {
    int threads = Math.min(threadsMax, files.size());
    long bytes = files.stream().mapToLong(ZoneFileEntry::sizeBytes).sum();
    var progress = new LoadProgress(files.size(), bytes, threads, builder.startedNanos());
    try (var workers = new ZoneLoadThreads(loaders, files, threads, progress)) {
      for (int left = files.size(); left > 0; ) {
        var result = workers.poll();
        if (result.isPresent()) {
          left--;
          progress.finished(result.get().file(), addResult(result.get()));
        }
        tick(progress);
      }
      commit();
    } finally {
      pending.forEach(each -> each.version.release());
    }
  }

  /// Publishes each zone from the image cache if the zone's files have not changed.
  ///
  /// @param stored the cached zones; this method consumes one reference to each zone's memory
  ///   region
  void restore(Collection<StoredZone> stored, Map<ZoneId, ZoneFileEntry> files) {
    var restored =
        stored.parallelStream()
            .map(zone -> restored(zone, files.get(ZoneId.of(zone.origin()))))
            .flatMap(Optional::stream)
            .toList();
    var changes =
        restored.stream().<ZoneChange>map(zone -> new ZoneChange.Restore(zone.version)).toList();
    if (!changes.isEmpty() && store.commitInTurn(changes) instanceof Commit.Done) {
      restored.forEach(zone -> known.put(zone.id, zone.known));
    }
  }

  /// A zone restored from the image cache. The store owns the version after the commit.
  private record Restored(ZoneId id, ZoneVersion version, ZoneFileState known) {}

  private static Optional<Restored> restored(StoredZone zone, @Nullable ZoneFileEntry file) {
    var sources = SourceFileCodec.decode(zone.identity());
    if (file != null && !sources.isEmpty()) {
      var known = ZoneFileState.of(file, sources, zone.serial());
      if (known.isUpToDate(file)) {
        try {
          var version =
              ZoneVersion.ofImage(zone.region(), zone.address(), zone.length(), file.zone());
          return Optional.of(new Restored(file.zone(), version, known));
        } catch (IllegalArgumentException e) {
          LOG.warn(
              "cannot use the cached image of zone {}, loading the zone from its file: {}",
              zone.origin(),
              e.getMessage());
        }
      }
    }
    zone.region().release();
    return Optional.empty();
  }

  private void tick(LoadProgress progress) {
    long now = nanoTime.getAsLong();
    if (now - nextCommitNanos >= 0) {
      commit();
      long after = nanoTime.getAsLong();
      nextCommitNanos = after + Math.max(COMMIT_NANOS, COMMIT_SHARE * (after - now));
    }
    if (now - nextLogNanos >= 0) {
      LOG.info("{}", progress.line(now));
      nextLogNanos = now + PROGRESS_LOG_NANOS;
    }
  }

  /// Queues a loaded zone for commit, or records its failure. Returns the zone's number of records.
  private int addResult(LoadedFile file) {
    var zone = file.zone();
    builder.problems(zone);
    if (zone.version().isEmpty()) {
      failed(file.file(), LoadReportBuilder.firstError(file.file(), file.zone()));
      return 0;
    }
    boolean isPrivate = zone.version().get().isPrivate();
    if (isPrivate || SourceRecord.anyIn(zone.version().get())) {
      zone.version().get().release();
      var cause =
          LoadReportBuilder.error(
              file.file().path().toString(),
              isPrivate
                  ? "a zone that is served directly from its file cannot be private"
                  : "POOL, STEER, ALIAS and LUA records do not work in a zone that is served directly"
                      + " from its file, because the server must store the records derived from them",
              "move the file out of the zone directory, reload, and run: swarmctl zone import "
                  + ShellCommand.word(file.file().zone())
                  + " FILE");
      report(cause);
      failed(file.file(), cause);
      return 0;
    }
    var taken = Pending.of(file.file(), zone, zone.version().get());
    compareSerials(taken);
    pending.add(taken);
    return taken.records;
  }

  /// Warns if the zone has changed but its serial has not increased (RFC 1982). Secondary servers
  /// transfer a zone only after its serial increases (RFC 5936).
  private void compareSerials(Pending zone) {
    var before = known.get(zone.file.zone());
    int serial = zone.known.serial();
    if (before == null || SerialArithmetic.isAbove(serial, before.serial())) {
      return;
    }
    boolean same = serial == before.serial();
    if (same && isServed(zone.version)) {
      return; // only the file's metadata changed, for example its owner
    }
    report(
        new Problem(
            Severity.WARNING,
            zone.file.path().toString(),
            0,
            same
                ? "the zone has changed, but the SOA serial is still " + text(serial)
                : "the new SOA serial "
                    + text(serial)
                    + " is not greater than the previous serial "
                    + text(before.serial()),
            "increase the serial with every change, or"
                + " secondary servers will not transfer the zone"));
  }

  /// Returns whether the served version of the zone has the same content as `version`.
  private boolean isServed(ZoneVersion version) {
    var served = store.lease(version.id());
    if (served.isEmpty()) {
      return false;
    }
    try (var lease = served.get()) {
      return lease.get().digest().equals(version.digest());
    }
  }

  private static String text(int serial) {
    return Integer.toUnsignedString(serial);
  }

  private void commit() {
    var batch = pending;
    pending = new ArrayList<>();
    if (batch.isEmpty()) {
      return;
    }
    var changes =
        batch.stream().<ZoneChange>map(each -> new ZoneChange.Replace(each.version)).toList();
    switch (store.commitInTurn(changes)) {
      case Commit.Done() -> batch.forEach(this::onCommitted);
      case Commit.Refused(var refusal) -> {
        if (batch.size() == 1) {
          onRejected(batch.getFirst(), refusal.errors());
        } else {
          batch.forEach(this::commitSeparately);
        }
      }
    }
  }

  /// Reloads and commits a single zone. Used after a batch was rejected, because one invalid zone
  /// causes the whole batch to be rejected.
  private void commitSeparately(Pending zone) {
    var file = zone.file;
    var again = loaders.get().load(file.path(), file.zone().requireDefaultView(), _ -> {});
    again
        .version()
        .ifPresentOrElse(
            version -> {
              pending.add(Pending.of(file, again, version));
              commit();
            },
            () -> failed(file, LoadReportBuilder.firstError(file, again)));
  }

  private void onCommitted(Pending zone) {
    builder.loaded(zone.records);
    known.put(zone.file.zone(), zone.known);
  }

  private void onRejected(Pending zone, List<EditError> errors) {
    var file = zone.file;
    var causes =
        errors.stream()
            .map(error ->
                LoadReportBuilder.error(file.path().toString(), error.message(), error.advice()))
            .toList();
    causes.forEach(this::report);
    failed(file, causes.getFirst());
  }

  private void failed(ZoneFileEntry file, Problem cause) {
    builder.failed(file.zone(), cause);
    known.computeIfPresent(file.zone(), (_, before) -> before.asFailed());
  }

  /// Stops serving these zones.
  void remove(Collection<ZoneId> zones) {
    if (zones.isEmpty()) {
      return;
    }
    store.commitInTurn(zones.stream().<ZoneChange>map(ZoneChange.Remove::new).toList());
    zones.forEach(known::remove);
    builder.removed(zones.size());
  }

  /// Adds a problem to the report and logs it.
  void report(Problem problem) {
    builder.problem(problem);
  }

  LoadReport report(int unchanged) {
    return builder.report(unchanged);
  }
}

package io.swarmdns.server.querylog;

import io.swarmdns.server.config.LogSection.Format;
import io.swarmdns.server.config.QueryLogSection;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads records from the rings and writes them to the query log file. Runs in its own thread until
/// stopped.
final class QueryLogWriter implements Runnable {
  private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long WARN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int CHUNK_CHARS = 32 << 10;
  private static final Logger LOG = LoggerFactory.getLogger(QueryLogWriter.class);

  private final QueryLogSection settings;
  private final List<QueryLogRing> rings;
  private final QueryLogCounts counts;
  private final RotatingFile file;
  private final TaskMonitor monitor = new TaskMonitor("query log");
  private final StringBuilder lines = new StringBuilder(2 * CHUNK_CHARS);
  private long bufferedLines;
  private long second;
  private int linesThisSecond;
  private long warnedNanos = System.nanoTime() - WARN_INTERVAL_NANOS;
  private volatile boolean stopped;

  /// @param rings the rings to read; more may be added while the writer runs
  QueryLogWriter(QueryLogSection settings, List<QueryLogRing> rings, QueryLogCounts counts) {
    this.settings = settings;
    this.rings = rings;
    this.counts = counts;
    this.file =
        new RotatingFile(settings.file(), settings.fileSizeMaxBytes(), settings.filesKept());
  }

  /// Makes [#run] write the records that remain in the rings and then return.
  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    try (file) {
      while (!stopped) {
        if (!drain()) {
          LockSupport.parkNanos(IDLE_NANOS);
        }
      }
      drain();
    } catch (IOException e) {
      LOG.warn("cannot close the query log {}: {}", settings.file(), ExceptionText.of(e));
    }
  }

  /// Writes the records that are in the rings now. Returns false if all rings were empty.
  private boolean drain() {
    boolean any = false;
    for (var ring : rings) {
      // Limit the records per ring, so that a busy event loop cannot starve the others.
      for (int i = 0; i < QueryLogRing.CAPACITY; i++) {
        long record = ring.peek();
        if (record == 0) {
          break;
        }
        any = true;
        if (isWithinLimit()) {
          append(QueryLogRecord.read(record));
        } else {
          counts.limited().increment();
        }
        ring.release();
      }
    }
    flush();
    return any;
  }

  /// Applies the limit on lines per second. The limit is checked before a record is decoded, so
  /// that a query flood does not waste a core on lines that are dropped.
  private boolean isWithinLimit() {
    long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
    if (now != second) {
      second = now;
      linesThisSecond = 0;
    }
    if (linesThisSecond == settings.linesPerSecondMax()) {
      return false;
    }
    linesThisSecond++;
    return true;
  }

  private void append(LoggedQuery query) {
    if (settings.format() == Format.JSON) {
      query.appendJson(lines);
    } else {
      query.appendText(lines);
    }
    bufferedLines++;
    if (lines.length() >= CHUNK_CHARS) {
      flush();
    }
  }

  private void flush() {
    if (lines.isEmpty()) {
      return;
    }
    monitor.begin("a write to " + settings.file());
    try {
      file.write(lines.toString().getBytes(StandardCharsets.UTF_8));
      counts.written().add(bufferedLines);
    } catch (IOException e) {
      counts.failed().add(bufferedLines);
      monitor.failed("cannot write " + settings.file() + ": " + ExceptionText.of(e));
      warn(e);
    }
    monitor.end();
    lines.setLength(0);
    bufferedLines = 0;
  }

  private void warn(IOException e) {
    if (System.nanoTime() - warnedNanos >= WARN_INTERVAL_NANOS) {
      warnedNanos = System.nanoTime();
      LOG.warn(
          "cannot write the query log {}, dropping lines: {}",
          settings.file(),
          ExceptionText.of(e));
    }
  }

  Optional<TaskFailure> failure() {
    return monitor.failure();
  }
}

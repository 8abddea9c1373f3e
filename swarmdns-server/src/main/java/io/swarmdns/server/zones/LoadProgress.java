package io.swarmdns.server.zones;

import io.swarmdns.system.Plural;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Tracks the progress of loading zone files, for progress lines in the log. Each loading thread
/// has a number and writes only to the array slots with that number. Only the coordinating thread
/// may call [#finished] and [#line].
final class LoadProgress {
  private static final double MEBIBYTE = 1 << 20;

  private final int zones;
  private final long bytes;
  private final long startedNanos;
  private final AtomicReferenceArray<@Nullable ZoneFileEntry> current;
  private final AtomicLongArray currentBytes;
  private int zonesDone;
  private long bytesDone;
  private long recordsDone;

  /// @param zones the number of zones to load
  /// @param bytes the total size of their files
  /// @param nowNanos the current [System#nanoTime]
  LoadProgress(int zones, long bytes, int threads, long nowNanos) {
    this.zones = zones;
    this.bytes = bytes;
    this.startedNanos = nowNanos;
    this.current = new AtomicReferenceArray<>(threads);
    this.currentBytes = new AtomicLongArray(threads);
  }

  /// Records that a thread has started to read a file.
  void startFile(int thread, ZoneFileEntry file) {
    currentBytes.setOpaque(thread, 0);
    current.setOpaque(thread, file);
  }

  /// Records how many bytes a thread has read from its current file and the included files.
  void read(int thread, long bytesRead) {
    currentBytes.setOpaque(thread, bytesRead);
  }

  /// Records that a thread has finished reading its file.
  void endFile(int thread) {
    current.setOpaque(thread, null);
  }

  /// Counts a file as done, whether or not it loaded successfully.
  ///
  /// @param records the number of records in the zone; 0 if the file was rejected
  void finished(ZoneFileEntry file, long records) {
    zonesDone++;
    bytesDone += file.sizeBytes();
    recordsDone += records;
  }

  /// Returns a progress line such as `loaded 12 of 200 zones, 34 % of 1200 MiB at 85.0 MiB/s,
  /// 512000 records; reading example.org. (45 %)`. The line names the largest zone that is being
  /// read.
  String line(long nowNanos) {
    long reading = 0;
    ZoneFileEntry largest = null;
    long largestRead = 0;
    for (int thread = 0; thread < current.length(); thread++) {
      var file = current.getOpaque(thread);
      if (file == null) {
        continue;
      }
      long read = Math.min(file.sizeBytes(), currentBytes.getOpaque(thread));
      reading += read;
      if (largest == null || file.sizeBytes() > largest.sizeBytes()) {
        largest = file;
        largestRead = read;
      }
    }
    long read = bytesDone + reading;
    double seconds = Math.max(1, nowNanos - startedNanos) / (double) TimeUnit.SECONDS.toNanos(1);
    var line =
        String.format(
            Locale.ROOT,
            "loaded %d of %s, %d %% of %.0f MiB at %.1f MiB/s, %d records",
            zonesDone,
            Plural.of(zones, "zone"),
            percent(read, bytes),
            bytes / MEBIBYTE,
            read / MEBIBYTE / seconds,
            recordsDone);
    return largest == null
        ? line
        : line
            + "; reading "
            + largest.zone()
            + " ("
            + percent(largestRead, largest.sizeBytes())
            + " %)";
  }

  private static long percent(long part, long whole) {
    return whole == 0 ? 100 : 100 * part / whole;
  }
}

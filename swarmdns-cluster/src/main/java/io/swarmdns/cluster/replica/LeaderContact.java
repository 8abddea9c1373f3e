package io.swarmdns.cluster.replica;

import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Measures how long this node has had no contact with a leader, across restarts. Without a quorum,
/// a node that restarts every hour must not serve its old data forever.
///
/// While the node runs, time is measured with a monotonic clock. The result is saved in a file
/// together with the wall-clock time, so that downtime counts too. If the saved wall-clock time is
/// in the future, the clock was or is wrong. Only the monotonically measured part counts then, so
/// that part is stored separately. Thread-safe.
public final class LeaderContact {
  /// The interval between calls to [#save]. After a crash, the node overestimates the time since
  /// its last contact with a leader by at most this interval.
  public static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);

  /// Backward clock steps up to this size are treated as normal corrections.
  private static final Duration CLOCK_STEP_MAX = Duration.ofMinutes(2);

  /// The file format. The last number is the monotonically measured part of the time without
  /// contact; files of older versions lack this number.
  private static final Pattern CONTENT =
      Pattern.compile("silent ([0-9]{1,15}) at ([0-9]{1,15})(?: counted ([0-9]{1,15}))?");

  private static final Logger LOG = LoggerFactory.getLogger(LeaderContact.class);

  private final Path file;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final Instant started;
  private Silence previous;
  private long sinceNanos;
  private boolean failing;

  /// The time without contact with a leader.
  ///
  /// @param total includes the node's downtime, according to the wall clock
  /// @param measured only the time during which the node was running
  private record Silence(Duration total, Duration measured) {
    static final Silence NONE = new Silence(Duration.ZERO, Duration.ZERO);

    Silence plus(Duration more) {
      return new Silence(total.plus(more), measured.plus(more));
    }
  }

  /// Reads the saved state. If there is none, the time without contact starts now.
  ///
  /// @param nanoTime a monotonic clock
  public LeaderContact(Path file, InstantSource clock, LongSupplier nanoTime) {
    this.file = file;
    this.clock = clock;
    this.nanoTime = nanoTime;
    started = clock.instant();
    previous = read();
    sinceNanos = nanoTime.getAsLong();
  }

  private Silence read() {
    if (!Files.exists(file)) {
      return Silence.NONE;
    }
    try {
      var content = CONTENT.matcher(PrivateFiles.read(file).strip());
      if (content.matches()) {
        var all = Duration.ofSeconds(Long.parseLong(content.group(1)));
        var counted =
            content.group(3) == null
                ? Duration.ZERO
                : Duration.ofSeconds(Long.parseLong(content.group(3)));
        var away = Duration.ofMillis(clock.millis() - Long.parseLong(content.group(2)));
        if (away.plus(CLOCK_STEP_MAX).isNegative()) {
          LOG.warn(
              "the timestamp in {} is {} min in the future: the system clock was"
                  + " ahead then or is behind now. Counting only the {} s without a"
                  + " leader that were measured while the node was running",
              file,
              away.negated().toMinutes(),
              counted.toSeconds());
          return new Silence(counted, counted);
        }
        return new Silence(all.plus(away.isNegative() ? Duration.ZERO : away), counted);
      }
      LOG.warn(
          "{} is malformed (expected 'silent SECONDS at MILLIS');"
              + " the time without a leader is counted from now",
          file);
    } catch (IOException e) {
      LOG.warn(
          "cannot read the time of the last contact with a leader, so"
              + " the time without a leader is counted from now: {}",
          ExceptionText.of(e));
    }
    return Silence.NONE;
  }

  /// Returns the time at which the file was last written, or empty if it cannot be read.
  public static OptionalLong savedMillis(Path file) {
    try {
      var content = CONTENT.matcher(PrivateFiles.read(file).strip());
      return content.matches()
          ? OptionalLong.of(Long.parseLong(content.group(2)))
          : OptionalLong.empty();
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }

  /// Records that this node is in contact with a leader and has caught up with that leader.
  synchronized void recordContact() {
    previous = Silence.NONE;
    sinceNanos = nanoTime.getAsLong();
  }

  public synchronized Duration silence() {
    return currentSilence().total();
  }

  private synchronized Silence currentSilence() {
    var running = Duration.ofNanos(nanoTime.getAsLong() - sinceNanos);
    // A clock that was ahead at the start has overstated the downtime.
    boolean isCorrected = clock.instant().plus(CLOCK_STEP_MAX).isBefore(started);
    return (isCorrected ? new Silence(previous.measured(), previous.measured()) : previous)
        .plus(running);
  }

  /// Saves the time without contact. Blocks until the file is on disk.
  void save() {
    try {
      var now = currentSilence();
      PrivateFiles.write(
          file,
          "silent "
              + now.total().toSeconds()
              + " at "
              + clock.millis()
              + " counted "
              + now.measured().toSeconds()
              + "\n");
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("cannot save the time of the last contact with a leader: {}", ExceptionText.of(e));
      }
      failing = true;
      TaskMonitor.failRun(ExceptionText.of(e));
    }
  }
}

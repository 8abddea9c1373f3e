package io.swarmdns.cluster.clock;

import io.swarmdns.cluster.replica.LeaderContact;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the state of the [ClockMonitor] across restarts (docs/formats/clock.md). Thread-safe.
public final class ClockFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClockFile.class);
  private static final Pattern CONTENT =
      Pattern.compile("last (-?[0-9]{1,15}) expected (-?[0-9]{1,15}) probation ([0-9]{1,15})");

  private final Path file;
  private final Path leaderContact;
  private boolean isFailing;
  private volatile boolean isClosed;

  /// @param lastMillis the last reading of the clock
  /// @param expectedMillis the last trusted reading, plus the running time since
  public record State(long lastMillis, long expectedMillis, long probationMillis) {}

  public ClockFile(ClusterFiles files) {
    file = files.dataDirectory().resolve("clock");
    leaderContact = files.leaderContact();
  }

  /// Earlier releases recorded the time only with the last contact with a leader.
  Optional<State> read() {
    if (Files.exists(file)) {
      try {
        var content = CONTENT.matcher(PrivateFiles.read(file).strip());
        if (content.matches()) {
          return Optional.of(
              new State(
                  Long.parseLong(content.group(1)),
                  Long.parseLong(content.group(2)),
                  Long.parseLong(content.group(3))));
        }
        LOG.warn("{} is malformed, and will be replaced", file);
      } catch (IOException e) {
        LOG.warn("cannot read {}: {}", file, ExceptionText.of(e));
      }
    }
    return LeaderContact.savedMillis(leaderContact).stream()
        .mapToObj(millis -> new State(millis, millis, 0))
        .findAny();
  }

  /// Reads the state under the lock, so that an older state cannot overwrite a newer one.
  synchronized void write(Supplier<State> current) {
    if (isClosed) {
      return;
    }
    var state = current.get();
    try {
      PrivateFiles.write(
          file,
          "last %s expected %s probation %s\n"
              .formatted(state.lastMillis(), state.expectedMillis(), state.probationMillis()));
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) {
        LOG.warn(
            "cannot write {}, so the clock may be in doubt after a restart: {}",
            file,
            ExceptionText.of(e));
      }
      isFailing = true;
      TaskMonitor.failRun("cannot write " + file + ": " + ExceptionText.of(e));
    }
  }

  /// Ends the writes, before the data directory is unlocked.
  @Override
  public void close() {
    isClosed = true;
  }
}

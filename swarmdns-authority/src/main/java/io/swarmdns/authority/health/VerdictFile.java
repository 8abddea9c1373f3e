package io.swarmdns.authority.health;

import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ProblemMarkers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the verdicts across a restart. Each line has a check's ID in hexadecimal, `up` or `down`,
/// and the time of the last change in milliseconds since 1970. Thread-safe.
public final class VerdictFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VerdictFile.class);
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{16}) (up|down) ([0-9]{1,15})");

  public record SavedVerdict(boolean isUp, Instant since) {}

  private final Path file;
  private final AtomicReference<@Nullable Map<Long, SavedVerdict>> unsaved =
      new AtomicReference<>();
  private boolean isClosed;

  public VerdictFile(Path file) {
    this.file = file;
  }

  /// Returns no verdicts if the file is missing or damaged, because the checks will replace them.
  public Map<Long, SavedVerdict> read() {
    var verdicts = new HashMap<Long, SavedVerdict>();
    if (!Files.exists(file)) {
      return verdicts;
    }
    try {
      for (var text : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
        var line = LINE.matcher(text);
        if (!line.matches()) {
          throw new IOException("line " + (verdicts.size() + 1) + " is malformed");
        }
        var since = Instant.ofEpochMilli(Long.parseLong(line.group(3)));
        verdicts.put(
            HexFormat.fromHexDigitsToLong(line.group(1)),
            new SavedVerdict(line.group(2).equals("up"), since));
      }
      return verdicts;
    } catch (IOException e) {
      LOG.warn(
          "cannot read the states of pool targets from {}, so they are unknown until the targets"
              + " have been checked: {}",
          file,
          ExceptionText.of(e));
      return Map.of();
    }
  }

  /// Replaces the file in the background. Only the newest of several waiting versions is written.
  public void save(Map<Long, SavedVerdict> verdicts) {
    if (unsaved.getAndSet(verdicts) == null) {
      Thread.startVirtualThread(this::write);
    }
  }

  private synchronized void write() {
    var verdicts = unsaved.getAndSet(null);
    if (verdicts == null || isClosed) {
      return;
    }
    var text = new StringBuilder();
    verdicts.forEach((id, verdict) ->
        text.append(HexFormat.of().toHexDigits(id))
            .append(verdict.isUp() ? " up " : " down ")
            .append(verdict.since().toEpochMilli())
            .append('\n'));
    try {
      PrivateFiles.write(file, text.toString());
    } catch (IOException e) {

      LOG.warn(
          ProblemMarkers.RECURRING,
          "cannot save the states of pool targets in {}: {}",
          file,
          ExceptionText.of(e));
    }
  }

  /// Writes a waiting version, and ignores later ones. Blocks until the file is on disk.
  @Override
  public synchronized void close() {
    write();
    isClosed = true;
  }
}

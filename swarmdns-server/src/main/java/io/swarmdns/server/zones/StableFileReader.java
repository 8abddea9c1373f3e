package io.swarmdns.server.zones;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.check.ZoneFileLoader;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a zone file, and retries if the file changes during the read. Not thread-safe, like the
/// loader.
///
/// @param loader reads a file once
record StableFileReader(ZoneFileLoader loader) {
  /// The maximum number of attempts to read a file that keeps changing.
  private static final int ATTEMPTS_MAX = 3;

  private static final String ATOMIC_WRITE_ADVICE =
      "write the file under a temporary name and rename it, then reload";
  private static final Logger LOG = LoggerFactory.getLogger(StableFileReader.class);

  /// Reads a zone file. Failures are returned as problems in the result, not thrown.
  ///
  /// @param progress receives the number of bytes read; may throw a [CancellationException], which
  ///   is propagated
  /// @param serial maps the serial in the file's SOA record to the serial that the zone gets
  LoadedZone read(ZoneFileEntry file, LongConsumer progress, IntUnaryOperator serial) {
    try {
      for (int attempt = 1; ; attempt++) {
        var zone = loader.load(file.path(), file.zone().requireDefaultView(), progress, serial);
        if (zone.version().isEmpty() || zone.files().stream().noneMatch(SourceFile::changed)) {
          return zone;
        }
        // The result may mix old and new content or be incomplete, so discard it.
        zone.version().get().release();
        if (attempt == ATTEMPTS_MAX) {
          zone.problems()
              .error(
                  file.path().toString(),
                  0,
                  "the file kept changing while it was being read",
                  ATOMIC_WRITE_ADVICE);
          return new LoadedZone(Optional.empty(), zone.files(), zone.problems());
        }
      }
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException | Error e) {
      // A zone that is too large for this node, or that triggers a bug, must not prevent the other
      // zones from being served.
      LOG.error("cannot load zone file {}", file.path(), e);
      var problems = new Problems();
      problems.error(
          file.path().toString(), 0, "cannot load the zone file: " + ExceptionText.of(e), "");
      return new LoadedZone(Optional.empty(), List.of(SourceFile.look(file.path())), problems);
    }
  }
}

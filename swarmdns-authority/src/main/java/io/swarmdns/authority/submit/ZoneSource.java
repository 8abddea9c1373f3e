package io.swarmdns.authority.submit;

import io.swarmdns.zone.check.LoadedZone;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.function.IntUnaryOperator;
import java.util.function.LongConsumer;

/// The source of the zone file text for an import, such as a client or a file on disk. The source
/// is read once for each import attempt.
@FunctionalInterface
public interface ZoneSource {
  /// Reads and parses the zone file text. Errors in the text are reported in the result instead of
  /// being thrown.
  ///
  /// @param progress called periodically with the number of bytes read so far
  /// @param serial maps the SOA serial in the text to the serial that the zone gets
  /// @throws IOException if the text cannot be read
  LoadedZone load(ZoneId zone, LongConsumer progress, IntUnaryOperator serial) throws IOException;
}

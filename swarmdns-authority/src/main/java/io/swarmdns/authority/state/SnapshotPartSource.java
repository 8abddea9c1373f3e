package io.swarmdns.authority.state;

import io.swarmdns.proto.SnapshotPart;
import java.io.IOException;

/// Supplies the parts of a snapshot in sequence.
@FunctionalInterface
public interface SnapshotPartSource {
  /// Returns the next part. The last part is the trailer.
  ///
  /// @throws IOException if the part is damaged or missing
  SnapshotPart read() throws IOException;

  /// Skips the following parts of a zone stream, if that is cheaper than reading them.
  ///
  /// @return the number of skipped parts
  default long skipZoneStream() throws IOException {
    return 0;
  }
}

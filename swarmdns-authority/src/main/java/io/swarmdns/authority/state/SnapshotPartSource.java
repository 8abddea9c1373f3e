package io.swarmdns.authority.state;

import io.swarmdns.proto.SnapshotPart;
import java.io.IOException;

/// The parts of a snapshot, one after the other.
@FunctionalInterface
interface SnapshotPartSource {
  /// The next part; the last is the trailer.
  ///
  /// @throws IOException when it is damaged or not there
  SnapshotPart read() throws IOException;
}

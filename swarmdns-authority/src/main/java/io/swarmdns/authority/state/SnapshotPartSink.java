package io.swarmdns.authority.state;

import io.swarmdns.proto.SnapshotPart;
import java.io.IOException;

/// Takes the parts of a snapshot, one after the other.
@FunctionalInterface
interface SnapshotPartSink {
  void write(SnapshotPart part) throws IOException;
}

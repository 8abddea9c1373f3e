package io.swarmdns.authority.restore;

import io.swarmdns.authority.state.SnapshotFrames;
import io.swarmdns.authority.state.SnapshotPartSource;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotTrailer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/// Reads selected streams of a split snapshot ([SnapshotStreams]) as if they formed a complete
/// snapshot. The other streams are skipped without being read. Not thread-safe.
final class SnapshotPartFilter implements SnapshotPartSource {
  private final SnapshotFrames.Reader frames;
  private final Iterator<ArchivedStream> streams;
  private final Predicate<String> wanted;

  /// The offset at which the current stream ends.
  private long end;

  private long parts;
  private long zones;

  /// Creates a filter.
  ///
  /// @param all the concatenation of all streams
  /// @param wanted selects the streams to read, by name
  SnapshotPartFilter(List<ArchivedStream> streams, InputStream all, Predicate<String> wanted)
      throws IOException {
    this.streams = streams.iterator();
    this.wanted = wanted;
    frames = new SnapshotFrames.Reader(all);
  }

  @Override
  public SnapshotPart read() throws IOException {
    while (frames.bytes() >= end) {
      if (!streams.hasNext()) {
        return trailer();
      }
      var next = streams.next();
      end += next.getSize();
      if (next.getName().equals(SnapshotStreams.TAIL) || !wanted.test(next.getName())) {
        frames.skip(end - frames.bytes());
      }
    }
    var part = frames.read();
    parts++;
    zones += part.hasZone() ? 1 : 0;
    return part;
  }

  private SnapshotPart trailer() {
    return SnapshotPart.newBuilder()
        .setTrailer(SnapshotTrailer.newBuilder().setZones(zones).setParts(parts))
        .build();
  }

  /// Skips the rest of the current stream.
  void skipRest() throws IOException {
    frames.skip(end - frames.bytes());
  }
}

package io.swarmdns.authority.state;

import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotTrailer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/// Some streams of a snapshot that was taken apart ([SnapshotStreams]), as a snapshot of their own.
/// What is passed over is not read. Not thread-safe.
final class SnapshotPartFilter implements SnapshotPartSource {
  private final SnapshotFrames.Reader frames;
  private final Iterator<ArchivedStream> streams;
  private final Predicate<String> wanted;

  /// Where the stream at hand ends.
  private long end;

  private long parts;
  private long zones;

  /// @param all the streams, one after the other
  /// @param wanted tells by name which are to be read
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

  /// Passes over what is left of the stream at hand.
  void skipRest() throws IOException {
    frames.skip(end - frames.bytes());
  }
}

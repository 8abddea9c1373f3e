package io.swarmdns.authority.state;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZoneStore.Tombstone;
import io.swarmdns.proto.SnapshotDeletedZone;
import io.swarmdns.proto.SnapshotHeader;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotZone;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A snapshot of a placement group's state at one log index, ready to be written. It holds leases
/// on the zone versions and copies of the remaining state.
public record SnapshotWriter(
    SnapshotHeader header,
    Settings settings,
    Map<ByteString, RequestLedger.Outcome> requests,
    List<FrozenZone> zones,
    Map<ZoneId, Tombstone> deleted)
    implements LogSnapshot {
  /// The maximum number of zone stream bytes in one snapshot part.
  private static final int CHUNK_BYTES = 256 << 10;

  private record FrozenZone(Lease<ZoneVersion> version, VersionStamp stamp, ZoneHistory history) {}

  /// Captures the current state.
  static SnapshotWriter freeze(
      SnapshotHeader header,
      Settings settings,
      RequestLedger ledger,
      ZoneLedger zones,
      ZoneStore store) {
    var frozen = new ArrayList<FrozenZone>();

    Map<ZoneId, Tombstone> deleted;
    synchronized (zones) {
      zones
          .zones()
          .forEach((id, zone) ->
              frozen.add(
                  new FrozenZone(
                      store.lease(id).orElseThrow(), zone.stamp, zone.history.snapshot())));
      deleted = zones.copyTombstones();
    }
    var requests = new LinkedHashMap<>(ledger.all());
    return new SnapshotWriter(header, settings, requests, frozen, deleted);
  }

  Stream<ZoneVersion> versions() {
    return zones.stream().map(zone -> zone.version.get());
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    var frames = new SnapshotFrames.Writer(out);
    frames.write(SnapshotPart.newBuilder().setHeader(header).build());
    for (var setting : settings.all()) {
      frames.write(SnapshotPart.newBuilder().setSetting(setting).build());
    }
    for (var request : requests.entrySet()) {
      frames.write(
          SnapshotPart.newBuilder()
              .setRequest(request.getValue().message().setRequestId(request.getKey()))
              .build());
    }
    var pieces = new ChunkOutput(frames);
    for (var zone : zones) {
      write(zone, frames, pieces);
    }
    writeDeleted(deleted, frames);
    frames.writeTrailer(zones.size());
    frames.flush();
  }

  /// Writes only the given zones and their histories, without the other snapshot parts.
  public void writeZones(Set<ZoneId> wanted, SnapshotPartSink to) throws IOException {
    var pieces = new ChunkOutput(to);
    for (var zone : zones) {
      if (wanted.contains(zone.version.get().id())) {
        write(zone, to, pieces);
      }
    }
  }

  private static void write(FrozenZone zone, SnapshotPartSink frames, ChunkOutput pieces)
      throws IOException {
    var version = zone.version.get();
    frames.write(
        SnapshotPart.newBuilder()
            .setZone(
                SnapshotZone.newBuilder()
                    .setOverlay(version.isOverlay())
                    .setOrigin(ZoneMessages.zone(version.id()))
                    .setState(ZoneMessages.state(zone.stamp)))
            .build());
    CanonicalZoneWriter.write(version, pieces);
    pieces.end();
    write(zone.history, frames);
  }

  /// Writes deleted zones. The caller must hold references to their contents.
  public static void writeDeleted(Map<ZoneId, Tombstone> zones, SnapshotPartSink to)
      throws IOException {
    var pieces = new ChunkOutput(to);
    for (var zone : zones.entrySet()) {
      var tombstone = zone.getValue();
      var header =
          SnapshotDeletedZone.newBuilder()
              .setOrigin(ZoneMessages.zone(zone.getKey()))
              .setState(ZoneMessages.state(tombstone.stamp()));
      to.write(SnapshotPart.newBuilder().setDeletedZone(header).build());
      if (tombstone.content() != null) {
        CanonicalZoneWriter.write(tombstone.content(), pieces);
        pieces.end();
      }
      write(tombstone.history(), to);
    }
  }

  private static void write(ZoneHistory history, SnapshotPartSink frames) throws IOException {
    for (byte[] record : history.packed()) {
      frames.writeHistory(record);
    }
  }

  @Override
  public void close() {
    for (var zone : zones) {
      zone.version.close();
      zone.history.close();
    }
    deleted.values().forEach(Tombstone::release);
    deleted.clear(); // closing twice is harmless
  }

  /// Splits consecutive zone streams into snapshot parts, reusing one buffer. With many small
  /// zones, a separate buffer for each zone would allocate fifty times as much memory as the zones
  /// contain.
  private static final class ChunkOutput extends OutputStream {
    private final SnapshotPartSink frames;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int used;

    ChunkOutput(SnapshotPartSink frames) {
      this.frames = frames;
    }

    @Override
    public void write(int b) throws IOException {
      if (used == chunk.length) {
        writeChunk();
      }
      chunk[used++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int at = offset;
      int end = offset + length;
      while (at < end) {
        if (used == chunk.length) {
          writeChunk();
        }
        int count = Math.min(end - at, chunk.length - used);
        System.arraycopy(bytes, at, chunk, used, count);
        used += count;
        at += count;
      }
    }

    private void writeChunk() throws IOException {
      frames.write(
          SnapshotPart.newBuilder().setZoneStream(ByteString.copyFrom(chunk, 0, used)).build());
      used = 0;
    }

    /// Ends the current zone stream by writing the buffered bytes.
    void end() throws IOException {
      if (used > 0) {
        writeChunk();
      }
    }
  }
}

package io.swarmdns.authority.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.authority.state.SnapshotPartSink;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotZone;
import io.swarmdns.zone.canonical.SerialChange;
import io.swarmdns.zone.canonical.StreamedApex;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Assigns new SOA serials to zones while they are copied from one snapshot to another, and records
/// the restore in each zone's history. Only a zone's apex is buffered in memory, not the whole
/// zone. Not thread-safe.
final class SerialRaiser implements SnapshotPartSink {
  private static final int CHUNK_BYTES = 256 << 10;

  private final SnapshotPartSink out;
  private final RestoreOptions options;
  private final Predicate<ZoneId> isSignedHere;
  private final Predicate<ZoneId> hasPrimarySerial;
  private final List<ZoneId> skippedSigned = new ArrayList<>();
  private @Nullable CurrentZone zone;
  private long zoneCount;

  /// Creates a filter that writes to `out`.
  ///
  /// @param isSignedHere tests whether the cluster signs a zone, and will therefore re-sign its SOA
  ///   record
  /// @param hasPrimarySerial tests whether a zone is served with its primary server's serial. Such
  ///   a zone keeps its serial, because the next transfer would lower a raised serial again.
  SerialRaiser(
      SnapshotPartSink out,
      RestoreOptions options,
      Predicate<ZoneId> isSignedHere,
      Predicate<ZoneId> hasPrimarySerial) {
    this.hasPrimarySerial = hasPrimarySerial;
    this.isSignedHere = isSignedHere;
    this.out = out;
    this.options = options;
  }

  /// The zones that kept their serials because they are signed externally. Only the external signer
  /// can sign a changed SOA record.
  List<ZoneId> skippedSigned() {
    return skippedSigned;
  }

  /// The number of zones received so far.
  long zoneCount() {
    return zoneCount;
  }

  /// Processes the next snapshot part, which must belong to a zone.
  @Override
  public void write(SnapshotPart part) throws IOException {
    if (part.hasZone()) {
      end();
      zone = new CurrentZone(part.getZone());
      zoneCount++;
    } else if (zone == null) {
      throw new IOException(
          "unexpected snapshot part " + part.getPartCase() + " before the first zone");
    } else if (part.hasZoneStream()) {
      zone.write(part.getZoneStream());
    } else {
      zone.endStream();
      out.write(part);
    }
  }

  /// Finishes the current zone. Must be called after the last zone.
  void end() throws IOException {
    if (zone != null) {
      zone.endStream();
      // The record also makes the zone count as recently changed, so that the new cluster checks
      // the serials of the zone's secondary servers.
      out.write(SnapshotPart.newBuilder().setHistory(step(zone.message, zone.change)).build());
      zone = null;
    }
  }

  private HistoryRecord step(SnapshotZone before, Optional<SerialChange> change) {

    return HistoryRecord.newBuilder()
        .setBefore(before.getState())
        .setAfter(
            change.map(SerialChange::after).map(ZoneMessages::state).orElse(before.getState()))
        .setTimeMillis(options.timeMillis())
        .setAuthor(options.author())
        .setSource(Source.RESTORE)
        .setComment(options.comment())
        .setChanges(ZoneMessages.message(change.map(SerialChange::changes).orElse(List.of())))
        .build();
  }

  /// The state of the zone that is being copied.
  private final class CurrentZone {
    final SnapshotZone message;
    Optional<SerialChange> change = Optional.empty();

    /// The bytes of the zone stream that have not been written yet. The start of the stream is
    /// buffered until the apex is complete. After that, only the latest piece is buffered, because
    /// it might contain the stream's trailer.
    private ByteString buffered = ByteString.EMPTY;

    private boolean begun;
    private boolean ended;

    CurrentZone(SnapshotZone message) {
      this.message = message;
    }

    void write(ByteString piece) throws IOException {
      if (begun && piece.size() >= SerialChange.TRAILER_BYTES) {
        flush();
        buffered = piece;
        return;
      }
      buffered = buffered.concat(piece);
      if (!begun) {
        var apex = StreamedApex.read(buffered.asReadOnlyByteBuffer());
        if (apex.isPresent()) {
          begin(apex.get());
        }
      }
    }

    private void begin(StreamedApex apex) throws IOException {
      begun = true;
      var before = ZoneMessages.stamp(message.getState());
      var id = ZoneMessages.zone(message.getOrigin());
      boolean ownsSerial = !hasPrimarySerial.test(id);
      var keyOwner = message.getOverlay() ? ZoneId.of(id.origin()) : id;
      if (ownsSerial && apex.signed() && !isSignedHere.test(keyOwner)) {
        skippedSigned.add(id);
      } else if (ownsSerial && apex.soa().isPresent()) {
        int serial = options.serials().next(id, before.serial());
        var raised = new SerialChange(apex, before, serial);
        change = Optional.of(raised);
        byte[] bytes = buffered.toByteArray();
        raised.begin(bytes);
        buffered = UnsafeByteOperations.unsafeWrap(bytes);
      }
      var state = change.map(raised -> ZoneMessages.state(raised.after()));
      out.write(
          SnapshotPart.newBuilder()
              .setZone(message.toBuilder().setState(state.orElse(message.getState())))
              .build());
    }

    private void flush() throws IOException {
      change.ifPresent(raised -> raised.pass(buffered.asReadOnlyByteBuffer()));
      writeOut(buffered);
    }

    private void writeOut(ByteString bytes) throws IOException {
      for (int at = 0; at < bytes.size(); at += CHUNK_BYTES) {
        var piece = bytes.substring(at, Math.min(bytes.size(), at + CHUNK_BYTES));
        out.write(SnapshotPart.newBuilder().setZoneStream(piece).build());
      }
    }

    void endStream() throws IOException {
      if (ended) {
        return;
      }
      ended = true;
      if (!begun || buffered.size() < SerialChange.TRAILER_BYTES) {
        throw new IOException("a zone stream in the snapshot is truncated");
      }
      if (change.isPresent()) {
        byte[] bytes = buffered.toByteArray();
        change.get().end(bytes);
        buffered = UnsafeByteOperations.unsafeWrap(bytes);
      }
      writeOut(buffered);
      buffered = ByteString.EMPTY;
    }
  }
}

package io.swarmdns.authority.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.swarmdns.authority.state.SnapshotPartSink;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.SnapshotPart;
import io.swarmdns.proto.SnapshotZone;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.canonical.SerialChange;
import io.swarmdns.zone.canonical.StreamedApex;
import io.swarmdns.zone.canonical.StreamedZonemd;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.VersionStamp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Assigns new SOA serials to zones while they are copied from one snapshot to another, and records
/// the restore in each zone's history. Only a zone's apex is buffered in memory, not the whole
/// zone, unless its ZONEMD digest must be recomputed. Not thread-safe.
final class SerialRaiser implements SnapshotPartSink {
  private static final Logger LOG = LoggerFactory.getLogger(SerialRaiser.class);
  private static final int CHUNK_BYTES = 256 << 10;

  /// The size of the largest zone stream that is loaded to recompute its ZONEMD digest. A zone at
  /// the limit of [UnsignedZonemd] fits if its records average up to 1,600 bytes.
  static final int LOADED_BYTES_MAX = 16 << 20;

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
      out.write(SnapshotPart.newBuilder().setHistory(step(zone)).build());
      zone = null;
    }
  }

  private HistoryRecord step(CurrentZone copied) {
    return HistoryRecord.newBuilder()
        .setBefore(copied.message.getState())
        .setAfter(copied.after.getState())
        .setTimeMillis(options.timeMillis())
        .setAuthor(options.author())
        .setSource(Source.RESTORE)
        .setComment(options.comment())
        .setChanges(ZoneMessages.message(copied.changes))
        .build();
  }

  /// The start of a zone stream.
  private record Start(StreamedApex apex, StreamedZonemd zonemd) {
    /// Returns empty if more bytes are needed.
    static Optional<Start> read(ByteBuffer bytes) throws IOException {
      var zonemd = StreamedZonemd.read(bytes);
      return zonemd.isEmpty()
          ? Optional.empty()
          : Optional.of(new Start(StreamedApex.read(bytes).orElseThrow(), zonemd.get()));
    }
  }

  /// The state of the zone that is being copied.
  private final class CurrentZone {
    final SnapshotZone message;
    SnapshotZone after;
    List<RRsetChange> changes = List.of();

    private final ZoneId id;
    private Optional<Start> start = Optional.empty();
    private Optional<SerialChange> change = Optional.empty();

    /// The bytes of the zone stream that have not been written yet. The start of the stream is
    /// buffered until the apex is complete, or longer if a digest must be recomputed. After that,
    /// only the latest piece is buffered, because it might contain the stream's trailer.
    private ByteString buffered = ByteString.EMPTY;

    private boolean begun;
    private boolean ended;

    CurrentZone(SnapshotZone message) {
      this.message = message;
      after = message;
      id = ZoneMessages.zone(message.getOrigin());
    }

    void write(ByteString piece) throws IOException {
      if (begun && piece.size() >= SerialChange.TRAILER_BYTES) {
        flush();
        buffered = piece;
        return;
      }
      buffered = buffered.concat(piece);
      if (start.isEmpty()) {
        start = Start.read(buffered.asReadOnlyByteBuffer());
      }
      if (!begun
          && start.isPresent()
          && (!invalidatesZonemd(start.get()) || buffered.size() > LOADED_BYTES_MAX)) {
        begin(start.get());
      }
    }

    /// The digest of a signed zone is left to the signer.
    private boolean invalidatesZonemd(Start of) {
      return of.zonemd().rrset().isPresent()
          && of.apex().soa().isPresent()
          && !of.apex().signed()
          && !hasPrimarySerial.test(id);
    }

    private void begin(Start of) throws IOException {
      begun = true;
      boolean ownsSerial = !hasPrimarySerial.test(id);
      var keyOwner = message.getOverlay() ? ZoneId.of(id.origin()) : id;
      if (ownsSerial && of.apex().signed() && !isSignedHere.test(keyOwner)) {
        skippedSigned.add(id);
      } else if (ownsSerial && of.apex().soa().isPresent()) {
        raiseInStream(of);
      }
      out.write(SnapshotPart.newBuilder().setZone(after).build());
    }

    private void raiseInStream(Start of) {
      var before = ZoneMessages.stamp(message.getState());
      var removed = of.zonemd().rrset().filter(_ -> invalidatesZonemd(of));
      var raised = new SerialChange(of.apex(), before, nextSerial(), removed);
      change = Optional.of(raised);
      setResult(raised.changes(), raised.after());
      byte[] bytes = buffered.toByteArray();
      raised.begin(bytes);
      buffered = UnsafeByteOperations.unsafeWrap(bytes);
      if (removed.isPresent()) {
        buffered =
            buffered.substring(0, of.zonemd().from()).concat(buffered.substring(of.zonemd().to()));
        LOG.warn(
            "the ZONEMD record of {} is removed, because the zone is too large to recompute its digest",
            id);
      }
    }

    /// Writes the zone, whose whole stream is buffered, with a new serial and a new digest.
    private void raiseInMemory() throws IOException {
      var hasher = NameHash.random();
      var version = CanonicalZoneReader.read(buffered.newInput(), hasher, buffered.size());
      var stream = ByteString.newOutput();
      try {
        var result = RecoverySerials.raised(version, nextSerial());
        setResult(result.changes(), result.successor());
        version = SavedZone.edited(version, result.changes(), hasher);
        CanonicalZoneWriter.write(version, stream);
      } finally {
        version.release();
      }
      out.write(SnapshotPart.newBuilder().setZone(after).build());
      writeOut(stream.toByteString());
    }

    private int nextSerial() {
      return options.serials().next(id, message.getState().getSerial());
    }

    private void setResult(List<RRsetChange> made, VersionStamp stamp) {
      changes = made;
      after = message.toBuilder().setState(ZoneMessages.state(stamp)).build();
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
      if (start.isEmpty() || buffered.size() < SerialChange.TRAILER_BYTES) {
        throw new IOException("a zone stream in the snapshot is truncated");
      }
      if (!begun) {
        raiseInMemory();
        return;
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

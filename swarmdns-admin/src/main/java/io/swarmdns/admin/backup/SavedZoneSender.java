package io.swarmdns.admin.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.timed.PermanentState;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.peer.channel.ResponseStream;
import io.swarmdns.proto.SavedZonePiece;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.canonical.SerialChange;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/// Sends a zone from a backup as a zone stream that is ready to be imported. Blocks.
///
/// @param as the ID of the restored zone
/// @param now the cluster's current settings
record SavedZoneSender(
    ZoneId as, Settings now, NameHash hasher, ResponseStream<SavedZonePiece> responses) {

  /// Sends a zone without the cluster's signatures. An externally signed zone keeps its serial.
  void send(ZoneVersion zone, int highestSerial, Settings saved)
      throws IOException, InterruptedException {
    var restored =
        build(
            zone,
            saved.signedZone(zone.keyOwner()).isPresent() || isDerivedInPart(zone)
                ? Dnssec.OMITTED
                : Dnssec.KEPT);
    write(
        zone,
        restored,
        restored.isSigned() ? zone.serial() : SerialArithmetic.next(highestSerial),
        saved);
  }

  /// Sends a lost zone. The zone keeps its signatures if they are complete, so that the zone can be
  /// served even while its HSM is unavailable.
  void sendLost(ZoneVersion zone, int raisedSerial, Settings saved)
      throws IOException, InterruptedException {
    boolean wasUnsignedLater =
        saved.signedZone(as).isPresent()
            && now.signedZone(as).filter(it -> !it.getStripping()).isEmpty();
    var restored =
        build(zone, wasUnsignedLater || isDerivedInPart(zone) ? Dnssec.OMITTED : Dnssec.KEPT);
    write(
        zone,
        restored,
        RecoverySerials.controlsSerial(now, restored) ? raisedSerial : zone.serial(),
        saved);
  }

  private enum Dnssec {
    KEPT,
    OMITTED
  }

  /// Whether signatures cover records that the restore derives again.
  private static boolean isDerivedInPart(ZoneVersion zone) {
    return zone.isSigned()
        && (zone.isOverlay()
            || SourceRecord.anyIn(zone)
            || !AutomaticPtrs.sources(zone).isEmpty()
            || !AutomaticPtrs.owners(zone).isEmpty());
  }

  private ZoneVersion build(ZoneVersion zone, Dnssec dnssec) {
    if (!as.equals(zone.id()) && !TimedNotes.changes(zone.notes()).isEmpty()) {
      return buildPermanent(zone, dnssec);
    }
    return buildAsStored(zone, dnssec);
  }

  /// A copy has no timed changes, which would end its temporary states.
  private ZoneVersion buildPermanent(ZoneVersion zone, Dnssec dnssec) {
    var permanent = SavedZone.editedCopy(zone, List.of(), hasher);
    try {
      permanent = SavedZone.edited(permanent, PermanentState.changes(permanent, hasher), hasher);
      return buildAsStored(permanent, dnssec);
    } finally {
      permanent.release();
    }
  }

  private ZoneVersion buildAsStored(ZoneVersion zone, Dnssec dnssec) {
    return new SavedZone(zone, as)
        .build(
            (owner, type) ->
                dnssec == Dnssec.OMITTED && SigningPlan.isOurs(type, owner.equals(zone.origin())),
            hasher);
  }

  /// Takes over the caller's reference to `restored`.
  private void write(ZoneVersion zone, ZoneVersion restored, int serial, Settings saved)
      throws IOException, InterruptedException {
    var result = restored;
    try {
      if (serial != zone.serial()
          && SerialChange.result(result, serial) instanceof ZoneResult.Edited raised) {
        result = SavedZone.edited(result, raised.changes(), hasher);
      }
      if (now.isPrivate(zone.id()) || saved.isPrivate(zone.id())) {
        result = PrivacyMark.marked(result, hasher);
      }
      var first =
          SavedZonePiece.newBuilder()
              .setDeletedSteering(new DeletedSteering(saved, now).neededBy(zone, as));
      if (!AutomaticPtrs.sources(zone).equals(AutomaticPtrs.sources(result))) {
        first.addWarnings(
            as
                + " gets no automatic PTR records, because they depend on the zone name; see swarmctl zone ptr --help");
      }
      responses.sendBlocking(first.build());
      CanonicalZoneWriter.write(result, new PieceOutput(responses));
    } finally {
      result.release();
    }
  }

  private static final class PieceOutput extends OutputStream {
    private final ResponseStream<SavedZonePiece> responses;

    PieceOutput(ResponseStream<SavedZonePiece> responses) {
      this.responses = responses;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int at, int length) throws IOException {
      try {
        responses.sendBlocking(
            SavedZonePiece.newBuilder().setStream(ByteString.copyFrom(bytes, at, length)).build());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while sending a zone", e);
      }
    }
  }
}

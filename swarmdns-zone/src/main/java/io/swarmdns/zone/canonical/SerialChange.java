package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.PendingSerial;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Rewrites the SOA serial in a zone stream piece by piece, so that the stream can be of any size.
/// Call [#begin] with the start of the stream, [#pass] with every piece except the last, in order,
/// and [#end] with the last piece. Not thread-safe.
public final class SerialChange {
  /// The minimum length of the last piece, which must contain the whole trailer.
  public static final int TRAILER_BYTES = StreamLayout.TRAILER_BYTES;

  private final List<RRsetChange> changes = new ArrayList<>();
  private final List<Integer> soaSignaturesAt;
  private final int soaEnd;
  private final int serial;
  private final int removedRecords;
  private final VersionStamp after;
  private final CRC32C checksum = new CRC32C();

  /// Prepares the change of serial. The signatures of the SOA record are marked as expired, because
  /// the new serial invalidates them ([PendingSerial]). ZONEMD records are not updated.
  ///
  /// @param apex the apex of the zone, which must have an SOA record
  /// @param before the zone's serial and digest before the change
  public SerialChange(StreamedApex apex, VersionStamp before, int serial) {
    this(apex, before, serial, Optional.empty());
  }

  /// Prepares a change of serial that also removes the ZONEMD records at the apex. The caller omits
  /// their bytes ([StreamedZonemd]) from the pieces after it has called [#begin].
  public SerialChange(
      StreamedApex apex, VersionStamp before, int serial, Optional<RRsetData> zonemd) {
    var soa = apex.soa().orElseThrow();
    this.serial = serial;
    changes.add(new RRsetChange(apex.origin(), RrType.SOA, soa, Soa.withSerial(soa, serial)));
    soaSignaturesAt = apex.soaSignaturesAt();
    apex.signatures()
        .filter(_ -> apex.signed())
        .ifPresent(signatures ->
            changes.add(
                new RRsetChange(
                    apex.origin(),
                    RrType.RRSIG,
                    signatures,
                    PendingSerial.suspended(signatures, before.serial()))));
    zonemd.ifPresent(
        rrset -> changes.add(new RRsetChange(apex.origin(), RrType.ZONEMD, rrset, null)));
    removedRecords = zonemd.map(rrset -> rrset.records().size()).orElse(0);
    soaEnd = apex.soaEnd();
    after = new VersionStamp(serial, DigestSum.after(before.digest(), changes));
  }

  /// Returns the same change for a zone in memory, as a result that a zone store can apply. The
  /// ZONEMD records of an unsigned zone are recomputed or removed.
  ///
  /// @param zone a version with an SOA record, which the caller keeps alive during the call
  public static ZoneResult result(ZoneVersion zone, int serial) {
    var changes = new ArrayList<>(List.of(Soa.change(zone, serial).orElseThrow()));
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    var signatures = apex.ofType(RrType.RRSIG);
    if (signatures != null && zone.isSigned()) {
      changes.add(
          new RRsetChange(
              zone.origin(),
              RrType.RRSIG,
              signatures,
              PendingSerial.suspended(signatures, zone.serial())));
    }
    var all = UnsignedZonemd.completed(zone, changes);
    var after = new VersionStamp(serial, DigestSum.after(zone.digest(), all));
    return new ZoneResult.Edited(zone.id(), VersionStamp.of(zone), after, all);
  }

  /// Returns the RRset changes that the rewrite makes to the zone.
  public List<RRsetChange> changes() {
    return changes;
  }

  /// Returns the zone's serial and digest after the change.
  public VersionStamp after() {
    return after;
  }

  /// Patches the start of the stream in place. The array must contain all the bytes from which the
  /// [StreamedApex] was read.
  public void begin(byte[] beginning) {
    soaSignaturesAt.forEach(
        at -> PendingSerial.suspend(beginning, at, Soa.serial(beginning, soaEnd)));
    Soa.putSerial(beginning, soaEnd, serial);
  }

  /// Adds a piece to the stream's new checksum. The piece must already be patched.
  public void pass(ByteBuffer piece) {
    checksum.update(piece.duplicate());
  }

  /// Writes the new record count, digest and checksum into the trailer in the last piece of the
  /// stream.
  public void end(byte[] piece) {
    var bytes = ByteBuffer.wrap(piece);
    int countAt = piece.length - TRAILER_BYTES;
    int digestAt = countAt + Long.BYTES;
    int checksumAt = piece.length - Integer.BYTES;
    bytes.putLong(countAt, bytes.getLong(countAt) - removedRecords);
    bytes.put(digestAt, after.digest().bytes());
    checksum.update(piece, 0, checksumAt);
    bytes.putInt(checksumAt, (int) checksum.getValue());
  }
}

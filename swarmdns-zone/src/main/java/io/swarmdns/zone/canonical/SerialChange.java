package io.swarmdns.zone.canonical;

import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.VersionStamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Gives the zone in a stream another serial while the stream passes by, however large it is. The
/// pieces of the stream go through in their order: [#begin], [#pass] for each but the last, [#end].
/// Not thread-safe.
public final class SerialChange {
  /// What the last piece has at least.
  public static final int TRAILER_BYTES = StreamLayout.TRAILER_BYTES;

  /// What a signature's end is, as seconds, that is due to be made anew.
  private static final int EXPIRED_SECONDS = 1;

  private static final int EXPIRATION_AT = 8;

  private final List<RRsetChange> changes = new ArrayList<>();
  private final List<Integer> soaSignaturesAt;
  private final int soaEnd;
  private final int serial;
  private final VersionStamp after;
  private final CRC32C checksum = new CRC32C();

  /// Signatures of the SOA are over then: they were for another.
  ///
  /// @param apex of a zone with a SOA
  /// @param before what the zone is
  public SerialChange(StreamedApex apex, VersionStamp before, int serial) {
    var soa = apex.soa().orElseThrow();
    this.serial = serial;
    changes.add(new RRsetChange(apex.origin(), RrType.SOA, soa, Soa.withSerial(soa, serial)));
    soaSignaturesAt = apex.soaSignaturesAt();
    apex.signatures()
        .filter(_ -> apex.signed())
        .ifPresent(signatures ->
            changes.add(
                new RRsetChange(apex.origin(), RrType.RRSIG, signatures, expired(signatures))));
    soaEnd = apex.soaEnd();
    after = new VersionStamp(serial, DigestSum.after(before.digest(), changes));
  }

  private static RRsetData expired(RRsetData signatures) {
    var records = new ArrayList<byte[]>();
    for (byte[] signature : signatures.records()) {
      byte[] data = signature.clone();
      if (RRsetData.covered(data) == RrType.SOA) {
        ByteBuffer.wrap(data).putInt(EXPIRATION_AT, EXPIRED_SECONDS);
      }
      records.add(data);
    }
    return new RRsetData(signatures.ttlSeconds(), records);
  }

  /// What happens to the zone.
  public List<RRsetChange> changes() {
    return changes;
  }

  /// What the zone is then.
  public VersionStamp after() {
    return after;
  }

  /// Changes the beginning of the stream, as far as [StreamedApex] was read from it.
  public void begin(byte[] beginning) {
    Soa.putSerial(beginning, soaEnd, serial);
    soaSignaturesAt.forEach(
        at -> ByteBuffer.wrap(beginning).putInt(at + EXPIRATION_AT, EXPIRED_SECONDS));
  }

  /// Takes note of a piece, as it is now.
  public void pass(ByteBuffer piece) {
    checksum.update(piece.duplicate());
  }

  /// Changes the last piece of the stream.
  public void end(byte[] piece) {
    var bytes = ByteBuffer.wrap(piece);
    int digestAt = piece.length - TRAILER_BYTES + Long.BYTES;
    int checksumAt = piece.length - Integer.BYTES;
    bytes.put(digestAt, after.digest().bytes());
    checksum.update(piece, 0, checksumAt);
    bytes.putInt(checksumAt, (int) checksum.getValue());
  }
}

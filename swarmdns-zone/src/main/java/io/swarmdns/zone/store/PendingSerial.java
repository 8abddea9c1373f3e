package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/// A serial that a restore or recovery has raised in a signed zone, without access to the keys.
///
/// The stored zone has the new serial, so every later change continues from that serial. The SOA
/// signatures are suspended: they count as expired, and record the serial that they cover. Until
/// the signer replaces them, DNS clients get the former SOA record with its original signatures
/// ([ZoneVersion#served]). See docs/formats/zone-stream.md.
public final class PendingSerial {
  // Offsets in the RDATA of an RRSIG record (RFC 4034 §3.1).
  private static final int LABELS_AT = 3;
  private static final int TTL_AT = 4;
  private static final int VALIDITY_AT = 8;

  /// A flag in the Labels field. No name has more than 127 labels.
  private static final int SUSPENDED = 0x80;

  private PendingSerial() {}

  /// Suspends a signature in place, if it covers the SOA record and is not suspended yet.
  ///
  /// @param at the offset of the RDATA
  /// @param serial the serial that the signature covers
  public static void suspend(byte[] bytes, int at, int serial) {
    var signature = ByteBuffer.wrap(bytes, at, bytes.length - at).slice();
    if (signature.getShort(0) == RrType.SOA && (signature.get(LABELS_AT) & SUSPENDED) == 0) {
      toggle(signature, serial);
    }
  }

  /// Returns the signatures of an apex, with those of the SOA record suspended.
  public static RRsetData suspended(RRsetData signatures, int serial) {
    var records = signatures.records().stream().map(byte[]::clone).toList();
    records.forEach(data -> suspend(data, 0, serial));
    return new RRsetData(signatures.ttlSeconds(), records);
  }

  /// Inverts the flag, and exchanges the inception and the expiration.
  private static void toggle(ByteBuffer signature, int ttlField) {
    signature.put(LABELS_AT, (byte) (signature.get(LABELS_AT) ^ SUSPENDED));
    signature.putInt(TTL_AT, ttlField);
    signature.putLong(VALIDITY_AT, Long.rotateLeft(signature.getLong(VALIDITY_AT), Integer.SIZE));
  }

  /// Derives [ZoneVersion#served] for a version that is about to be published.
  static void prepare(ZoneVersion zone, NameHash hasher) {
    if (!zone.isSigned()) {
      return;
    }
    long first =
        RRset.signatures(OwnerNode.rrset(zone.apex(), RrType.SOA)) + RRsetData.HEADER_BYTES;
    if ((Memory.getByte(first + LABELS_AT) & SUSPENDED) == 0
        || Memory.getInt(first + VALIDITY_AT) - Memory.getInt(first + VALIDITY_AT + Integer.BYTES)
            >= 0) {
      return;
    }
    var soa = Soa.change(zone, Memory.getInt(first + TTL_AT)).orElseThrow();
    int ttlSeconds = Objects.requireNonNull(soa.after()).ttlSeconds();
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    var stored = Objects.requireNonNull(apex.ofType(RrType.RRSIG));
    var records = stored.records().stream().map(byte[]::clone).toList();
    records.stream()
        .filter(data -> RRsetData.covered(data) == RrType.SOA)
        .forEach(data -> toggle(ByteBuffer.wrap(data), ttlSeconds));
    var signatures =
        new RRsetChange(
            zone.origin(), RrType.RRSIG, stored, new RRsetData(stored.ttlSeconds(), records));
    zone.serveAs(ZoneEditor.branch(zone, List.of(soa, signatures), new Workbench(hasher)));
  }
}

package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTable;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// Rewrites a zone's content for use under a different zone name. Every name at or below the old
/// apex is moved to the new apex, both in owner names and in RDATA.
///
/// @param from the original zone name
/// @param to the new zone name
public record MovedApex(DomainName from, DomainName to) {
  /// The DNSSEC and ZONEMD record types, which are tied to the old names and would be invalid in
  /// the new zone.
  private static final Set<Integer> BOUND_TO_NAMES =
      Set.of(
          RrType.DS,
          RrType.RRSIG,
          RrType.NSEC,
          RrType.DNSKEY,
          RrType.NSEC3,
          RrType.NSEC3PARAM,
          RrType.CDS,
          RrType.CDNSKEY,
          RrType.ZONEMD);

  /// Returns the name that corresponds to `name` in the new zone.
  ///
  /// @throws IllegalArgumentException if the new name would exceed 255 bytes
  public DomainName owner(DomainName name) {
    byte[] moved = name(name.wire(), 0, name.wireLength());
    return DomainName.ofWire(moved, 0, moved.length);
  }

  /// Rewrites the RRsets of one owner name, keyed by type. DNSSEC records are dropped, so the new
  /// zone must be signed again.
  ///
  /// @throws IllegalArgumentException if a rewritten name would exceed 255 bytes
  public NavigableMap<Integer, RRsetData> rrsets(NavigableMap<Integer, RRsetData> rrsets) {
    var moved = new TreeMap<Integer, RRsetData>();
    rrsets.forEach((type, rrset) -> {
      if (!BOUND_TO_NAMES.contains(type)) {
        var records = rrset.records().stream().map(record -> data(type, record)).toList();
        moved.put(type, RRsetData.of(type, rrset.ttlSeconds(), records));
      }
    });
    return moved;
  }

  private byte[] data(int type, byte[] data) {
    var moved = new ByteArrayOutputStream(data.length);
    int copied = 0;
    var form = RecordTable.form(NoteKind.DISABLED.has(type) ? NoteKind.recordType(type) : type);
    int at = form.firstName(data, 0, data.length);
    for (int left = form.names(); left > 0 && at >= 0 && at < data.length; left--) {
      int end = DomainName.end(data, at, data.length);
      if (end < 0) {
        break; // malformed RDATA: copy the rest unchanged
      }
      moved.write(data, copied, at - copied);
      moved.writeBytes(name(data, at, end - at));
      copied = end;
      at = end;
    }
    moved.write(data, copied, data.length - copied);
    return moved.toByteArray();
  }

  private byte[] name(byte[] bytes, int at, int length) {
    byte[] written = Arrays.copyOfRange(bytes, at, at + length);
    var name = DomainName.ofWire(written, 0, length);
    if (!name.isAtOrBelow(from)) {
      return written;
    }
    int below = length - from.wireLength();
    if (below + to.wireLength() > DomainName.LENGTH_MAX) {
      throw new IllegalArgumentException(
          name + " would exceed the maximum name length of 255 bytes in zone " + to);
    }
    byte[] moved = Arrays.copyOf(written, below + to.wireLength());
    System.arraycopy(to.wire(), 0, moved, below, to.wireLength());
    return moved;
  }
}

package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.SortKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// Computes the ZONEMD digest of a zone with the SIMPLE scheme (RFC 8976 §3.3). The digest covers
/// all records in canonical order and form, except the ZONEMD records at the apex and their
/// signatures.
///
/// The zone is read once. Memory use depends on the owner name with the most data, not on the size
/// of the zone.
public final class ZonemdHasher {
  /// The size limit, in records, up to which a zone's digest is recomputed with every edit. At this
  /// size the digest takes 4 ms, during which other edits wait. A million records take half a
  /// second.
  public static final int RECORDS_PER_EDIT_MAX = 10_000;

  /// The names for `MessageDigest`, by the value of the Hash Algorithm field (RFC 8976 §2.2.3).
  private static final Map<Integer, String> HASHES = Map.of(1, "SHA-384", 2, "SHA-512");

  /// The buffer size, which is enough for the largest possible record.
  private static final int BUFFER_BYTES = 128 << 10;

  /// The size of a record's type, class, TTL and RDLENGTH fields.
  private static final int HEADER_BYTES = 10;

  private static final int CLASS_IN = 1;

  private final int apexLength;
  private final MessageDigest hash;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

  private ZonemdHasher(DomainName origin, String hashName) {
    apexLength = origin.wireLength();
    try {
      hash = MessageDigest.getInstance(hashName);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the Java runtime does not provide " + hashName, e);
    }
  }

  static boolean supports(int algorithm) {
    return HASHES.containsKey(algorithm);
  }

  /// Returns the digest that the zone would have after the changes are applied.
  ///
  /// @param zone a version on which the caller holds a lease
  /// @param changes changes to records, without notes
  /// @param algorithm the number of a supported hash algorithm
  public static byte[] digest(ZoneVersion zone, List<RRsetChange> changes, int algorithm) {
    var digest = new ZonemdHasher(zone.origin(), Objects.requireNonNull(HASHES.get(algorithm)));
    var edited = edited(zone.origin(), changes);
    var rrsets = new NodeRRsets(zone.origin());
    var nodes = zone.nodes();
    for (long node = nodes.next(); node != 0; node = nodes.next()) {
      rrsets.read(node);
      if (edited.isEmpty()) {
        digest.add(rrsets);
      } else {
        digest.add(SortKey.of(OwnerNode.nameBytes(node)), rrsets, edited);
      }
    }
    edited.values().forEach(each -> digest.add(each, new TreeMap<>()));
    return digest.end();
  }

  /// Groups the changes by the sort key of their owner name, in canonical order.
  private static NavigableMap<byte[], List<RRsetChange>> edited(
      DomainName origin, List<RRsetChange> changes) {
    var names = new TreeMap<byte[], List<RRsetChange>>(Arrays::compareUnsigned);
    for (var change : changes) {
      byte[] owner = change.owner().wire();
      byte[] relative = Arrays.copyOf(owner, owner.length - origin.wireLength());
      names.computeIfAbsent(SortKey.of(relative), _ -> new ArrayList<>()).add(change);
    }
    return names;
  }

  /// Hashes one existing name, whose sort key is `key`, with its pending changes applied. Any newly
  /// created names that sort before that name are hashed first.
  private void add(byte[] key, NodeRRsets rrsets, NavigableMap<byte[], List<RRsetChange>> edited) {
    while (!edited.isEmpty() && Arrays.compareUnsigned(edited.firstKey(), key) < 0) {
      add(edited.pollFirstEntry().getValue(), new TreeMap<>());
    }
    var changes = edited.remove(key);
    if (changes == null) {
      add(rrsets);
      return;
    }
    var before = new TreeMap<Integer, RRsetData>();
    for (int i = 0; i < rrsets.count(); i++) {
      before.put(rrsets.type(i), rrsets.data(i));
    }
    add(changes, before);
  }

  private void add(NodeRRsets rrsets) {
    for (int i = 0; i < rrsets.count(); i++) {
      int type = rrsets.type(i);
      for (int record = 0; record < rrsets.recordCount(i); record++) {
        int at = rrsets.at(i, record);
        int ttl = rrsets.ttlSeconds(type == RrType.RRSIG ? signed(rrsets, at, i) : i);
        int length = rrsets.length(i, record);
        add(rrsets.owner(), rrsets.ownerLength(), type, ttl, rrsets.folded(), at, length);
      }
    }
  }

  /// Returns the index of the RRset that supplies a signature's TTL: the covered RRset if it
  /// exists, and otherwise the RRSIG RRset itself.
  private static int signed(NodeRRsets rrsets, int at, int signatures) {
    int covered = (rrsets.folded()[at] & 0xff) << 8 | rrsets.folded()[at + 1] & 0xff;
    for (int i = 0; i < rrsets.count(); i++) {
      if (rrsets.type(i) == covered) {
        return i;
      }
    }
    return signatures;
  }

  /// Applies the changes to one name's RRsets and hashes the result.
  ///
  /// @param rrsets the name's RRsets before the changes, keyed by type
  private void add(List<RRsetChange> changes, Map<Integer, RRsetData> rrsets) {
    for (var change : changes) {
      if (change.after() == null) {
        rrsets.remove(change.type());
      } else {
        rrsets.put(change.type(), change.after());
      }
    }
    byte[] owner = changes.getFirst().owner().wire();
    rrsets.forEach((type, rrset) -> {
      for (byte[] written : rrset.records()) {
        byte[] data = written.clone();
        CanonicalRdata.fold(type, data, 0, data.length);
        var timed =
            type == RrType.RRSIG ? rrsets.getOrDefault(RRsetData.covered(data), rrset) : rrset;
        add(owner, owner.length, type, timed.ttlSeconds(), data, 0, data.length);
      }
    });
  }

  /// Adds one record to the digest, unless it is a ZONEMD record at the apex or a signature of such
  /// a record.
  ///
  /// @param data the RDATA in canonical form
  private void add(
      byte[] owner, int ownerLength, int type, int ttlSeconds, byte[] data, int from, int length) {
    if (ownerLength == apexLength && isLeftOut(type, data, from)) {
      return;
    }
    if (buffer.remaining() < ownerLength + HEADER_BYTES + length) {
      flush();
    }
    buffer.put(owner, 0, ownerLength).putShort((short) type).putShort((short) CLASS_IN);
    buffer.putInt(ttlSeconds).putShort((short) length).put(data, from, length);
  }

  private static boolean isLeftOut(int type, byte[] data, int from) {
    return type == RrType.ZONEMD
        || type == RrType.RRSIG && data[from] == 0 && data[from + 1] == RrType.ZONEMD;
  }

  private void flush() {
    hash.update(buffer.flip());
    buffer.clear();
  }

  private byte[] end() {
    flush();
    return hash.digest();
  }
}

package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A reusable buffer that holds the RRsets of one node. The RRsets are in ascending order of type,
/// and their records are in canonical order (RFC 4034 §6.3). All signatures at the name form a
/// single RRset of type RRSIG ([RRsetData]).
///
/// Allocates only to grow its buffers or to sort a large RRset. Not thread-safe. A lease or an
/// epoch must protect the node's memory while the node is read.
public final class NodeRRsets {
  /// RRsets with at least this many records are sorted with `Arrays.sort`, which allocates. Smaller
  /// ones use insertion sort.
  private static final int MANY_RECORDS = 24;

  private final NodeReader reader;
  private final NodeReader.Records taking = this::take;
  private final byte[] origin;
  private final byte[] owner = new byte[DomainName.LENGTH_MAX + 1];
  private int ownerLength;

  // The RDATA as stored in the node, and its canonical form at the same offsets.
  private byte[] written = new byte[256];
  private byte[] folded = new byte[256];
  private int used;
  private int[] recordType = new int[16];
  private int[] recordTtl = new int[16];
  private int[] recordAt = new int[17];
  private int records;

  // Record indexes, grouped by RRset.
  private int[] order = new int[16];
  private int[] type = new int[8];
  private int[] ttl = new int[8];
  private int[] first = new int[9];
  private int count;

  public NodeRRsets(DomainName origin) {
    reader = new NodeReader(origin);
    this.origin = origin.wire();
  }

  /// Loads the RRsets of a node into this buffer, replacing the previously loaded RRsets.
  public void read(long node) {
    used = 0;
    records = 0;
    count = 0;
    int relative = OwnerNode.nameLength(node);
    Memory.copyToArray(OwnerNode.name(node), owner, 0, relative);
    System.arraycopy(origin, 0, owner, relative, origin.length);
    ownerLength = relative + origin.length;
    if (OwnerNode.rrsetCount(node) == 0) {
      return;
    }
    reader.read(node, taking);
    group(node);
  }

  private void take(int rrType, int ttlSeconds, byte[] rdata, int length) {
    if (used + length > written.length) {
      int capacity = Math.max(used + length, 2 * written.length);
      written = Arrays.copyOf(written, capacity);
      folded = Arrays.copyOf(folded, capacity);
    }
    if (records == recordType.length) {
      recordType = Arrays.copyOf(recordType, 2 * records);
      recordTtl = Arrays.copyOf(recordTtl, 2 * records);
      recordAt = Arrays.copyOf(recordAt, 2 * records + 1);
      order = Arrays.copyOf(order, 2 * records);
    }
    System.arraycopy(rdata, 0, written, used, length);
    System.arraycopy(rdata, 0, folded, used, length);
    CanonicalRdata.fold(rrType, folded, used, length);
    recordType[records] = rrType;
    recordTtl[records] = ttlSeconds;
    recordAt[records++] = used;
    used += length;
    recordAt[records] = used;
  }

  /// Groups the records into RRsets and sorts each RRset. The records arrive ordered by type,
  /// except that signatures follow the RRset that they cover.
  private void group(long node) {
    int ordered = 0;
    boolean signaturesDone = false;
    for (int i = 0; i < records; i++) {
      int rrType = recordType[i];
      if (rrType == RrType.RRSIG) {
        continue;
      }
      if (rrType > RrType.RRSIG && !signaturesDone) {
        signaturesDone = true;
        ordered = addSignatures(node, ordered);
      }
      if (count == 0 || type[count - 1] != rrType) {
        begin(rrType, recordTtl[i], ordered);
      }
      order[ordered++] = i;
    }
    if (!signaturesDone) {
      ordered = addSignatures(node, ordered);
    }
    first[count] = ordered;
    for (int i = 0; i < count; i++) {
      sort(first[i], first[i + 1]);
    }
  }

  private int addSignatures(long node, int ordered) {
    int at = ordered;
    for (int i = 0; i < records; i++) {
      if (recordType[i] == RrType.RRSIG) {
        if (at == ordered) {
          begin(RrType.RRSIG, strayTtlSeconds(node), at);
        }
        order[at++] = i;
      }
    }
    return at;
  }

  /// Returns the TTL of the signatures that cover no RRset at the node, or 0 if there are no such
  /// signatures.
  static int strayTtlSeconds(long node) {
    long strays = OwnerNode.rrset(node, RrType.RRSIG);
    return strays == 0 ? 0 : RRset.ttl(strays);
  }

  private void begin(int rrType, int ttlSeconds, int at) {
    if (count == type.length) {
      type = Arrays.copyOf(type, 2 * count);
      ttl = Arrays.copyOf(ttl, 2 * count);
      first = Arrays.copyOf(first, 2 * count + 1);
    }
    type[count] = rrType;
    ttl[count] = ttlSeconds;
    first[count++] = at;
  }

  private void sort(int from, int to) {
    if (to - from >= MANY_RECORDS) {
      var sorted = new Integer[to - from];
      Arrays.setAll(sorted, i -> order[from + i]);
      Arrays.sort(sorted, (Comparator<Integer>) this::compare);
      for (int i = from; i < to; i++) {
        order[i] = sorted[i - from];
      }
      return;
    }
    for (int i = from + 1; i < to; i++) {
      int record = order[i];
      int at = i;
      for (; at > from && compare(order[at - 1], record) > 0; at--) {
        order[at] = order[at - 1];
      }
      order[at] = record;
    }
  }

  private int compare(int a, int b) {
    return Arrays.compareUnsigned(
        folded, recordAt[a], recordAt[a + 1], folded, recordAt[b], recordAt[b + 1]);
  }

  /// Returns a buffer that starts with the absolute owner name in lower case. The caller must not
  /// modify the buffer.
  public byte[] owner() {
    return owner;
  }

  public int ownerLength() {
    return ownerLength;
  }

  /// Returns the number of RRsets at the node.
  public int count() {
    return count;
  }

  public int type(int rrset) {
    return type[rrset];
  }

  public int ttlSeconds(int rrset) {
    return ttl[rrset];
  }

  public int recordCount(int rrset) {
    return first[rrset + 1] - first[rrset];
  }

  /// Returns the offset of a record's RDATA in [#written] and [#folded].
  public int at(int rrset, int record) {
    return recordAt[order[first[rrset] + record]];
  }

  /// Returns the length of a record's RDATA in bytes.
  public int length(int rrset, int record) {
    int number = order[first[rrset] + record];
    return recordAt[number + 1] - recordAt[number];
  }

  /// Returns the buffer that holds all RDATA, with the original case of names. The caller must not
  /// modify the buffer.
  public byte[] written() {
    return written;
  }

  /// Returns the buffer that holds all RDATA in canonical form. The caller must not modify the
  /// buffer.
  public byte[] folded() {
    return folded;
  }

  /// Returns whether an RRset has the same type, TTL and canonical records as an RRset of another
  /// node.
  public boolean isSame(int rrset, NodeRRsets other, int otherRRset) {
    int size = recordCount(rrset);
    if (type(rrset) != other.type(otherRRset)
        || ttlSeconds(rrset) != other.ttlSeconds(otherRRset)
        || size != other.recordCount(otherRRset)) {
      return false;
    }
    for (int i = 0; i < size; i++) {
      int from = at(rrset, i);
      int otherFrom = other.at(otherRRset, i);
      if (!Arrays.equals(
          folded,
          from,
          from + length(rrset, i),
          other.folded,
          otherFrom,
          otherFrom + other.length(otherRRset, i))) {
        return false;
      }
    }
    return true;
  }

  /// Returns a copy of the RRset of the given type, or null if the node has no such RRset.
  public @Nullable RRsetData ofType(int rrType) {
    for (int i = 0; i < count; i++) {
      if (type[i] == rrType) {
        return data(i);
      }
    }
    return null;
  }

  /// Returns a copy of the RRset at the given index.
  public RRsetData data(int rrset) {
    List<byte[]> copies = new ArrayList<>(recordCount(rrset));
    for (int i = 0; i < recordCount(rrset); i++) {
      int at = at(rrset, i);
      copies.add(Arrays.copyOfRange(written, at, at + length(rrset, i)));
    }
    return new RRsetData(ttl[rrset], copies);
  }
}

package io.swarmdns.zone.store;

import static io.swarmdns.zone.store.ImageLayout.BUCKET_BYTES;
import static io.swarmdns.zone.store.ImageLayout.BUCKET_ENTRIES;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Arrays;

/// The base image of a zone: all its nodes, packed off the heap in canonical order, with a hash
/// table of owner names and the NSEC and NSEC3 indexes. Immutable and safe for concurrent readers.
///
/// The hash table is at most half full. Each bucket fills one cache line and has eight entries. An
/// entry holds 32 bits of the name's hash and the node's offset in units of eight bytes. A full
/// bucket overflows into the next one. A lookup typically costs one cache miss for the entry and
/// one for the node.
final class ZoneImage {
  private final Region region;
  private final ZoneId id;
  private final byte[] originWire;
  private final long base;
  private final long buckets;
  private final int bucketMask;
  private final long apex;
  private final long nodesEnd;
  private final NsecIndex nsec;
  private final Nsec3Index nsec3;
  private final Nsec3Index otherNsec3;

  /// @param region the memory that contains the image; the image takes over the caller's reference
  ZoneImage(Region region, long base, ZoneId id) {
    this.region = region;
    this.base = base;
    this.id = id;
    originWire = id.origin().wire();
    buckets = base + Memory.getOffset(base + ImageLayout.BUCKETS_AT);
    bucketMask = Memory.getInt(base + ImageLayout.BUCKET_COUNT_AT) - 1;
    apex = base + Memory.getOffset(base + ImageLayout.NODES_AT);
    nodesEnd = base + Memory.getOffset(base + ImageLayout.NODES_END_AT);
    int nsecCount = Memory.getInt(base + ImageLayout.NSEC_COUNT_AT);
    long nsecAt = base + Memory.getOffset(base + ImageLayout.NSEC_AT);
    nsec = NsecIndex.at(base, nsecAt, nsecCount);
    int nsec3Count = Memory.getInt(base + ImageLayout.NSEC3_COUNT_AT);
    long nsec3At = base + Memory.getOffset(base + ImageLayout.NSEC3_AT);
    nsec3 = Nsec3Index.at(base, nsec3At, nsec3Count);
    long otherNsec3At = nsec3At + (long) Nsec3Index.ENTRY_BYTES * nsec3Count;
    int otherNsec3Count = Memory.getInt(base + ImageLayout.OTHER_NSEC3_COUNT_AT);
    otherNsec3 = Nsec3Index.at(base, otherNsec3At, otherNsec3Count);
  }

  /// Opens the image at address `base` after validating its header.
  ///
  /// @throws IllegalArgumentException if the magic number, layout version, length or origin does
  ///   not match
  static ZoneImage at(Region region, long base, long length, ZoneId id) {
    if (length < ImageLayout.ORIGIN_AT
        || Memory.getInt(base + ImageLayout.MAGIC_AT) != ImageLayout.MAGIC
        || Memory.getInt(base + ImageLayout.VERSION_AT) != ImageLayout.VERSION
        || Memory.getOffset(base + ImageLayout.LENGTH_AT) != length) {
      throw new IllegalArgumentException(
          "invalid zone image: wrong magic number, layout version or length");
    }
    byte[] wire = new byte[Memory.getInt(base + ImageLayout.ORIGIN_LENGTH_AT)];
    Memory.copyToArray(base + ImageLayout.ORIGIN_AT, wire, 0, wire.length);
    var image = new ZoneImage(region, base, id);
    if (!Arrays.equals(wire, image.originWire)) {
      var other = DomainName.ofWire(wire, 0, wire.length);
      throw new IllegalArgumentException(
          "the zone image contains zone " + other + ", but " + id.origin() + " was expected");
    }
    return image;
  }

  Region region() {
    return region;
  }

  long address() {
    return base;
  }

  long length() {
    return Memory.getOffset(base + ImageLayout.LENGTH_AT);
  }

  ZoneId id() {
    return id;
  }

  DomainName origin() {
    return id.origin();
  }

  /// Returns the origin in wire format. The array is not a copy and must not be modified.
  byte[] originWire() {
    return originWire;
  }

  int recordCount() {
    return Memory.getInt(base + ImageLayout.RECORD_COUNT_AT);
  }

  /// Returns the maximum number of labels that a name has below the apex.
  int depth() {
    return Memory.getInt(base + ImageLayout.DEPTH_AT);
  }

  /// Returns the apex node, which is the first node in the image.
  long apex() {
    return apex;
  }

  /// Returns the next node in canonical order, or 0 after the last node.
  long nodeAfter(long node) {
    long next = node + OwnerNode.size(node);
    return next == nodesEnd ? 0 : next;
  }

  NsecIndex nsec() {
    return nsec;
  }

  Nsec3Index nsec3() {
    return nsec3;
  }

  /// Returns the address of the bucket at which the search for this hash starts.
  long firstBucket(long hash) {
    return bucket((int) hash);
  }

  /// Returns the first node that a search for this hash would compare, without reading the node.
  /// Returns 0 if the bucket has no candidate. The loop has no branches, because the number of
  /// entries is unpredictable, and a misprediction would delay the following prefetches.
  long candidate(long hash) {
    long bucket = firstBucket(hash);
    long found = 0;
    for (int i = BUCKET_ENTRIES - 1; i >= 0; i--) {
      long entry = Memory.getLong(bucket + 8L * i);
      long tagDifference = (entry ^ hash) >>> 32;
      long matchMask = (tagDifference - 1) >> 63; // all ones if the tags are equal
      found = (entry & matchMask) | (found & ~matchMask);
    }
    return found == 0 ? 0 : nodeAt(found);
  }

  /// Returns the node for a name relative to the apex, or 0 if there is none.
  long find(long hash, long name, int length) {
    int index = (int) hash;
    int tag = (int) (hash >>> 32);
    while (true) {
      long bucket = bucket(index);
      for (int i = 0; i < BUCKET_ENTRIES; i++) {
        long entry = Memory.getLong(bucket + 8L * i);
        if (entry == 0) {
          return 0;
        }
        if ((int) (entry >>> 32) == tag && OwnerNode.isNamed(nodeAt(entry), name, length)) {
          return nodeAt(entry);
        }
      }
      index++;
    }
  }

  /// Like [#find], but also finds nodes that have only NSEC3 records.
  long findWithNsec3(long hash, long name, int length) {
    long node = find(hash, name, length);
    return node != 0 ? node : findNsec3Owner(name, length);
  }

  /// Looks up a name in the NSEC3 indexes and returns its node, or 0 if there is none. This lookup
  /// is needed because nodes that have only NSEC3 records are not in the hash table.
  private long findNsec3Owner(long name, int length) {
    byte[] hash = new byte[Nsec3Index.HASH_BYTES];
    if (!Nsec3Index.isOwnerLength(length) || !Nsec3Index.decode(name, hash)) {
      return 0;
    }
    long node = nsec3.find(hash);
    return node != 0 ? node : otherNsec3.find(hash);
  }

  /// Converts the node reference stored with an RRset's target to a node address.
  long node(int reference) {
    return base + 8 * (reference & 0xffffffffL);
  }

  private long nodeAt(long entry) {
    return base + 8 * (entry & 0xffffffffL);
  }

  private long bucket(int index) {
    return bucket(buckets, bucketMask, index);
  }

  private static long bucket(long buckets, int bucketMask, int index) {
    return buckets + (long) BUCKET_BYTES * (index & bucketMask);
  }

  /// Prefetches a hash bucket of an image that is being built.
  static long touch(long buckets, int bucketMask, long hash) {
    return Memory.getLong(bucket(buckets, bucketMask, (int) hash));
  }

  /// Inserts a node into the hash table of an image that is being built.
  static void enter(long buckets, int bucketMask, long hash, int reference) {
    int index = (int) hash;
    while (true) {
      long bucket = bucket(buckets, bucketMask, index);
      for (int i = 0; i < BUCKET_ENTRIES; i++) {
        if (Memory.getLong(bucket + 8L * i) == 0) {
          Memory.putLong(bucket + 8L * i, hash & 0xffffffff00000000L | reference & 0xffffffffL);
          return;
        }
      }
      index++;
    }
  }
}

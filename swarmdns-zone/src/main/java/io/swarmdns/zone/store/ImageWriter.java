package io.swarmdns.zone.store;

import static io.swarmdns.zone.store.ImageLayout.align;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the base image of a zone from the collected owner names and records.
///
/// There are three passes. The first writes the nodes in canonical order, with the flags that
/// depend on their ancestors. The second builds the hash buckets and the NSEC and NSEC3 indexes,
/// which need the final node addresses. The third resolves the references between nodes.
final class ImageWriter {
  /// An RRset that was omitted because it does not fit into a DNS message or its owner has too many
  /// record types.
  record Oversized(DomainName owner, int type) {}

  /// The number of names whose hash buckets are prefetched together, so that the cache misses
  /// overlap.
  private static final int WINDOW = 16;

  private final ZoneId id;
  private final DomainName origin;
  private final Workbench workbench;
  private final OwnerList owners;
  private final long bytesNeeded;
  private final int depth;
  private final NodeWriter writer;
  private final Ancestors ancestors;
  private final int[] labelAt = new int[DomainName.LENGTH_MAX / 2 + 1];
  private final List<Oversized> oversized = new ArrayList<>();
  private int duplicates;
  private final List<DuplicateRecord> someDuplicates = new ArrayList<>();
  private int records;
  private int nodes;
  private int nsecNodes;
  private @Nullable Nsec3Parameters nsec3Parameters;
  private int nsec3Nodes;
  private int otherNsec3Nodes;
  private boolean hasTargets;

  /// @param bytesNeeded an upper bound on the total size of all nodes, including empty
  ///   non-terminals
  /// @param depth the maximum number of labels that a name has below the apex
  ImageWriter(ZoneId id, Workbench workbench, OwnerList owners, long bytesNeeded, int depth) {
    this.id = id;
    origin = id.origin();
    this.workbench = workbench;
    this.owners = owners;
    this.bytesNeeded = bytesNeeded;
    this.depth = depth;
    writer = workbench.writer();
    ancestors = workbench.ancestors();
    writer.origin(origin);
    ancestors.begin();
  }

  int duplicates() {
    return duplicates;
  }

  /// Returns the first few duplicate records, at most one per owner name.
  List<DuplicateRecord> someDuplicates() {
    return someDuplicates;
  }

  List<Oversized> oversized() {
    return oversized;
  }

  ZoneImage write() {
    owners.complete();
    workbench.order().sort(owners);
    long nodesAt = align(ImageLayout.ORIGIN_AT + origin.wireLength(), 8);
    var region = Region.allocate(nodesAt + bytesNeeded);
    try {
      long nodesEnd = writeNodes(region.address() + nodesAt) - region.address();
      if (nodesEnd > ImageLayout.NODES_END_MAX) {
        throw new IllegalStateException(
            "zone "
                + origin
                + " exceeds the maximum size of "
                + (ImageLayout.NODES_END_MAX >> 30)
                + " GiB in memory");
      }
      int bucketCount = bucketCount(nodes);
      long bucketsAt = align(nodesEnd, 64);
      long nsecAt = bucketsAt + 64L * bucketCount;
      long nsec3At = align(nsecAt + (nsecNodes == 0 ? 0 : NsecIndex.bytes(nsecNodes)), 8);
      long otherNsec3At = nsec3At + (long) Nsec3Index.ENTRY_BYTES * nsec3Nodes;
      long indexesEnd = otherNsec3At + (long) Nsec3Index.ENTRY_BYTES * otherNsec3Nodes;
      long length = Math.max(indexesEnd, nodesEnd + ImageLayout.READ_AHEAD_BYTES);
      region = region.resize(length);
      long base = region.address();
      writeBuckets(base, base + nodesAt, base + nodesEnd, base + bucketsAt, bucketCount);
      writeNsec(base, base + nsecAt, base + nodesAt, base + nodesEnd);
      writeNsec3(base, nsec3At, otherNsec3At, nodesAt, nodesEnd);
      writeHeader(base, length);
      Memory.putOffset(base + ImageLayout.NODES_AT, nodesAt);
      Memory.putOffset(base + ImageLayout.NODES_END_AT, nodesEnd);
      Memory.putOffset(base + ImageLayout.BUCKETS_AT, bucketsAt);
      Memory.putInt(base + ImageLayout.BUCKET_COUNT_AT, bucketCount);
      Memory.putOffset(base + ImageLayout.NSEC_AT, nsecAt);
      Memory.putOffset(base + ImageLayout.NSEC3_AT, nsec3At);
      var image = new ZoneImage(region, base, id);
      if (hasTargets) {
        new TargetResolver(image, workbench.name()).resolve();
      }
      return image;
    } catch (RuntimeException | Error e) {
      region.release();
      throw e;
    }
  }

  /// Returns the smallest power-of-two number of buckets that keeps the hash table at most half
  /// full.
  private static int bucketCount(int nodes) {
    int wanted =
        Math.max(1, (2 * nodes + ImageLayout.BUCKET_ENTRIES - 1) / ImageLayout.BUCKET_ENTRIES);
    return Integer.highestOneBit(Math.max(1, wanted * 2 - 1));
  }

  private void writeHeader(long base, long length) {
    byte[] wire = origin.wire();
    Memory.putInt(base + ImageLayout.MAGIC_AT, ImageLayout.MAGIC);
    Memory.putInt(base + ImageLayout.VERSION_AT, ImageLayout.VERSION);
    Memory.putOffset(base + ImageLayout.LENGTH_AT, length);
    Memory.putInt(base + ImageLayout.NODE_COUNT_AT, nodes);
    Memory.putInt(base + ImageLayout.RECORD_COUNT_AT, records);
    Memory.putInt(base + ImageLayout.NSEC_COUNT_AT, nsecNodes);
    Memory.putInt(base + ImageLayout.NSEC3_COUNT_AT, nsec3Nodes);
    Memory.putInt(base + ImageLayout.OTHER_NSEC3_COUNT_AT, otherNsec3Nodes);
    Memory.putInt(base + ImageLayout.DEPTH_AT, depth);
    Memory.putInt(base + ImageLayout.ORIGIN_LENGTH_AT, wire.length);
    Memory.copyFromArray(wire, 0, base + ImageLayout.ORIGIN_AT, wire.length);
  }

  /// Writes all nodes and returns the address after the last one.
  private long writeNodes(long at) {
    var source = workbench.source();
    source.begin(owners);
    while (source.next()) {
      at = writeParents(source, at);
      int added = source.begin(writer);
      at = place(source.bytes(), source.nameAt(), source.nameLength(), added, at);
    }
    return at;
  }

  /// Writes an empty non-terminal (RFC 8020) for each ancestor of the current name that has no node
  /// yet.
  private long writeParents(OwnerSource source, long at) {
    byte[] bytes = source.bytes();
    int from = source.nameAt();
    int length = source.nameLength();
    int encloser = ancestors.enclose(bytes, from, length);
    int labels = 0;
    for (int label = 0; label < length; label += 1 + bytes[from + label]) {
      labelAt[labels++] = label;
    }
    for (int label = labels - 1; label > 0; label--) {
      int parent = length - labelAt[label];
      if (parent > encloser) {
        writer.begin(bytes, from + labelAt[label], parent);
        at = place(bytes, from + labelAt[label], parent, 0, at);
      }
    }
    return at;
  }

  /// Copies the node writer's current node to address `at` and returns the address after the node.
  private long place(byte[] name, int from, int length, int added, long at) {
    int size = writer.finish();
    ancestors.enclose(name, from, length);
    writer.addFlags(ancestors.inheritedFlags());
    int flags = writer.flags();
    if ((flags & OwnerNode.WILDCARD) != 0) {
      OwnerNode.setFlags(
          ancestors.closest(), OwnerNode.flags(ancestors.closest()) | OwnerNode.WILDCARD_BELOW);
    }
    Memory.copyFromArray(writer.bytes(), 0, at, size);
    ancestors.place(name, from, length, flags, at);
    duplicates += writer.duplicates();
    var duplicate = writer.firstDuplicate();
    if (duplicate != null && someDuplicates.size() < DuplicateRecord.KEPT_MAX) {
      someDuplicates.add(
          new DuplicateRecord(
              NodeNames.absolute(at, origin),
              duplicate.type(),
              ByteBuffer.wrap(duplicate.rdata())));
    }
    records += added - writer.duplicates();
    hasTargets |= writer.hasTargets();
    if (writer.oversizedType() != 0) {
      oversized.add(new Oversized(NodeNames.absolute(at, origin), writer.oversizedType()));
    }
    nodes++;
    nsecNodes += (flags & (OwnerNode.NSEC | OwnerNode.OCCLUDED)) == OwnerNode.NSEC ? 1 : 0;
    if (length == 0) {
      nsec3Parameters = Nsec3Parameters.of(at);
    }
    if (writer.hasNsec3() && isNsec3Owner(at)) {
      nsec3Nodes += isNsec3Link(at) ? 1 : 0;
      otherNsec3Nodes += isNsec3Link(at) ? 0 : 1;
    }
    return at + size;
  }

  private final byte[] nsec3Hash = new byte[Nsec3Index.HASH_BYTES];

  private boolean isNsec3Owner(long node) {
    return Nsec3Index.isOwner(node)
        && OwnerNode.rrset(node, RrType.NSEC3) != 0
        && Nsec3Index.decode(OwnerNode.name(node), nsec3Hash);
  }

  /// Returns whether the node belongs to the NSEC3 chain that is used for denial of existence.
  private boolean isNsec3Link(long node) {
    return nsec3Parameters != null && nsec3Parameters.isLink(node);
  }

  private void writeBuckets(long base, long from, long end, long buckets, int bucketCount) {
    long apexHash = workbench.hasher().hash(origin.wire());
    long[] hash = new long[WINDOW];
    int[] reference = new int[WINDOW];
    long node = from;
    while (node < end) {
      int count = 0;
      long touched = 0;
      for (; node < end && count < WINDOW; node += OwnerNode.size(node)) {
        // RFC 5155 §7.2.8: a name that owns only NSEC3 records is treated as nonexistent.
        if (!OwnerNode.has(node, OwnerNode.NSEC3_ONLY)) {
          hash[count] = hash(apexHash, node);
          touched |= ZoneImage.touch(buckets, bucketCount - 1, hash[count]);
          reference[count++] = (int) ((node - base) >>> 3);
        }
      }
      assert touched != 1; // uses the value so that the prefetch reads are not optimized away
      for (int i = 0; i < count; i++) {
        ZoneImage.enter(buckets, bucketCount - 1, hash[i], reference[i]);
      }
    }
  }

  private long hash(long apexHash, long node) {
    long name = OwnerNode.name(node);
    long hash = apexHash;
    int labels = 0;
    for (int at = 0; at < OwnerNode.nameLength(node); at += 1 + Memory.getByte(name + at)) {
      labelAt[labels++] = at;
    }
    while (labels > 0) {
      long at = name + labelAt[--labels];
      hash = workbench.hasher().step(hash, at + 1, Memory.getByte(at));
    }
    return hash;
  }

  private void writeNsec(long base, long at, long from, long end) {
    if (nsecNodes > 0) {
      NsecIndex.write(base, at, nsecNodes, new NsecNodes(from, end));
    }
  }

  /// The nodes of the NSEC chain in canonical order.
  private static final class NsecNodes implements NsecIndex.NodeSequence {
    private long node;
    private final long end;

    NsecNodes(long from, long end) {
      node = from;
      this.end = end;
    }

    @Override
    public long next() {
      while (node < end) {
        long here = node;
        node += OwnerNode.size(here);
        if (OwnerNode.has(here, OwnerNode.NSEC) && !OwnerNode.has(here, OwnerNode.OCCLUDED)) {
          return here;
        }
      }
      return 0;
    }
  }

  /// Writes the index of the NSEC3 chain selected by NSEC3PARAM, followed by the index of all other
  /// NSEC3 records. No sorting is needed, because base32hex labels sort in the same order as the
  /// hashes that they encode.
  private void writeNsec3(long base, long at, long otherAt, long from, long end) {
    if (nsec3Nodes + otherNsec3Nodes == 0) {
      return;
    }
    long link = base + at;
    long other = base + otherAt;
    for (long node = base + from; node < base + end; node += OwnerNode.size(node)) {
      if (isNsec3Owner(node)) {
        boolean isLink = isNsec3Link(node);
        Nsec3Index.writeEntry(isLink ? link : other, nsec3Hash, (int) ((node - base) >>> 3));
        link += isLink ? Nsec3Index.ENTRY_BYTES : 0;
        other += isLink ? 0 : Nsec3Index.ENTRY_BYTES;
      }
    }
  }
}

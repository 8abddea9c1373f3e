package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordSink;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/// Collects the records of one zone and builds a [ZoneVersion] from them.
///
/// Records may be added in any order, and their RDATA must be well-formed for the type. Records
/// that cannot be stored in the zone are omitted and reported as problems. The zone checks decide
/// separately whether the result may be served. Only the thread that created the builder may use
/// it.
public final class ZoneBuilder implements RecordSink, AutoCloseable {
  /// The maximum number of problems that are kept. Further problems are only counted.
  public static final int PROBLEMS_MAX = 100;

  /// If bound, receives the estimated size in bytes of the image whenever that size has grown by
  /// another MiB. The consumer can throw an exception to abort the build.
  public static final ScopedValue<LongConsumer> SIZE_CHECK = ScopedValue.newInstance();

  private static final long SIZE_CHECK_BYTES = 1 << 20;

  /// The hash table is at least a quarter full, and has entries of 8 bytes.
  private static final int TABLE_BYTES_PER_OWNER = 32;

  /// Describes a record or RRset that was omitted from the zone.
  ///
  /// @param line the line number in the zone file, or 0 if the problem concerns a whole RRset
  public record Problem(int line, String message, String advice) {}

  private final ZoneId id;
  private final DomainName origin;
  private final byte[] originWire;
  private final Workbench workbench;
  private final OwnerList owners = new OwnerList();
  private final byte[] lowerCase = new byte[DomainName.LENGTH_MAX];

  // The most recent owner name in its original case, its length, and its number of labels below the
  // apex.
  private final byte[] lastOwner = new byte[DomainName.LENGTH_MAX];
  private int lastLength;
  private int lastLabels;

  private ZoneNotes sources = ZoneNotes.NONE;
  private int depth;
  private long bytesNeeded;
  private long checkedBytes;
  private final List<Problem> problems = new ArrayList<>();
  private int problemCount;
  private int duplicates;
  private List<DuplicateRecord> someDuplicates = List.of();

  /// @param hasher the name hash function of the store that will serve the zone
  public ZoneBuilder(ZoneId zone, NameHash hasher) {
    this(zone, new Workbench(hasher));
  }

  /// Creates a builder that reuses existing buffers.
  ///
  /// @param workbench the buffers, which must not be used for anything else until the zone is built
  public ZoneBuilder(ZoneId zone, Workbench workbench) {
    this.id = zone;
    this.origin = zone.origin();
    this.originWire = origin.wire();
    this.workbench = workbench;
    enter(originWire, originWire.length, 0); // the apex always exists, even without records
  }

  @Override
  public void record(
      byte[] ownerName,
      int ownerLength,
      int type,
      int ttlSeconds,
      byte[] rdata,
      int rdataOffset,
      int rdataLength,
      int line) {
    if (RrType.isPseudo(type) && labelsBelowApex(ownerName, ownerLength) >= 0) {
      byte[] data = Arrays.copyOfRange(rdata, rdataOffset, rdataOffset + rdataLength);
      addSource(DomainName.ofWire(ownerName, 0, ownerLength), type, ttlSeconds, data);
      return;
    }
    if (!Arrays.equals(ownerName, 0, ownerLength, lastOwner, 0, lastLength)) {
      int labels = labelsBelowApex(ownerName, ownerLength);
      if (labels < 0) {
        problem(
            line,
            "the record is outside zone " + origin,
            "remove the record, or check $ORIGIN and the trailing dot of the owner name");
        return;
      }
      enter(ownerName, ownerLength, labels);
    }
    owners.addRecord(type, ttlSeconds, rdata, rdataOffset, rdataLength);
    // An upper bound: directory entry, RRset header, record, padding, compression pointers and one
    // target.
    bytesNeeded +=
        OwnerNode.ENTRY_BYTES
            + RRset.HEADER_BYTES
            + 12
            + rdataLength
            + 2
            + 2 * 4
            + RRset.TARGET_BYTES;
    if (bytesNeeded - checkedBytes >= SIZE_CHECK_BYTES) {
      checkSize();
    }
  }

  private void checkSize() {
    checkedBytes = bytesNeeded;
    if (SIZE_CHECK.isBound()) {
      SIZE_CHECK.get().accept(bytesNeeded + TABLE_BYTES_PER_OWNER * owners.size());
    }
  }

  private void addSource(DomainName owner, int type, int ttlSeconds, byte[] rdata) {
    var present = sources.at(owner).getOrDefault(type, new RRsetData(ttlSeconds, List.of()));
    if (present.records().size() > SourceRecord.DERIVED_TYPES.size()) {
      return; // The zone checks already reject this many records.
    }
    var records = new ArrayList<>(present.records());
    records.add(rdata);
    int ttl = Math.min(ttlSeconds, present.ttlSeconds());
    sources = sources.with(owner, type, RRsetData.of(type, ttl, records));
  }

  /// Returns the number of labels that the name has below the apex, or -1 if the name is malformed
  /// or outside the zone.
  private int labelsBelowApex(byte[] name, int length) {
    int apexAt = length - originWire.length;
    int labels = 0;
    int at = 0;
    for (; at < apexAt; at += 1 + name[at]) {
      if (name[at] <= 0 || name[at] > DomainName.LABEL_MAX) {
        return -1;
      }
      labels++;
    }
    if (at != apexAt || length > DomainName.LENGTH_MAX) {
      return -1;
    }
    for (int i = 0; i < originWire.length; i++) {
      if (lowerCase(name[apexAt + i]) != originWire[i]) {
        return -1;
      }
    }
    return labels;
  }

  private static byte lowerCase(byte b) {
    return b >= 'A' && b <= 'Z' ? (byte) (b + 'a' - 'A') : b;
  }

  private void enter(byte[] name, int length, int labels) {
    int relative = length - originWire.length;
    for (int i = 0; i < relative; i++) {
      lowerCase[i] = lowerCase(name[i]);
    }
    owners.addOwner(lowerCase, relative);
    bytesNeeded += nodeBytes(relative);
    if (labels > 1) {
      bytesNeeded += parentsBytes(relative, labels);
    }
    System.arraycopy(name, 0, lastOwner, 0, length);
    lastLength = length;
    lastLabels = labels;
    depth = Math.max(depth, labels);
  }

  private static int nodeBytes(int nameLength) {
    return OwnerNode.HEADER_BYTES + nameLength + 8;
  }

  /// Returns the size that the name's ancestors would need as empty non-terminals (RFC 8020).
  /// Ancestors shared with the previous owner name were already counted and are excluded.
  private int parentsBytes(int length, int labels) {
    int bytes = 0;
    int at = 1 + lowerCase[0];
    for (int left = labels - 1; left > 0 && !isLastOrItsParent(at, length, left); left--) {
      bytes += nodeBytes(length - at);
      at += 1 + lowerCase[at];
    }
    return bytes;
  }

  /// Returns whether the suffix at offset `at` is the previous owner name or one of its ancestors.
  private boolean isLastOrItsParent(int at, int length, int labels) {
    int lastAt = 0;
    for (int left = lastLabels; left > labels; left--) {
      lastAt += 1 + lastOwner[lastAt];
    }
    int relative = lastLength - originWire.length;
    if (relative - lastAt != length - at) {
      return false;
    }
    for (int i = 0; i < length - at; i++) {
      if (lowerCase(lastOwner[lastAt + i]) != lowerCase[at + i]) {
        return false;
      }
    }
    return true;
  }

  private void problem(int line, String message, String advice) {
    if (problemCount++ < PROBLEMS_MAX) {
      problems.add(new Problem(line, message, advice));
    }
  }

  /// Returns the first [#PROBLEMS_MAX] problems. The list is complete only after [#build].
  public List<Problem> problems() {
    return List.copyOf(problems);
  }

  /// Returns the total number of problems, including those that [#problems] omits.
  public int problemCount() {
    return problemCount;
  }

  /// Returns the number of duplicate records that were dropped (RFC 2181 §5). Valid after [#build].
  public int duplicates() {
    return duplicates;
  }

  /// Returns the first few duplicate records, at most one per owner name.
  public List<DuplicateRecord> someDuplicates() {
    return List.copyOf(someDuplicates);
  }

  /// Builds the zone. May be called only once; afterwards the builder only reports problems and
  /// duplicates.
  public ZoneVersion build() {
    var writer = new ImageWriter(id, workbench, owners, bytesNeeded, depth);
    var image = writer.write();
    duplicates = writer.duplicates();
    someDuplicates = writer.someDuplicates();
    for (var oversized : writer.oversized()) {
      problem(
          0,
          oversized.owner()
              + ": the "
              + RecordTypes.name(oversized.type())
              + " RRset does not fit into a DNS message, or the name has more than 255 record types",
          "distribute the records over several names");
    }
    if (sources.bytes() > ZoneNotes.BYTES_MAX / 2) {
      problem(0, "the zone has too many POOL, STEER, ALIAS and LUA records", "split the zone");
    }
    var version = ZoneVersion.of(image);
    version.rememberNotes(sources);
    if (!sources.isEmpty()) {
      AliasFamilies.markAll(version, workbench.hasher());
    }
    return version;
  }

  /// Frees the collected records. A version that was already built remains valid.
  @Override
  public void close() {
    owners.close();
  }
}

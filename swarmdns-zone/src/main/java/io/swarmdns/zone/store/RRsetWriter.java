package io.swarmdns.zone.store;

import static io.swarmdns.zone.store.NetworkOrder.putInt;
import static io.swarmdns.zone.store.NetworkOrder.putShort;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.NameUse;
import io.swarmdns.zone.text.RdataForm;
import io.swarmdns.zone.text.RecordTable;
import java.util.Arrays;

/// Serializes one RRset at a time in the [RRset] format.
///
/// Reusable, but not thread-safe.
final class RRsetWriter {
  /// The maximum number of name suffixes per RRset that are remembered for name compression.
  private static final int NAMES_MAX = 64;

  /// Compression pointers refer only to names within this many bytes of the start of the RRset. The
  /// 14-bit pointers then usually stay in range when the RRset is placed late in a message.
  private static final int POINTED_AT_MAX = 4096;

  private byte[] records = new byte[512];
  private byte[] signatures = new byte[256];
  private int recordsLength;
  private int uncompressedLength;
  private int signaturesLength;
  private int recordCount;
  private int signatureCount;
  private boolean oversized;

  /// The size of the fields before the RDATA: owner pointer, type, class, TTL and RDLENGTH.
  private static final int RECORD_HEADER_BYTES = 12;

  private int type;
  private RdataForm form = RecordTable.form(0);
  private int ttlSeconds;

  private byte[] owner = new byte[0];
  private int ownerLength;

  /// The offset within the owner name at which the zone's origin starts.
  private int originAt;

  private boolean ownerIsWildcard;

  private int[] pointers = new int[32];
  private int pointerCount;
  private int[] targetPosition = new int[8];
  private int targetCount;

  /// Lower-case copies of the RRset's names, concatenated.
  private byte[] known = new byte[2 * DomainName.LENGTH_MAX];

  private int knownBytes;

  // For each suffix that is available for compression: its offset and length in `known`, and its
  // offset in the records.
  private final int[] knownAt = new int[NAMES_MAX];
  private final int[] knownLength = new int[NAMES_MAX];
  private final int[] knownPosition = new int[NAMES_MAX];
  private int knownCount;

  /// Starts an RRset.
  ///
  /// @param ownerName the absolute owner name in lower-case wire format
  /// @param apexAt the offset within `ownerName` at which the zone's origin starts
  void begin(byte[] ownerName, int length, int apexAt, int rrType, int ttl) {
    owner = ownerName;
    ownerLength = length;
    originAt = apexAt;
    ownerIsWildcard = length > 2 && ownerName[0] == 1 && ownerName[1] == '*';
    type = rrType;
    form = RecordTable.form(rrType);
    ttlSeconds = ttl;
    recordsLength = 0;
    uncompressedLength = 0;
    signaturesLength = 0;
    recordCount = 0;
    signatureCount = 0;
    pointerCount = 0;
    targetCount = 0;
    knownCount = 0;
    knownBytes = 0;
    oversized = false;
  }

  boolean isOversized() {
    return oversized;
  }

  void addRecord(byte[] rdata, int from, int length) {
    uncompressedLength += 12 + length;
    // Check the uncompressed size, so that the result does not depend on the order of the records.
    if (oversized || uncompressedLength > NodeWriter.RRSET_MAX_BYTES) {
      oversized = true;
      return;
    }
    records = ensure(records, recordsLength + 12 + length);
    addPointer(recordsLength);
    int dataAt = header(records, recordsLength, type) + 2;
    int end = writeData(rdata, from, length, dataAt);
    putShort(records, dataAt - 2, end - dataAt);
    addTarget(rdata, from, length, dataAt);
    recordsLength = end;
    recordCount++;
  }

  void addSignature(byte[] rdata, int from, int length) {
    if (oversized || signaturesLength + 12 + length > NodeWriter.RRSET_MAX_BYTES) {
      oversized = true;
      return;
    }
    signatures = ensure(signatures, signaturesLength + 12 + length);
    int at = header(signatures, signaturesLength, RrType.RRSIG);
    putShort(signatures, at, length);
    System.arraycopy(rdata, from, signatures, at + 2, length);
    signaturesLength = at + 2 + length;
    signatureCount++;
  }

  /// Writes the owner pointer, type, class and TTL. Returns the offset of the RDLENGTH field.
  private int header(byte[] to, int at, int rrType) {
    putShort(to, at, 0xc00c);
    putShort(to, at + 2, rrType);
    putShort(to, at + 4, 1);
    putInt(to, at + 6, ttlSeconds);
    return at + 10;
  }

  boolean hasTargets() {
    return targetCount > 0;
  }

  int size() {
    int size =
        RRset.HEADER_BYTES
            + 2 * pointerCount
            + RRset.TARGET_BYTES * targetCount
            + recordsLength
            + signaturesLength;
    return (size + 1) & ~1;
  }

  int writeTo(byte[] to, int at) {
    int size = size();
    putShort(to, at, type);
    putShort(to, at + 2, recordCount);
    putInt(to, at + 4, size);
    putShort(to, at + 8, recordsLength);
    putShort(to, at + 10, signaturesLength);
    putShort(to, at + 12, pointerCount);
    putShort(to, at + 14, targetCount);
    putShort(to, at + 16, signatureCount);
    putInt(to, at + 18, ttlSeconds);
    int p = at + RRset.HEADER_BYTES;
    for (int i = 0; i < pointerCount; i++, p += 2) {
      putShort(to, p, pointers[i]);
    }
    for (int i = 0; i < targetCount; i++, p += RRset.TARGET_BYTES) {
      putShort(to, p, targetPosition[i]);
      putInt(to, p + 2, 0); // TargetResolver fills in the node reference for base images
    }
    System.arraycopy(records, 0, to, p, recordsLength);
    System.arraycopy(signatures, 0, to, p + recordsLength, signaturesLength);
    return size;
  }

  /// Copies the RDATA, compressing names if the record type allows it. Returns the offset after the
  /// copy.
  private int writeData(byte[] rdata, int from, int length, int at) {
    int end = from + length;
    int names = form.names(NameUse.COMPRESSED);
    int copied = from;
    int to = at;
    if (names > 0) {
      copied = form.firstName(rdata, from, end);
      System.arraycopy(rdata, from, records, to, copied - from);
      to += copied - from;
    }
    for (int left = names; left > 0; left--) {
      int nameLength = nameLength(rdata, copied);
      to = writeName(rdata, copied, nameLength, to);
      copied += nameLength;
    }
    System.arraycopy(rdata, copied, records, to, end - copied);
    return to + end - copied;
  }

  private static int nameLength(byte[] name, int from) {
    int at = from;
    while (name[at] != 0) {
      at += 1 + name[at];
    }
    return at + 1 - from;
  }

  /// Writes a name, replacing its longest known suffix with a compression pointer (RFC 1035
  /// §4.1.4). Returns the offset after the name.
  private int writeName(byte[] rdata, int from, int length, int to) {
    int name = knownBytes;
    knownBytes += length;
    known = ensure(known, knownBytes);
    byte[] lowered = known;
    byte[] out = records;
    for (int i = 0; i < length; i++) {
      byte b = rdata[from + i];
      out[to + i] = b;
      lowered[name + i] = lowerCase(b);
    }
    int earlier = knownCount;
    for (int label = 0; label < length - 1; label += 1 + rdata[from + label]) {
      int pointer = pointerTo(name + label, length - label, earlier);
      if (pointer >= 0) {
        addPointer(to + label);
        putShort(out, to + label, 0xc000 | pointer);
        return to + label + 2;
      }
      remember(name + label, length - label, to + label);
    }
    return to + length;
  }

  private static byte lowerCase(byte b) {
    return b >= 'A' && b <= 'Z' ? (byte) (b + 'a' - 'A') : b;
  }

  /// Returns the message offset of an earlier occurrence of this suffix in `known`, or -1 if there
  /// is none.
  private int pointerTo(int from, int length, int names) {
    int inOwner = ownerLength - length;
    // Never point at a wildcard label, because the query name replaces the wildcard name in a
    // response.
    if (inOwner >= (ownerIsWildcard ? 1 : 0)
        && matches(known, from, owner, inOwner, length)
        && isOwnerLabel(inOwner)) {
      return 12 + inOwner;
    }
    for (int i = 0; i < names; i++) {
      if (knownLength[i] == length && matches(known, from, known, knownAt[i], length)) {
        return RRset.blockAt(ownerLength) + knownPosition[i];
      }
    }
    return -1;
  }

  /// Compares bytes in any case with bytes in lower case. Most names differ in their first bytes,
  /// so this loop is faster than `Arrays.equals`.
  private static boolean matches(byte[] name, int from, byte[] lower, int lowerFrom, int length) {
    int i = 0;
    while (i < length && lowerCase(name[from + i]) == lower[lowerFrom + i]) {
      i++;
    }
    return i == length;
  }

  private boolean isOwnerLabel(int offset) {
    int label = 0;
    while (label < offset) {
      label += 1 + owner[label];
    }
    return label == offset;
  }

  private void remember(int from, int length, int position) {
    if (knownCount < NAMES_MAX && position < POINTED_AT_MAX) {
      knownAt[knownCount] = from;
      knownLength[knownCount] = length;
      knownPosition[knownCount++] = position;
    }
  }

  private void addPointer(int position) {
    if (pointerCount == pointers.length) {
      pointers = Arrays.copyOf(pointers, pointerCount * 2);
    }
    pointers[pointerCount++] = position;
  }

  /// Notes the position of the RDATA's target name, if the target is within this zone. The
  /// addresses of such a target belong in the additional section.
  private void addTarget(byte[] rdata, int from, int length, int dataAt) {
    int nameAt =
        form.names(NameUse.ADDRESSES) == 0 ? -1 : form.firstName(rdata, from, from + length);
    if (nameAt < 0) {
      return;
    }
    if (rdata[nameAt] == 0) {
      // RFC 9460 §2.5: a TargetName of "." means the owner name in ServiceMode. In AliasMode it
      // means that the service is unavailable.
      boolean isService = type == RrType.SVCB || type == RrType.HTTPS;
      if (isService && (rdata[from] | rdata[from + 1]) != 0) {
        noteTarget(dataAt - RECORD_HEADER_BYTES);
      }
      return;
    }
    int originLength = ownerLength - originAt;
    int skip = nameLength(rdata, nameAt) - originLength;
    if (skip >= 0 && matches(rdata, nameAt + skip, owner, originAt, originLength)) {
      noteTarget(dataAt + nameAt - from);
    }
  }

  private void noteTarget(int position) {
    if (targetCount == targetPosition.length) {
      targetPosition = Arrays.copyOf(targetPosition, targetCount * 2);
    }
    targetPosition[targetCount++] = position;
  }

  private static byte[] ensure(byte[] array, int bytes) {
    return bytes <= array.length ? array : Arrays.copyOf(array, Math.max(bytes, array.length * 2));
  }
}

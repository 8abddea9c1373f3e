package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/// Writes the record sections of one response, after its header and question.
///
/// Positions are offsets from the start of the message. RRsets are copied in their precomputed wire
/// format, and only their compression pointers are adjusted (see {@link RRset}). Up to seven bytes
/// of slack may be overwritten beyond the size limit. If a method returns false, its output did not
/// fit and must be discarded. Reusable and allocation-free; writes one response at a time.
final class MessageWriter {
  static final int QNAME_AT = 12;

  /// The largest offset that the 14 bits of a compression pointer can hold (RFC 1035 §4.1.4).
  static final int POINTER_MAX = 0x3fff;

  /// The largest offset within an RRset that its own compression pointers can refer to (see
  /// `RRsetWriter`).
  private static final int SELF_POINTER_REACH = 4096;

  private static final int SCRATCH_BYTES = 256 + Memory.SLACK_BYTES;

  private final MemorySegment scratchBytes = Arena.ofAuto().allocate(2L * SCRATCH_BYTES, 8);
  private final long scratch = scratchBytes.address();

  private long message;
  private int at;
  private int limit;
  private int qnameLength;
  private int questionEnd;

  /// The message position and length of the owner name for the next RRsets. This length can differ
  /// from the owner length for which an RRset was precomputed, because a wildcard is expanded to
  /// the query name.
  private int ownerAt;

  private int ownerLength;

  private int records;
  private @Nullable AddressRotation rotation;

  /// Sets the rotation for all later A and AAAA RRsets, or null to keep their stored order.
  void rotation(@Nullable AddressRotation next) {
    rotation = next;
  }

  /// Starts a new response at the position after the question.
  ///
  /// @param limitBytes the maximum message size, excluding the space reserved for the OPT record
  void begin(long messageAt, int qnameBytes, int limitBytes) {
    message = messageAt;
    qnameLength = qnameBytes;
    questionEnd = QNAME_AT + qnameBytes + 4;
    at = questionEnd;
    limit = limitBytes;
    records = 0;
  }

  /// Returns the number of records written since [#begin], including signatures.
  int recordCount() {
    return records;
  }

  int position() {
    return at;
  }

  /// Discards everything written from `position` onwards, and resets the record count to
  /// `recordsThen`.
  void rewind(int position, int recordsThen) {
    at = position;
    records = recordsThen;
  }

  /// Advances the position past bytes that the caller has written directly into the message.
  void skip(int bytes) {
    at += bytes;
  }

  /// Sets the owner of the next RRsets to the name at the given position in the message.
  void owner(int position, int lengthBytes) {
    ownerAt = position;
    ownerLength = lengthBytes;
  }

  /// Sets the owner of the next RRsets to the suffix of the query name that starts at the given
  /// offset.
  void ownerInQuestion(int offset) {
    owner(QNAME_AT + offset, qnameLength - offset);
  }

  /// Returns whether compression pointers can reach the names in an RRset that starts at the given
  /// message position. If not, the RRset is written uncompressed, and its precomputed name offsets
  /// do not apply.
  static boolean isWithinReach(int position) {
    return position + SELF_POINTER_REACH <= POINTER_MAX;
  }

  /// Copies an RRset into the message under the current owner name. The RRset was precomputed for
  /// an owner name of `preparedLength` bytes. Returns false if the records do not fit.
  boolean records(long rrset, int preparedLength) {
    int length = RRset.recordsLength(rrset);
    if (at + length > limit) {
      return false;
    }
    int shift = at - RRset.blockAt(preparedLength);
    if (!isWithinReach(at) || ownerAt > POINTER_MAX) {
      return expandedRecords(rrset, preparedLength);
    }
    Memory.copyWords(RRset.records(rrset), message + at, length);
    if (ownerAt != QNAME_AT || ownerLength != preparedLength || shift != 0) {
      shiftPointers(rrset, preparedLength, shift, at, 0);
    }
    at += length;
    completeRRset(RRset.type(rrset), length, RRset.count(rrset));
    return true;
  }

  /// Copies records into the message under the current owner name, which must be within the reach
  /// of a compression pointer. Returns false if the records do not fit.
  ///
  /// @param wire records in which each owner name is a pointer and no other name is compressed
  boolean records(byte[] wire) {
    int end = at + wire.length;
    if (end > limit) {
      return false;
    }
    Memory.copyFromArray(wire, 0, message + at, wire.length);
    int count = 0;
    for (; at < end; count++) {
      Memory.putShort(message + at, 0xc000 | ownerAt);
      at += 12 + Memory.getShort(message + at + 10);
    }
    completeRRset(Memory.getShort(message + end - wire.length + 2), wire.length, count);
    return true;
  }

  /// Counts and rotates the records that end at the current position.
  private void completeRRset(int type, int lengthBytes, int count) {
    records += count;
    if (rotation != null) {
      rotation.apply(type, message + at, lengthBytes, count);
    }
  }

  /// Adjusts the compression pointers of the records that were copied to position `to`, starting
  /// with the pointer at index `first`.
  private void shiftPointers(long rrset, int preparedLength, int shift, int to, int first) {
    long pointer = RRset.pointers(rrset) + 2L * first;
    int count = RRset.pointerCount(rrset) - first;
    long source = RRset.records(rrset);
    int blockAt = RRset.blockAt(preparedLength);
    for (; count > 0; count--, pointer += 2) {
      int place = Memory.getShort(pointer);
      // Read from the source, because reading back bytes that were just written as whole words is
      // slow.
      int prepared = Memory.getShort(source + place) & POINTER_MAX;
      int moved =
          prepared >= blockAt ? prepared + shift : inOwner(prepared - QNAME_AT, preparedLength);
      Memory.putShort(message + to + place, 0xc000 | moved);
    }
  }

  /// Converts a compression pointer that points into the owner name. `offset` identifies a suffix
  /// of the owner name for which the RRset was precomputed. Returns the message position of the
  /// same suffix in the current owner name.
  private int inOwner(int offset, int preparedLength) {
    if (offset == 0) {
      return ownerAt;
    }
    int skip = offset + ownerLength - preparedLength;
    return ownerAt < questionEnd ? ownerAt + skip : skipLabels(ownerAt, skip);
  }

  /// Skips `skip` bytes of labels in the name at `position`, following compression pointers, and
  /// returns the position of the next label.
  int skipLabels(int position, int skip) {
    int place = position;
    while (true) {
      int label = Memory.getByte(message + place);
      if (label >= 0xc0) {
        place = Memory.getShort(message + place) & POINTER_MAX;
      } else if (skip == 0) {
        return place;
      } else {
        place += 1 + label;
        skip -= 1 + label;
      }
    }
  }

  /// Copies the RRset's signatures into the message under the current owner name. Returns false if
  /// they do not fit.
  boolean signatures(long rrset) {
    int length = RRset.signaturesLength(rrset);
    if (at + length > limit) {
      return false;
    }
    if (ownerAt > POINTER_MAX) {
      return expandedSignatures(rrset);
    }
    long place = message + at;
    Memory.copyWords(RRset.signatures(rrset), place, length);
    if (ownerAt != QNAME_AT) {
      setOwners(place, RRset.signatureCount(rrset));
    }
    at += length;
    records += RRset.signatureCount(rrset);
    return true;
  }

  /// Writes the signatures with an uncompressed owner name. Returns false if they do not fit.
  private boolean expandedSignatures(long rrset) {
    long record = RRset.signatures(rrset);
    for (int left = RRset.signatureCount(rrset); left > 0; left--) {
      int length = 12 + Memory.getShort(record + 10);
      if (!nameAt(ownerAt) || !raw(record + 2, length - 2)) {
        return false;
      }
      record += length;
      records++;
    }
    return true;
  }

  private void setOwners(long record, int count) {
    for (; count > 0; count--) {
      Memory.putShort(record, 0xc000 | ownerAt);
      record += 12 + Memory.getShort(record + 10);
    }
  }

  /// Writes an NSEC or NSEC3 RRset and its signatures. The owner name need not occur in the
  /// question, so it is written as the node's labels followed by a pointer to the zone apex in the
  /// question.
  boolean withOwner(long node, long rrset, int apexAt, int apexLength) {
    int labels = OwnerNode.nameLength(node);
    int preparedLength = labels + apexLength;
    int recordsLength = RRset.recordsLength(rrset);
    int total = labels + recordsLength + RRset.signaturesLength(rrset);
    // An NSEC or NSEC3 RRset normally has one record. Any further records use a compression pointer
    // to the first record's owner name, so the RRset must start within the range of such pointers.
    if (at + total > limit || (at > POINTER_MAX && RRset.count(rrset) > 1)) {
      return false;
    }
    if (labels == 0) {
      owner(apexAt, apexLength);
      return records(rrset, apexLength) && signatures(rrset);
    }
    int nameAt = at;
    Memory.copyWords(OwnerNode.name(node), message + at, labels);
    Memory.putShort(message + at + labels, 0xc000 | apexAt);
    Memory.copyWords(RRset.records(rrset) + 2, message + at + labels + 2, recordsLength - 2);
    owner(nameAt, preparedLength);
    int block = nameAt + labels;
    shiftPointers(rrset, preparedLength, block - RRset.blockAt(preparedLength), block, 1);
    at = nameAt + labels + recordsLength;
    records += RRset.count(rrset);
    return signatures(rrset);
  }

  /// Sets the TTL of all records from `position` to the current end of the message.
  void setTtl(int position, int ttlSeconds) {
    // The owner name of each of these records is a two-byte compression pointer.
    for (int record = position; record < at; ) {
      Memory.putInt(message + record + 6, ttlSeconds);
      record += 12 + Memory.getShort(message + record + 10);
    }
  }

  /// Writes the records with all names uncompressed. This slow path is rarely needed: it handles
  /// RRsets so late in a long message that compression pointers may not reach them.
  private boolean expandedRecords(long rrset, int preparedLength) {
    int begin = at;
    long source = RRset.records(rrset);
    long pointer = RRset.pointers(rrset);
    int pointersLeft = RRset.pointerCount(rrset);
    int from = 0;
    for (int left = RRset.count(rrset); left > 0; left--) {
      int end = from + 12 + Memory.getShort(source + from + 10);
      int dataLengthAt = -1;
      int copied = from;
      while (copied < end) {
        boolean more = pointersLeft > 0 && Memory.getShort(pointer) < end;
        int stop = more ? Memory.getShort(pointer) : end;
        if (!raw(source + copied, stop - copied)) {
          at = begin;
          return false;
        }
        copied = stop;
        if (more) {
          if (!preparedName(rrset, Memory.getShort(source + stop) & POINTER_MAX, preparedLength)) {
            at = begin;
            return false;
          }
          copied += 2;
          pointer += 2;
          pointersLeft--;
          if (stop == from) {
            dataLengthAt = at + 8;
          }
        }
      }
      Memory.putShort(message + dataLengthAt, at - dataLengthAt - 2);
      from = end;
    }
    completeRRset(RRset.type(rrset), at - begin, RRset.count(rrset));
    return true;
  }

  /// Copies bytes into the message unchanged. Returns false if they do not fit.
  boolean raw(long from, int length) {
    if (at + length > limit) {
      return false;
    }
    Memory.copyWords(from, message + at, length);
    at += length;
    return true;
  }

  /// Writes, uncompressed, the name that a precomputed compression pointer refers to.
  private boolean preparedName(long rrset, int prepared, int preparedLength) {
    int blockAt = RRset.blockAt(preparedLength);
    while (prepared >= blockAt) {
      long label = RRset.records(rrset) + prepared - blockAt;
      int length = Memory.getByte(label);
      if (length >= 0xc0) {
        prepared = Memory.getShort(label) & POINTER_MAX;
      } else {
        if (!raw(label, 1 + length)) {
          return false;
        }
        if (length == 0) {
          return true;
        }
        prepared += 1 + length;
      }
    }
    return nameAt(inOwner(prepared - QNAME_AT, preparedLength));
  }

  /// Writes the CNAME record synthesized from a DNAME (RFC 6672 §3.1). The owner is the name at
  /// `nameAt`. The target is the first `prefix` bytes of the owner, followed by the DNAME's target.
  boolean synthesizedCname(int nameAt, int prefix, int dnameTargetAt, int ttlSeconds) {
    if (at + 12 + prefix + 2 > limit) {
      return false;
    }
    long record = message + at;
    Memory.putShort(record, 0xc000 | nameAt);
    Memory.putShort(record + 2, RrType.CNAME);
    Memory.putShort(record + 4, 1);
    Memory.putInt(record + 6, ttlSeconds);
    Memory.putShort(record + 10, prefix + 2);
    int to = at + 12;
    int from = nameAt;
    for (int left = prefix; left > 0; ) {
      from = skipLabels(from, 0);
      int label = 1 + Memory.getByte(message + from);
      Memory.copyWords(message + from, message + to, label);
      from += label;
      to += label;
      left -= label;
    }
    Memory.putShort(message + to, 0xc000 | dnameTargetAt);
    at = to + 2;
    records++;
    return true;
  }

  /// Returns whether the name at `position` is equal to or a subdomain of the name at `ancestorAt`,
  /// which is `ancestorLength` bytes long.
  boolean isAtOrBelow(int position, int ancestorAt, int ancestorLength) {
    int length = readName(position, scratch);
    readName(ancestorAt, scratch + SCRATCH_BYTES);
    int skip = 0;
    while (skip < length - ancestorLength) {
      skip += 1 + Memory.getByte(scratch + skip);
    }
    if (skip != length - ancestorLength) {
      return false;
    }
    for (int i = 0; i < ancestorLength; i++) {
      if (lower(Memory.getByte(scratch + skip + i))
          != lower(Memory.getByte(scratch + SCRATCH_BYTES + i))) {
        return false;
      }
    }
    return true;
  }

  private static int lower(int b) {
    return b >= 'A' && b <= 'Z' ? b + 32 : b;
  }

  /// Decompresses the name at a message position into the memory at address `to`, which must have
  /// room for 256 bytes plus slack. Returns the length of the name, or 0 if the name is too long.
  int readName(int position, long to) {
    int place = position;
    int length = 0;
    while (true) {
      int label = Memory.getByte(message + place);
      if (label >= 0xc0) {
        place = Memory.getShort(message + place) & POINTER_MAX;
        continue;
      }
      if (length + 1 + label > 255) {
        return 0;
      }
      Memory.copyWords(message + place, to + length, 1 + label);
      length += 1 + label;
      place += 1 + label;
      if (label == 0) {
        return length;
      }
    }
  }

  /// Appends an uncompressed copy of the name at the given message position.
  private boolean nameAt(int position) {
    int place = position;
    while (true) {
      int label = Memory.getByte(message + place);
      if (label >= 0xc0) {
        place = Memory.getShort(message + place) & POINTER_MAX;
      } else {
        if (!raw(message + place, 1 + label)) {
          return false;
        }
        if (label == 0) {
          return true;
        }
        place += 1 + label;
      }
    }
  }
}

package io.swarmdns.authority.xfrout;

import static io.swarmdns.authority.xfrout.XfrMessageWriter.QNAME_OFFSET;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.NodeReader;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.store.RRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Arrays;

/// Writes records into messages. An owner is written once in each message, as its labels below the
/// zone and a pointer to the zone's name in the question; its other records point there.
///
/// RRsets are copied as they were prepared for answers ([RRset]), with their pointers shifted. One
/// thread uses it, and closes it.
final class XfrRecordWriter implements AutoCloseable {
  private static final int POINTER = 0xc000;
  private static final int RECORD_BYTES = 12;

  private final XfrMessageWriter messages;
  private final long message;
  private final NodeReader reader;
  private final int originLength;

  /// For owners that no node has.
  private final Region copy = Region.allocate(DomainName.LENGTH_MAX);

  private long node;
  private long labels;
  private int labelsLength;

  /// Where the owner stands in a message, 0 for nowhere, and in which.
  private int ownerAt;

  private int ownerMessage;

  XfrRecordWriter(XfrMessageWriter messages, ZoneVersion zone) {
    this.messages = messages;
    message = messages.address();
    reader = new NodeReader(zone.origin());
    originLength = zone.originLength();
  }

  /// The next records are this node's.
  void owner(long next) {
    node = next;
    owner(OwnerNode.name(next), OwnerNode.nameLength(next));
  }

  /// The next records are those of a name in the zone; only plain ones.
  void owner(DomainName name) {
    Memory.copyFromArray(name.wire(), 0, copy.address(), name.wireLength() - originLength);
    owner(copy.address(), name.wireLength() - originLength);
  }

  private void owner(long name, int length) {
    labels = name;
    labelsLength = length;
    ownerMessage = -1;
  }

  /// Writes an RRset of the node with its signatures.
  void write(long rrset) throws InterruptedException {
    int length = labelsLength + RRset.recordsLength(rrset) + RRset.signaturesLength(rrset);
    if (messages.ensureCapacity(length)) {
      copyRecords(rrset);
      copySignatures(rrset);
    } else {
      writeEachRecord(rrset);
    }
  }

  /// Writes an RRset that is too long for a message.
  private void writeEachRecord(long rrset) throws InterruptedException {
    var records = new ArrayList<XfrRecord>();
    NodeReader.Records all =
        (type, ttl, rdata, length) ->
            records.add(new XfrRecord(type, ttl, Arrays.copyOf(rdata, length)));
    reader.read(node, rrset, all);
    reader.readSignatures(rrset, all);
    for (var record : records) {
      write(record);
    }
  }

  /// Writes a record of the owner.
  void write(XfrRecord record) throws InterruptedException {
    int length = record.data().length;
    if (!messages.ensureCapacity(labelsLength + RECORD_BYTES + length)) {
      messages.rejectOversized(record);
      return;
    }
    int pointer = writeOwner();
    int at = messages.position();
    long place = message + at;
    Memory.putShort(place, POINTER | pointer);
    Memory.putShort(place + 2, record.type());
    Memory.putShort(place + 4, 1);
    Memory.putInt(place + 6, record.ttlSeconds());
    Memory.putShort(place + 10, length);
    Memory.copyFromArray(record.data(), 0, place + RECORD_BYTES, length);
    messages.written(1, at + RECORD_BYTES + length);
  }

  /// Writes the owner's labels if the message does not have them yet. Returns where the pointer has
  /// to lead that stands next.
  private int writeOwner() {
    if (ownerMessage == messages.count()) {
      return ownerAt;
    }
    ownerMessage = messages.count();
    int at = messages.position();
    ownerAt = labelsLength == 0 ? QNAME_OFFSET : at;
    Memory.copyWords(labels, message + at, labelsLength);
    messages.written(0, at + labelsLength);
    return QNAME_OFFSET;
  }

  private void copyRecords(long rrset) {
    int length = RRset.recordsLength(rrset);
    if (length == 0) {
      return;
    }
    int first = writeOwner();
    int at = messages.position();
    Memory.copyWords(RRset.records(rrset), message + at, length);
    shiftPointers(rrset, at);
    Memory.putShort(message + at, POINTER | first);
    messages.written(RRset.count(rrset), at + length);
  }

  /// Turns pointers that were prepared for an answer about the owner into those of this message.
  private void shiftPointers(long rrset, int at) {
    long pointer = RRset.pointers(rrset);
    long end = pointer + 2L * RRset.pointerCount(rrset);
    long source = RRset.records(rrset);
    int blockAt = RRset.blockAt(labelsLength + originLength);
    for (pointer += 2; pointer < end; pointer += 2) { // the first is the first record's owner
      int place = Memory.getShort(pointer);
      int prepared = Memory.getShort(source + place) & ~POINTER;
      int moved = prepared >= blockAt ? prepared - blockAt + at : inOwner(prepared - QNAME_OFFSET);
      Memory.putShort(message + at + place, POINTER | moved);
    }
  }

  /// Where the owner's name stands from this offset on.
  private int inOwner(int offset) {
    return offset < labelsLength ? ownerAt + offset : QNAME_OFFSET + offset - labelsLength;
  }

  private void copySignatures(long rrset) {
    int length = RRset.signaturesLength(rrset);
    if (length == 0) {
      return;
    }
    int owner = writeOwner();
    int at = messages.position();
    Memory.copyWords(RRset.signatures(rrset), message + at, length);
    int count = RRset.signatureCount(rrset);
    long record = message + at;
    for (int left = count; left > 0; left--) {
      Memory.putShort(record, POINTER | owner);
      owner = ownerAt;
      record += RECORD_BYTES + Memory.getShort(record + 10);
    }
    messages.written(count, at + length);
  }

  @Override
  public void close() {
    copy.release();
  }
}

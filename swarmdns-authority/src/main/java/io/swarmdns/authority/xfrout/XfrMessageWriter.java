package io.swarmdns.authority.xfrout;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.message.OptWriter;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneVersion;

/// The messages of one answer, laid out one after the other at the same place: each has the
/// question, then as many records as fit. One thread uses it, and closes it.
final class XfrMessageWriter implements AutoCloseable {
  /// Where the question's name begins, which is the zone's.
  static final int QNAME_OFFSET = 12;

  /// RFC 1035 §4.1.4: pointers reach 16 KiB. In longer messages names would be written in full,
  /// which costs more than the headers of several short ones.
  private static final int TARGET_BYTES = 16 << 10;

  /// Pointers within an RRset that begins before this reach all that they have to.
  private static final int POINTER_SAFE_BYTES = 8 << 10;

  /// The largest UDP query that this server takes.
  private static final int PAYLOAD_BYTES = 1232;

  private final XfrSink sink;
  private final boolean udp;
  private final Region region;
  private final long message;
  private final OptWriter opt = new OptWriter(PAYLOAD_BYTES);
  private final boolean edns;
  private final int questionEnd;

  /// Where a message ends that has several RRsets.
  private final int softLimit;

  /// Where any message ends.
  private final int hardLimit;

  private int at;
  private int answerCount;
  private boolean aborted;
  private boolean overflowed;

  /// The TC bit, or 0.
  private int truncation;

  private int messages;
  private long records;
  private long bytes;

  /// @param zone that is asked for
  XfrMessageWriter(XfrRequest query, ZoneVersion zone, XfrSink sink) {
    this.sink = sink;
    udp = query.udp();
    byte[] request = query.message();
    region = Region.allocate(Math.max(request.length, query.messageBytesMax()));
    message = region.address();
    Memory.copyFromArray(request, 0, message, request.length);
    var parsed = new Query(new NameHash(0));
    parsed.parse(message, request.length);
    questionEnd = parsed.questionEnd();
    if (questionEnd != QNAME_OFFSET + zone.originLength() + 4) {
      region.release();
      throw new IllegalArgumentException("a message that does not ask for " + zone.origin());
    }
    edns = parsed.hasEdns();
    opt.begin(parsed.isDnssecOk());
    hardLimit = query.messageBytesMax() - (edns ? opt.size() : 0);
    softLimit = Math.min(hardLimit, TARGET_BYTES);
    at = questionEnd;
  }

  /// Whether there is no use in going on: the client has gone, or the answer does not fit.
  boolean isAborted() {
    return aborted;
  }

  /// Whether an answer that has to be one message does not fit into it.
  boolean hasOverflowed() {
    return overflowed;
  }

  /// Forgets what was written of an answer that has to be one message.
  void restart() {
    at = questionEnd;
    answerCount = 0;
    aborted = false;
    overflowed = false;
  }

  /// Has the client come by TCP: not even its SOA fits.
  void truncate() {
    restart();
    truncation = 0x02;
  }

  /// Sends the message if so many bytes do not fit into it any more; false when they do not fit
  /// into an empty one either.
  boolean ensureCapacity(int needed) throws InterruptedException {
    int end = at + needed;
    if (end <= softLimit) {
      return true;
    }
    // Who asked for differences takes a first message of one SOA for the whole answer.
    boolean first = messages == 0 && answerCount == 1 && at <= POINTER_SAFE_BYTES;
    if (first && end <= hardLimit) {
      return true;
    }
    if (answerCount > 0) {
      next();
    }
    return at + needed <= hardLimit;
  }

  /// Says that something does not fit into any message.
  ///
  /// @throws IllegalStateException unless the answer may be cut short
  void rejectOversized(XfrRecord record) {
    if (!udp) {
      throw new IllegalStateException(
          "a record of type %d with %d bytes does not fit into a message of %d"
              .formatted(record.type(), record.data().length, hardLimit));
    }
    aborted = true;
    overflowed = true;
  }

  long address() {
    return message;
  }

  /// Where the next record begins.
  int position() {
    return at;
  }

  /// Counts records that were written from [#position] on.
  void written(int count, int end) {
    answerCount += count;
    at = end;
  }

  /// How many messages there were before this one.
  int count() {
    return messages;
  }

  private void next() throws InterruptedException {
    if (udp) {
      aborted = true;
      overflowed = true;
    } else if (!aborted) {
      send();
    }
    at = questionEnd;
    answerCount = 0;
  }

  /// Sends the last message.
  void end() throws InterruptedException {
    if (!aborted) {
      send();
    }
  }

  private void send() throws InterruptedException {
    // RFC 5936 §2.2.1: an authoritative answer; id, opcode and RD are the query's.
    Memory.putByte(message + 2, Memory.getByte(message + 2) & 0x79 | 0x84 | truncation);
    Memory.putByte(message + 3, 0);
    Memory.putShort(message + 4, 1);
    Memory.putShort(message + 6, answerCount);
    Memory.putShort(message + 8, 0);
    Memory.putShort(message + 10, edns ? 1 : 0);
    int length = edns ? opt.write(message, at, 0, 0) : at;
    byte[] sent = new byte[length];
    Memory.copyToArray(message, sent, 0, length);
    messages++;
    records += answerCount;
    bytes += length;
    aborted |= !sink.send(sent);
  }

  /// What was sent.
  XfrResult summary(XfrResult.Kind kind) {
    return new XfrResult(kind, messages, records, bytes, !aborted);
  }

  @Override
  public void close() {
    region.release();
  }
}

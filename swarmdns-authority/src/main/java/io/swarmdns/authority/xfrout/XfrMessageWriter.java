package io.swarmdns.authority.xfrout;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.memory.Region;
import io.swarmdns.zone.message.OptWriter;
import io.swarmdns.zone.message.Query;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneVersion;

/// Assembles and sends the messages of one zone transfer response, reusing a single buffer. Each
/// message has the question and as many records as fit. Not thread-safe; must be closed.
final class XfrMessageWriter implements AutoCloseable {
  /// The offset of the QNAME, which is the zone's name.
  static final int QNAME_OFFSET = 12;

  /// The preferred maximum message size. Compression pointers can address only the first 16 KiB
  /// (RFC 1035 §4.1.4). Longer messages would need uncompressed names, which cost more than the
  /// headers of several short messages.
  private static final int TARGET_BYTES = 16 << 10;

  /// An RRset that starts before this offset has all its compression targets within the range of a
  /// pointer.
  private static final int POINTER_SAFE_BYTES = 8 << 10;

  /// The UDP payload size that this server advertises in the OPT record.
  private static final int PAYLOAD_BYTES = 1232;

  private final XfrSink sink;
  private final boolean udp;
  private final Region region;
  private final long message;
  private final OptWriter opt = new OptWriter(PAYLOAD_BYTES);
  private final boolean edns;
  private final int questionEnd;

  /// The size at which a message is normally ended. A message exceeds this size only to hold a
  /// large RRset.
  private final int softLimit;

  /// The maximum size of a message, excluding the OPT record.
  private final int hardLimit;

  private int at;
  private int answerCount;
  private boolean aborted;
  private boolean overflowed;

  /// The TC bit for the response header, or 0 if the response is not truncated.
  private int truncation;

  private int messages;
  private long records;
  private long bytes;

  /// @param zone the requested zone
  /// @param expireSeconds the value of the EXPIRE option, if the client requests the option
  XfrMessageWriter(XfrRequest query, ZoneVersion zone, long expireSeconds, XfrSink sink) {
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
      throw new IllegalArgumentException(
          "the question of the transfer request does not match zone " + zone.id());
    }
    edns = parsed.hasEdns();
    opt.begin(parsed.isDnssecOk());
    opt.expire(parsed.asksExpire() ? expireSeconds : OptWriter.NO_EXPIRE);
    hardLimit = query.messageBytesMax() - (edns ? opt.size() : 0);
    softLimit = Math.min(hardLimit, TARGET_BYTES);
    at = questionEnd;
  }

  /// Whether writing should stop, because the client has disconnected or the response does not fit
  /// into a UDP message.
  boolean isAborted() {
    return aborted;
  }

  /// Whether a UDP response, which is limited to one message, has exceeded its size limit.
  boolean hasOverflowed() {
    return overflowed;
  }

  /// Discards the records written so far, so that a UDP response can be written again.
  void restart() {
    at = questionEnd;
    answerCount = 0;
    aborted = false;
    overflowed = false;
  }

  /// Discards all records and sets the TC bit, so that the client retries over TCP. Used when not
  /// even the SOA record fits.
  void truncate() {
    restart();
    truncation = 0x02;
  }

  /// Makes room for `needed` bytes, sending the current message first if necessary. Returns false
  /// if the bytes do not fit even into an empty message.
  boolean ensureCapacity(int needed) throws InterruptedException {
    int end = at + needed;
    if (end <= softLimit) {
      return true;
    }
    // Do not end the first message directly after the SOA record, because an IXFR client would
    // mistake that message for the complete response.
    boolean first = messages == 0 && answerCount == 1 && at <= POINTER_SAFE_BYTES;
    if (first && end <= hardLimit) {
      return true;
    }
    if (answerCount > 0) {
      next();
    }
    return at + needed <= hardLimit;
  }

  /// Handles a record that is too large for any message. A UDP response is marked as overflowed.
  ///
  /// @throws IllegalStateException if the response is not sent over UDP
  void rejectOversized(XfrRecord record) {
    if (!udp) {
      throw new IllegalStateException(
          "a record of type %d with %d bytes of RDATA does not fit into a message of %d bytes"
              .formatted(record.type(), record.data().length, hardLimit));
    }
    aborted = true;
    overflowed = true;
  }

  long address() {
    return message;
  }

  /// The offset in the message at which the next record starts.
  int position() {
    return at;
  }

  /// Accounts for `count` records that the caller has written from [#position] up to `end`.
  void written(int count, int end) {
    answerCount += count;
    at = end;
  }

  /// The number of messages sent before the current one.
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
    // RFC 5936 §2.2.1: set QR and AA, and keep the query's ID, opcode and RD.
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

  /// Returns the statistics of the messages sent so far.
  XfrResult summary(XfrResult.Kind kind) {
    return new XfrResult(kind, messages, records, bytes, !aborted);
  }

  @Override
  public void close() {
    region.release();
  }
}

package io.swarmdns.transport.udp;

import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.LinuxAddress;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.LinuxUdpSocket;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// The memory that one event loop receives datagrams into and sends answers from: what recvmmsg(2)
/// and sendmmsg(2) need for [#SLOTS] datagrams, laid out once.
///
/// A slot has a place for the client's address, one for the control message that says to which of
/// our addresses the query came, one for the query and one for the answer. Receiving and sending
/// headers point at the same addresses and control messages, so that an answer goes back by the way
/// its query came without copying; [UdpGsoGroups] says which go back together. Shared by all
/// sockets of the loop: nothing stays in the ring between two wakeups. For an answer that comes
/// later the way back is taken out ([#returnPath]) and put in again with it ([#add]). Belongs to
/// one thread.
public final class DatagramRing {
  static final int SLOTS = MessageLimits.UDP_BATCH_MAX;
  public static final int QUERY_BYTES = MessageLimits.UDP_QUERY_BYTES_MAX;

  /// Space of one answer; the engine stays below by the configured maximum and the client's EDNS.
  public static final int ANSWER_BYTES = 4096;

  // struct mmsghdr: struct msghdr with padding, then the number of bytes transferred.
  private static final long HEADER_BYTES = 64;
  static final int NAME_AT = 0;
  static final int NAME_LENGTH_AT = 8;
  private static final int VECTOR_AT = 16;
  private static final int VECTOR_COUNT_AT = 24;
  static final int CONTROL_AT = 32;
  static final int CONTROL_LENGTH_AT = 40;
  private static final int FLAGS_AT = 48;
  private static final int LENGTH_AT = 56;
  private static final int MSG_TRUNC = 0x20;

  // struct iovec
  private static final long VECTOR_BYTES = 16;
  private static final int VECTOR_LENGTH_AT = 8;

  // struct cmsghdr, then struct in_pktinfo (interface, source for answers, destination) or struct
  // in6_pktinfo (destination, interface).
  private static final int CONTROL_DATA_AT = 16;
  private static final int V4_SOURCE_AT = CONTROL_DATA_AT + 4;
  private static final int V4_DESTINATION_AT = CONTROL_DATA_AT + 8;
  private static final int V4_PADDING_AT = CONTROL_DATA_AT + 12;
  private static final int V6_INTERFACE_AT = CONTROL_DATA_AT + 16;
  private static final int CONTROL_BYTES = 40;

  // Behind that, for answers that leave together: struct cmsghdr of UDP_SEGMENT, then their length.
  private static final long SEGMENT_LENGTH = CONTROL_DATA_AT + 2;
  private static final int SEGMENT_KIND_AT = 8;
  private static final long SEGMENT_KIND =
      LinuxUdpSocket.SOL_UDP | (long) LinuxUdpSocket.UDP_SEGMENT << 32;
  private static final int SEGMENT_BYTES = 24;

  // fe80::/10
  private static final int V6_LINK_LOCAL = 0xfe80;
  private static final int V6_LINK_LOCAL_MASK = 0xffc0;

  // Blocks are an odd number of cache lines apart: at a power of two the first lines of all slots
  // would compete for a few sets of the first-level cache.
  private static final long NAME_STRIDE = 32;
  private static final long CONTROL_STRIDE = CONTROL_BYTES + SEGMENT_BYTES;
  private static final long QUERY_STRIDE = QUERY_BYTES + Memory.SLACK_BYTES;
  private static final long ANSWER_STRIDE = ANSWER_BYTES + Memory.SLACK_BYTES;
  private static final long SLOT_BYTES =
      2 * HEADER_BYTES
          + 2 * VECTOR_BYTES
          + NAME_STRIDE
          + CONTROL_STRIDE
          + QUERY_STRIDE
          + ANSWER_STRIDE;
  private static final int CACHE_LINE_BYTES = 64;

  /// The received queries, and after the engine their answers.
  final Batch batch = new Batch(Batch.Transport.UDP, SLOTS);

  // Keeps the memory that the addresses point into.
  @SuppressWarnings("UnusedVariable")
  private final MemorySegment memory;

  private final MemorySegment errno = LinuxSyscalls.newErrno();
  private final long receiveHeaders;
  private final long sendHeaders;
  private final long sendVectors;
  private final long names;
  private final long controls;
  private final long queries;
  private final long answers;
  private final int[] slotOfQuery = new int[SLOTS];
  private final UdpGsoGroups gsoGroups;

  /// @param gsoEnabled whether the kernel can cut messages up
  public DatagramRing(boolean gsoEnabled) {
    gsoGroups = new UdpGsoGroups(gsoEnabled);
    memory = Arena.ofAuto().allocate(SLOT_BYTES * SLOTS, CACHE_LINE_BYTES);
    receiveHeaders = memory.address();
    sendHeaders = receiveHeaders + SLOTS * HEADER_BYTES;
    long receiveVectors = sendHeaders + SLOTS * HEADER_BYTES;
    sendVectors = receiveVectors + SLOTS * VECTOR_BYTES;
    controls = sendVectors + SLOTS * VECTOR_BYTES;
    names = controls + SLOTS * CONTROL_STRIDE;
    queries = names + SLOTS * NAME_STRIDE;
    answers = queries + SLOTS * QUERY_STRIDE;
    for (int slot = 0; slot < SLOTS; slot++) {
      long vector = receiveVectors + slot * VECTOR_BYTES;
      Memory.putLong(vector, queryAddress(slot));
      Memory.putLong(vector + VECTOR_LENGTH_AT, QUERY_BYTES);
      long header = receiveHeader(slot);
      Memory.putLong(header + NAME_AT, nameAddress(slot));
      Memory.putLong(header + VECTOR_AT, vector);
      Memory.putLong(header + VECTOR_COUNT_AT, 1);
      Memory.putLong(header + CONTROL_AT, controlAddress(slot));
      resetHeader(header);
    }
  }

  /// Receives what is there, up to a count of at most [#SLOTS].
  ///
  /// @return how many, or -1 with the reason in [#errno]
  int receive(int fd, int count) {
    return LinuxSyscalls.recvmmsg(errno, fd, receiveHeaders, count);
  }

  /// The reason of the last -1.
  int errno() {
    return LinuxSyscalls.errno(errno);
  }

  /// Puts the datagrams received into the batch, except those that cannot be answered.
  void load(int received, FrontendCounters counters) {
    batch.clear();
    for (int slot = 0; slot < received; slot++) {
      long header = receiveHeader(slot);
      long name = nameAddress(slot);
      int port = Memory.getShort(name + LinuxAddress.PORT_AT);
      if ((Memory.getLong(header + FLAGS_AT) & MSG_TRUNC) != 0) {
        counters.add(Counter.UDP_DROPPED_OVERSIZED, 1);
      } else if (port == 0) {
        counters.add(Counter.UDP_DROPPED_PORT_ZERO, 1);
      } else {
        add(slot, (int) Memory.getLong(header + LENGTH_AT), name, port);
      }
    }
  }

  private void add(int slot, int length, long name, int port) {
    long high = 0;
    long low;
    // The family is a little-endian number below 256.
    if (Memory.getByte(name) == LinuxAddress.AF_INET) {
      low = ClientPrefix.mapped(Memory.getInt(name + LinuxAddress.V4_ADDRESS_AT));
    } else {
      high = networkLong(name + LinuxAddress.V6_ADDRESS_AT);
      low = networkLong(name + LinuxAddress.V6_ADDRESS_AT + Long.BYTES);
    }
    long answer = answers + slot * ANSWER_STRIDE;
    int query = batch.add(queryAddress(slot), length, answer, ANSWER_BYTES, high, low, port);
    slotOfQuery[query] = slot;
  }

  /// What leads an answer back to the client of a query in the batch: the length of its address,
  /// the address, and the control message.
  byte[] returnPath(int query) {
    int slot = slotOfQuery[query];
    long header = receiveHeader(slot);
    int nameLength = (int) Memory.getLong(header + NAME_LENGTH_AT);
    int controlLength = (int) Memory.getLong(header + CONTROL_LENGTH_AT);
    byte[] path = new byte[1 + nameLength + controlLength];
    path[0] = (byte) nameLength;
    Memory.copyToArray(nameAddress(slot), path, 1, nameLength);
    Memory.copyToArray(controlAddress(slot), path, 1 + nameLength, controlLength);
    return path;
  }

  /// Adds an answer of at most [#ANSWER_BYTES] to a batch that has room for it, as if its query had
  /// just been received.
  void add(byte[] returnPath, byte[] answer) {
    int slot = batch.size();
    int nameLength = returnPath[0];
    int controlLength = returnPath.length - 1 - nameLength;
    Memory.copyFromArray(returnPath, 1, nameAddress(slot), nameLength);
    Memory.copyFromArray(returnPath, 1 + nameLength, controlAddress(slot), controlLength);
    Memory.putLong(receiveHeader(slot) + NAME_LENGTH_AT, nameLength);
    Memory.putLong(receiveHeader(slot) + CONTROL_LENGTH_AT, controlLength);
    long at = answers + slot * ANSWER_STRIDE;
    Memory.copyFromArray(answer, 0, at, answer.length);
    batch.add(queryAddress(slot), 0, at, ANSWER_BYTES, 0, 0, 0);
    batch.answerLength(slot, answer.length);
    slotOfQuery[slot] = slot;
  }

  /// Lays out all answers in the batch, those that can leave together as one message.
  ///
  /// @return how many messages there are
  int stage() {
    gsoGroups.clear();
    for (int query = 0; query < batch.size(); query++) {
      int length = batch.answerLength(query);
      if (length > 0) {
        int slot = slotOfQuery[query];
        long header = receiveHeader(slot);
        if (Memory.getLong(header + CONTROL_LENGTH_AT) != 0) {
          setReplySource(controlAddress(slot), nameAddress(slot));
        }
        gsoGroups.add(query, length, header);
      }
    }
    long vector = sendVectors;
    for (int run = 0; run < gsoGroups.count(); run++) {
      vector = stage(run, vector);
    }
    return gsoGroups.count();
  }

  /// Lays out a message; returns where the vectors of the next one begin.
  private long stage(int run, long from) {
    int first = gsoGroups.first(run);
    long to = from;
    for (int query = first; query != UdpGsoGroups.END; query = gsoGroups.next(query)) {
      Memory.putLong(to, batch.answerAddress(query));
      Memory.putLong(to + VECTOR_LENGTH_AT, batch.answerLength(query));
      to += VECTOR_BYTES;
    }
    int slot = slotOfQuery[first];
    long received = receiveHeader(slot);
    long control = controlAddress(slot);
    long controlLength = Memory.getLong(received + CONTROL_LENGTH_AT);
    if (to > from + VECTOR_BYTES) {
      setGsoSize(control + controlLength, batch.answerLength(first));
      controlLength += SEGMENT_BYTES;
    }
    long header = sendHeaders + run * HEADER_BYTES;
    Memory.putLong(header + NAME_AT, nameAddress(slot));
    Memory.putLong(header + NAME_LENGTH_AT, Memory.getLong(received + NAME_LENGTH_AT));
    Memory.putLong(header + VECTOR_AT, from);
    Memory.putLong(header + VECTOR_COUNT_AT, (to - from) / VECTOR_BYTES);
    Memory.putLong(header + CONTROL_AT, control);
    Memory.putLong(header + CONTROL_LENGTH_AT, controlLength);
    return to;
  }

  /// Has the kernel make datagrams of this length of a message.
  private static void setGsoSize(long control, int length) {
    Memory.putLong(control, SEGMENT_LENGTH);
    Memory.putLong(control + SEGMENT_KIND_AT, SEGMENT_KIND);
    Memory.putLong(control + CONTROL_DATA_AT, length);
  }

  /// Answers in staged messages.
  int answers(int from, int count) {
    int answers = 0;
    for (int message = from; message < from + count; message++) {
      answers += (int) Memory.getLong(sendHeaders + message * HEADER_BYTES + VECTOR_COUNT_AT);
    }
    return answers;
  }

  /// Lays out what is left after so many messages, each answer by itself, as all from now on.
  ///
  /// @return how many messages there are
  int stageWithoutGso(int sent) {
    for (int run = 0; run < sent; run++) {
      for (int query = gsoGroups.first(run);
          query != UdpGsoGroups.END;
          query = gsoGroups.next(query)) {
        batch.answerLength(query, 0);
      }
    }
    gsoGroups.disableGso();
    return stage();
  }

  /// Makes the destination of the query the source of its answer, and clears the interface so that
  /// the answer follows the routing table. A link-local address means nothing without its
  /// interface.
  private static void setReplySource(long control, long name) {
    if (Memory.getByte(name) == LinuxAddress.AF_INET) {
      Memory.putInt(control + CONTROL_DATA_AT, 0);
      Memory.putInt(control + V4_SOURCE_AT, Memory.getInt(control + V4_DESTINATION_AT));
      Memory.putInt(control + V4_PADDING_AT, 0); // so that those of one way are equal
    } else if ((Memory.getShort(control + CONTROL_DATA_AT) & V6_LINK_LOCAL_MASK) != V6_LINK_LOCAL) {
      Memory.putInt(control + V6_INTERFACE_AT, 0);
    }
  }

  /// Sends staged messages from the given one on.
  ///
  /// @return how many were sent, or -1 with the reason in [#errno]
  int send(int fd, int from, int count) {
    return LinuxSyscalls.sendmmsg(errno, fd, sendHeaders + from * HEADER_BYTES, count);
  }

  /// Empties the batch, and makes the headers that were used ready for the next receive: the kernel
  /// overwrites capacities with lengths.
  void recycle(int received) {
    batch.clear();
    for (int slot = 0; slot < received; slot++) {
      resetHeader(receiveHeader(slot));
    }
  }

  private static void resetHeader(long header) {
    // 32-bit fields are written together with their padding.
    Memory.putLong(header + NAME_LENGTH_AT, LinuxAddress.BYTES_MAX);
    Memory.putLong(header + CONTROL_LENGTH_AT, CONTROL_BYTES);
  }

  private long receiveHeader(int slot) {
    return receiveHeaders + slot * HEADER_BYTES;
  }

  private long nameAddress(int slot) {
    return names + slot * NAME_STRIDE;
  }

  private long controlAddress(int slot) {
    return controls + slot * CONTROL_STRIDE;
  }

  private long queryAddress(int slot) {
    return queries + slot * QUERY_STRIDE;
  }

  private static long networkLong(long address) {
    return (long) Memory.getInt(address) << 32 | Integer.toUnsignedLong(Memory.getInt(address + 4));
  }
}

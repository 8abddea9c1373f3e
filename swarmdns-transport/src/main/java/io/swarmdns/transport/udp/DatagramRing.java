package io.swarmdns.transport.udp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.FrontendCounters;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.LinuxAddress;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.LinuxUdpSocket;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.transport.core.ProxyHeader;
import io.swarmdns.transport.core.TrustedProxies;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// The preallocated native memory that one event loop uses for recvmmsg(2) and sendmmsg(2), with
/// space for [#SLOTS] datagrams.
///
/// Each slot holds the client's address, a control message with the query's destination address,
/// the query and the response. The receive and send headers point to the same address and control
/// message, so a response needs no copy of either. [UdpGsoGroups] determines which responses are
/// sent as one message.
///
/// All sockets of the event loop share the ring, so no data stays in it between wakeups. For a
/// deferred response, the address and control message are copied out ([#returnPath]) and later
/// copied back with the response ([#add]). Confined to one thread.
public final class DatagramRing {
  /// The best batch size depends on the processor: it was 32 on an AMD EPYC and 64 or 128 on an
  /// Intel Xeon, with differences of up to 2 %.
  static final int SLOTS = 64;

  public static final int QUERY_BYTES = MessageLimits.UDP_QUERY_BYTES_MAX;

  /// The buffer size for one response. The engine also applies the configured maximum and the
  /// client's EDNS payload size.
  public static final int ANSWER_BYTES = 4096;

  // struct mmsghdr: a padded struct msghdr, followed by the number of bytes transferred.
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

  // struct cmsghdr, followed by struct in_pktinfo (interface, source address for responses,
  // destination) or struct in6_pktinfo (destination, interface).
  private static final int CONTROL_DATA_AT = 16;
  private static final int V4_SOURCE_AT = CONTROL_DATA_AT + 4;
  private static final int V4_DESTINATION_AT = CONTROL_DATA_AT + 8;
  private static final int V4_PADDING_AT = CONTROL_DATA_AT + 12;
  private static final int V6_INTERFACE_AT = CONTROL_DATA_AT + 16;
  private static final int CONTROL_BYTES = 40;
  private static final int V4_CONTROL_BYTES = 32;
  private static final long V4_CONTROL_KIND = 8L << 32; // IPPROTO_IP, IP_PKTINFO
  private static final long V6_CONTROL_KIND = 41 | 50L << 32; // IPPROTO_IPV6, IPV6_PKTINFO

  // For UDP GSO, a second control message follows: struct cmsghdr for UDP_SEGMENT, then the segment
  // size.
  private static final long SEGMENT_LENGTH = CONTROL_DATA_AT + 2;
  private static final int SEGMENT_KIND_AT = 8;
  private static final long SEGMENT_KIND =
      LinuxUdpSocket.SOL_UDP | (long) LinuxUdpSocket.UDP_SEGMENT << 32;
  private static final int SEGMENT_BYTES = 24;

  // fe80::/10
  private static final int V6_LINK_LOCAL = 0xfe80;
  private static final int V6_LINK_LOCAL_MASK = 0xffc0;

  // Query and response buffers are an odd number of cache lines apart. With a power-of-two stride,
  // the first lines of all slots would compete for a few sets of the L1 cache.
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

  /// The received queries and, once the engine has run, their responses.
  final Batch batch = new Batch(Batch.Transport.UDP, SLOTS);

  // Keeps the native memory alive while the raw addresses below point into it.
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
  private final ProxyHeader proxyHeader = new ProxyHeader();

  /// A view of the query buffers of all slots, for [#proxyHeader].
  private final ByteBuf queryBytes;

  /// @param gsoEnabled whether to use UDP generic segmentation offload (GSO)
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
    queryBytes =
        Unpooled.wrappedBuffer(
            memory.asSlice(queries - memory.address(), answers - queries).asByteBuffer());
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

  /// Receives up to `count` queued datagrams; `count` must not exceed [#SLOTS].
  ///
  /// @return the number of datagrams, or -1 with [#errno] set
  int receive(int fd, int count) {
    return LinuxSyscalls.recvmmsg(errno, fd, receiveHeaders, count);
  }

  /// Returns the error number of the last call that returned -1.
  int errno() {
    return LinuxSyscalls.errno(errno);
  }

  /// Adds the received datagrams to the batch. Drops datagrams that are oversized or come from port
  /// 0, and datagrams from proxies that lack a valid PROXY protocol header.
  ///
  /// @param bound the socket's address
  void load(int received, ClientPrefix bound, TrustedProxies proxies, FrontendCounters counters) {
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
        add(slot, (int) Memory.getLong(header + LENGTH_AT), name, port, bound, proxies, counters);
      }
    }
  }

  private void add(
      int slot,
      int length,
      long name,
      int port,
      ClientPrefix bound,
      TrustedProxies proxies,
      FrontendCounters counters) {
    long high = 0;
    long low;
    // The family is a little-endian number below 256, so its first byte is enough.
    if (Memory.getByte(name) == LinuxAddress.AF_INET) {
      low = ClientPrefix.mapped(Memory.getInt(name + LinuxAddress.V4_ADDRESS_AT));
    } else {
      high = networkLong(name + LinuxAddress.V6_ADDRESS_AT);
      low = networkLong(name + LinuxAddress.V6_ADDRESS_AT + Long.BYTES);
    }
    if (proxies.contains(high, low)) {
      var result =
          proxyHeader.parse(queryBytes, (int) (slot * QUERY_STRIDE), length, high, low, port);
      counters.add(result.counter, 1);
      if (result == ProxyHeader.Result.VALID) {
        int skipped = proxyHeader.length();
        addQuery(
            slot,
            skipped,
            length - skipped,
            proxyHeader.high(),
            proxyHeader.low(),
            proxyHeader.port());
        setLocalAddress(slot, bound);
        proxyHeader.copyDestination(batch, batch.size() - 1);
      }
    } else {
      addQuery(slot, 0, length, high, low, port);
      setLocalAddress(slot, bound);
    }
  }

  /// Adds the query that starts at `offset` in a slot. The response goes to the sender of the
  /// datagram, even if the client's address is a different one.
  private void addQuery(int slot, int offset, int length, long high, long low, int port) {
    long answer = answers + slot * ANSWER_STRIDE;
    int query =
        batch.add(queryAddress(slot) + offset, length, answer, ANSWER_BYTES, high, low, port);
    slotOfQuery[query] = slot;
  }

  /// Sets the local address of the newest query. Only a wildcard socket gets a control message.
  private void setLocalAddress(int slot, ClientPrefix bound) {
    int query = batch.size() - 1;
    long control = controlAddress(slot);
    if (Memory.getLong(receiveHeader(slot) + CONTROL_LENGTH_AT) == 0) {
      batch.localAddress(query, bound.high(), bound.low());
    } else if (Memory.getByte(nameAddress(slot)) == LinuxAddress.AF_INET) {
      batch.localAddress(query, 0, ClientPrefix.mapped(Memory.getInt(control + V4_DESTINATION_AT)));
    } else {
      long address = control + CONTROL_DATA_AT;
      batch.localAddress(query, networkLong(address), networkLong(address + Long.BYTES));
    }
  }

  /// Copies the data needed to respond later to a query in the batch: the length of the client's
  /// address, the address, and the control message.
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

  /// Adds a deferred response to the batch, as if its query had just been received. The batch must
  /// have a free slot, and the response must not exceed [#ANSWER_BYTES].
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

  /// Adds a query of another batch, as if the socket had received it. The response is not copied.
  /// Returns the slot.
  int adopt(Batch other, int query) {
    int slot =
        batch.add(other.queryAddress(query), 0, other.answerAddress(query), ANSWER_BYTES, 0, 0, 0);
    batch.answerLength(slot, other.answerLength(query));
    slotOfQuery[slot] = slot;
    int nameLength =
        LinuxAddress.write(
            nameAddress(slot),
            other.clientHigh(query),
            other.clientLow(query),
            other.clientPort(query));
    int controlLength =
        writeDestination(controlAddress(slot), other.localHigh(query), other.localLow(query));
    Memory.putLong(receiveHeader(slot) + NAME_LENGTH_AT, nameLength);
    Memory.putLong(receiveHeader(slot) + CONTROL_LENGTH_AT, controlLength);
    return slot;
  }

  /// Writes the control message that reports a query's destination, and returns its padded length.
  private static int writeDestination(long control, long high, long low) {
    Memory.clear(control, CONTROL_BYTES);
    if (ClientPrefix.isMapped(high, low)) {
      Memory.putLong(control, V4_PADDING_AT);
      Memory.putLong(control + Long.BYTES, V4_CONTROL_KIND);
      Memory.putInt(control + V4_DESTINATION_AT, (int) low);
      return V4_CONTROL_BYTES;
    }
    Memory.putLong(control, V6_INTERFACE_AT + Integer.BYTES);
    Memory.putLong(control + Long.BYTES, V6_CONTROL_KIND);
    Memory.putOffset(control + CONTROL_DATA_AT, high);
    Memory.putOffset(control + CONTROL_DATA_AT + Long.BYTES, low);
    return CONTROL_BYTES;
  }

  /// Builds the send headers for all responses in the batch, combining responses into one message
  /// where GSO allows.
  ///
  /// @return the number of messages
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

  /// Builds the send header for one GSO group. Returns the address at which the iovec entries of
  /// the next message start.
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

  /// Writes the control message that makes the kernel split a message into datagrams of this
  /// length.
  private static void setGsoSize(long control, int length) {
    Memory.putLong(control, SEGMENT_LENGTH);
    Memory.putLong(control + SEGMENT_KIND_AT, SEGMENT_KIND);
    Memory.putLong(control + CONTROL_DATA_AT, length);
  }

  /// Returns the number of responses in `count` staged messages, starting at index `from`.
  int answers(int from, int count) {
    int answers = 0;
    for (int message = from; message < from + count; message++) {
      answers += (int) Memory.getLong(sendHeaders + message * HEADER_BYTES + VECTOR_COUNT_AT);
    }
    return answers;
  }

  /// Disables GSO permanently, and restages all responses that were not in the first `sent`
  /// messages. Each restaged response gets its own message.
  ///
  /// @return the number of messages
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

  /// Sets the response's source address to the query's destination address, and clears the
  /// interface index so that the response follows the routing table. The interface index is kept
  /// for an IPv6 link-local address, which is ambiguous without an interface.
  private static void setReplySource(long control, long name) {
    if (Memory.getByte(name) == LinuxAddress.AF_INET) {
      Memory.putInt(control + CONTROL_DATA_AT, 0);
      Memory.putInt(control + V4_SOURCE_AT, Memory.getInt(control + V4_DESTINATION_AT));
      // Clear the padding, so that equal control messages compare equal byte for byte.
      Memory.putInt(control + V4_PADDING_AT, 0);
    } else if ((Memory.getShort(control + CONTROL_DATA_AT) & V6_LINK_LOCAL_MASK) != V6_LINK_LOCAL) {
      Memory.putInt(control + V6_INTERFACE_AT, 0);
    }
  }

  /// Sends `count` staged messages, starting at index `from`.
  ///
  /// @return the number of messages sent, or -1 with [#errno] set
  int send(int fd, int from, int count) {
    return LinuxSyscalls.sendmmsg(errno, fd, sendHeaders + from * HEADER_BYTES, count);
  }

  /// Clears the batch and resets the used headers for the next receive. The reset is needed because
  /// the kernel overwrites the buffer capacities with the actual lengths.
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

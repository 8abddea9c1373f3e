package io.swarmdns.transport.udp;

import io.swarmdns.zone.memory.Memory;

/// Which answers of a batch leave as one message.
///
/// Most of what an answer costs is its way through the kernel. Answers of one length to one client
/// can go it together: as one message, which the kernel cuts up at the end (`UDP_SEGMENT` in
/// udp(7)). Load balancers and forwarders ask like that, with many queries from one port. For a
/// client that asks once its answer is a run of its own. Belongs to one thread.
final class UdpGsoGroups {
  /// Behind the last answer of a run.
  static final int END = -1;

  /// What every link of IPv6 carries: the kernel refuses to cut a message into datagrams that the
  /// link does not take whole.
  private static final int LENGTH_MAX = 1232;

  // Of each run: its first and last answer, the header its first query came with, and what tells it
  // from most others.
  private final int[] first = new int[DatagramRing.SLOTS];
  private final int[] last = new int[DatagramRing.SLOTS];
  private final long[] firstHeader = new long[DatagramRing.SLOTS];
  private final long[] hash = new long[DatagramRing.SLOTS];
  private int count;

  // Of each answer: the next one of its run.
  private final int[] next = new int[DatagramRing.SLOTS];

  private boolean gsoEnabled;

  /// @param gsoEnabled whether the kernel can cut messages up
  UdpGsoGroups(boolean gsoEnabled) {
    this.gsoEnabled = gsoEnabled;
  }

  /// From now on each answer is a run of its own.
  void disableGso() {
    gsoEnabled = false;
  }

  void clear() {
    count = 0;
  }

  /// Adds an answer to a run of its length that goes its way, if there is one.
  ///
  /// @param query its place in the batch
  /// @param header that the query came with, whose address and control message lead back
  void add(int query, int length, long header) {
    next[query] = END;
    // The family, the port, and of IPv4 the address. Where these are the same, only answers of one
    // length have the same mark.
    long its = Memory.getLong(Memory.getLong(header + DatagramRing.NAME_AT)) ^ length;
    int run = gsoEnabled && length <= LENGTH_MAX ? find(its, header) : count;
    if (run < count) {
      next[last[run]] = query;
    } else {
      first[run] = query;
      firstHeader[run] = header;
      hash[run] = its;
      count++;
    }
    last[run] = query;
  }

  /// The run that an answer belongs to, or `count`.
  private int find(long its, long header) {
    int run = 0;
    while (run < count && (hash[run] != its || !isSamePath(firstHeader[run], header))) {
      run++;
    }
    return run;
  }

  private static boolean isSamePath(long one, long other) {
    return isSame(one, other, DatagramRing.NAME_AT, DatagramRing.NAME_LENGTH_AT)
        && isSame(one, other, DatagramRing.CONTROL_AT, DatagramRing.CONTROL_LENGTH_AT);
  }

  private static boolean isSame(long one, long other, int at, int lengthAt) {
    long length = Memory.getLong(one + lengthAt);
    return length == Memory.getLong(other + lengthAt)
        && Memory.isEqual(Memory.getLong(one + at), Memory.getLong(other + at), (int) length);
  }

  /// Runs so far.
  int count() {
    return count;
  }

  /// The first answer of a run.
  int first(int run) {
    return first[run];
  }

  /// The answer behind another one in its run, or [#END].
  int next(int query) {
    return next[query];
  }
}

package io.swarmdns.transport.udp;

import io.swarmdns.zone.memory.Memory;

/// Groups the responses of a batch for UDP generic segmentation offload (GSO).
///
/// Most of the cost of a response is its path through the kernel. Responses with the same length
/// and the same client address and port can be sent as one message, which the kernel splits into
/// datagrams as late as possible (`UDP_SEGMENT` in udp(7)). This helps with load balancers and
/// forwarders, because they send many queries from one port.
///
/// A group of responses that are sent as one message is called a *run*. A response that matches no
/// other response forms its own run. Confined to one thread.
final class UdpGsoGroups {
  /// Marks the end of a run.
  static final int END = -1;

  /// The largest UDP payload that every IPv6 link can carry. The kernel rejects GSO segments that
  /// exceed the link's MTU.
  private static final int LENGTH_MAX = 1232;

  /// The maximum number of responses in a run. The kernel accepts 64 segments and 65,507 bytes per
  /// message.
  private static final int RUN_MAX = 65_507 / LENGTH_MAX;

  /// The distance from the end of a socket address to an IPv4 address, and also to the lower half
  /// of an IPv6 address.
  private static final int ADDRESS_FROM_END = 12;

  private static final int BUCKET_BITS = 10;

  /// The multiplier of Fibonacci hashing.
  private static final long GOLDEN_RATIO = 0x9e37_79b9_7f4a_7c15L;

  // Per run: the first and last response, the number of responses, the receive header of the first
  // query, and a hash that distinguishes the run from most others.
  private final int[] first = new int[DatagramRing.SLOTS];
  private final int[] last = new int[DatagramRing.SLOTS];
  private final int[] size = new int[DatagramRing.SLOTS];
  private final long[] firstHeader = new long[DatagramRing.SLOTS];
  private final long[] hash = new long[DatagramRing.SLOTS];
  private int count;

  // Per response: the next response in the same run.
  private final int[] next = new int[DatagramRing.SLOTS];

  /// The newest run for each bucket of hashes. Entries are verified before use, so the table is
  /// never cleared. A collision only splits a run.
  private final short[] newestRun = new short[1 << BUCKET_BITS];

  private boolean gsoEnabled;

  /// @param gsoEnabled whether to combine responses; if false, each response forms its own run
  UdpGsoGroups(boolean gsoEnabled) {
    this.gsoEnabled = gsoEnabled;
  }

  /// Disables grouping, so that each response forms its own run.
  void disableGso() {
    gsoEnabled = false;
  }

  void clear() {
    count = 0;
  }

  /// Adds a response to the run with the same length and return path, or starts a new run.
  ///
  /// @param query the response's index in the batch
  /// @param header the query's receive header, whose address and control message define the return
  ///   path
  void add(int query, int length, long header) {
    next[query] = END;
    // For the same return path, equal hashes imply equal lengths.
    long its = addressHash(header) ^ length;
    int bucket = (int) ((its * GOLDEN_RATIO) >>> (Long.SIZE - BUCKET_BITS));
    int run = newestRun[bucket];
    if (gsoEnabled && length <= LENGTH_MAX && accepts(run, its, header)) {
      next[last[run]] = query;
      size[run]++;
    } else {
      run = count++;
      newestRun[bucket] = (short) run;
      first[run] = query;
      size[run] = 1;
      firstHeader[run] = header;
      hash[run] = its;
    }
    last[run] = query;
  }

  /// Combines the family, the port, and the IPv4 address or the lower half of the IPv6 address.
  private static long addressHash(long header) {
    long name = Memory.getLong(header + DatagramRing.NAME_AT);
    long end = name + Memory.getLong(header + DatagramRing.NAME_LENGTH_AT);
    return Memory.getLong(name) ^ Memory.getLong(end - ADDRESS_FROM_END);
  }

  /// Returns whether a response can be added to a run.
  private boolean accepts(int run, long its, long header) {
    return run < count
        && hash[run] == its
        && size[run] < RUN_MAX
        && isSamePath(firstHeader[run], header);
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

  /// Returns the number of runs.
  int count() {
    return count;
  }

  /// Returns the first response of a run.
  int first(int run) {
    return first[run];
  }

  /// Returns the response that follows `query` in its run, or [#END].
  int next(int query) {
    return next[query];
  }
}

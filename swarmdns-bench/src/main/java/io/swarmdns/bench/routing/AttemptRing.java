package io.swarmdns.bench.routing;

import java.util.Arrays;

/// The queries on their way, each sending of one an attempt with a number of its own, in a ring of
/// primitive arrays. Attempts end in the order of their numbers, because all have the same timeout.
final class AttemptRing {
  static final long NONE = -1;

  long[] query;
  long[] arrivedNanos;
  long[] sentNanos;
  long[] atServerNanos;
  long[] workedNanos;
  long[] heldNanos;
  long[] serviceNanos;
  int[] queue;
  int[] inFlight;
  int[] forwarder;
  int[] server;
  int[] group;
  byte[] tries;
  boolean[] open;

  /// The other attempt of the same query, where it was sent again before it had failed.
  long[] hedge;

  /// Whether that one has been answered.
  boolean[] settled;

  private long oldest;
  private long next;

  AttemptRing() {
    query = new long[1024];
    arrivedNanos = new long[1024];
    sentNanos = new long[1024];
    atServerNanos = new long[1024];
    workedNanos = new long[1024];
    heldNanos = new long[1024];
    serviceNanos = new long[1024];
    queue = new int[1024];
    inFlight = new int[1024];
    forwarder = new int[1024];
    server = new int[1024];
    group = new int[1024];
    tries = new byte[1024];
    open = new boolean[1024];
    hedge = new long[1024];
    settled = new boolean[1024];
  }

  /// A new attempt's number.
  long add() {
    if (next - oldest == query.length) {
      grow();
    }
    return next++;
  }

  /// Where in the arrays an attempt is.
  int at(long attempt) {
    return (int) attempt & query.length - 1;
  }

  boolean isRetained(long attempt) {
    return attempt >= oldest;
  }

  /// Whether there is one of that number, or has been.
  boolean isAllocated(long attempt) {
    return attempt < next;
  }

  long oldest() {
    return oldest;
  }

  boolean isEmpty() {
    return oldest == next;
  }

  void removeOldest() {
    oldest++;
  }

  /// To twice the size: what was at i is at i or at i + size, by its number.
  private void grow() {
    query = doubled(query);
    arrivedNanos = doubled(arrivedNanos);
    sentNanos = doubled(sentNanos);
    atServerNanos = doubled(atServerNanos);
    workedNanos = doubled(workedNanos);
    heldNanos = doubled(heldNanos);
    serviceNanos = doubled(serviceNanos);
    queue = doubled(queue);
    inFlight = doubled(inFlight);
    forwarder = doubled(forwarder);
    server = doubled(server);
    group = doubled(group);
    hedge = doubled(hedge);
    int size = tries.length;
    tries = Arrays.copyOf(tries, 2 * size);
    System.arraycopy(tries, 0, tries, size, size);
    open = doubled(open);
    settled = doubled(settled);
  }

  private static boolean[] doubled(boolean[] array) {
    var copy = Arrays.copyOf(array, 2 * array.length);
    System.arraycopy(array, 0, copy, array.length, array.length);
    return copy;
  }

  private static long[] doubled(long[] array) {
    var copy = Arrays.copyOf(array, 2 * array.length);
    System.arraycopy(array, 0, copy, array.length, array.length);
    return copy;
  }

  private static int[] doubled(int[] array) {
    var copy = Arrays.copyOf(array, 2 * array.length);
    System.arraycopy(array, 0, copy, array.length, array.length);
    return copy;
  }
}

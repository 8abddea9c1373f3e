package io.swarmdns.zone.limit;

import org.jspecify.annotations.Nullable;

/// Remembers hashes of the names that other nodes have answered with an exact match. The set is
/// only a hint: it forgets names when it is full, and keeps deleted ones.
///
/// All event loops share one instance without locks, because a race only loses a name.
public final class KnownNames {
  private static final int CAPACITY = 1 << 18;
  private static final int BUCKET_SIZE = 8;

  /// Allocated on first use, because many nodes never relay.
  private volatile int @Nullable [] tags;

  KnownNames() {}

  /// Does not allocate.
  ///
  /// @param hash a keyed hash from [RateTable#hash]
  public boolean contains(long hash) {
    int[] table = tags;
    if (table == null) {
      return false;
    }
    int first = bucket(hash);
    for (int i = first; i < first + BUCKET_SIZE; i++) {
      if (table[i] == tag(hash)) {
        return true;
      }
    }
    return false;
  }

  /// Adds a name, which displaces the oldest name of its bucket.
  public void add(long hash) {
    if (contains(hash)) {
      return;
    }
    int[] table = tags;
    if (table == null) {
      table = new int[CAPACITY];
      tags = table;
    }
    int first = bucket(hash);
    System.arraycopy(table, first, table, first + 1, BUCKET_SIZE - 1);
    table[first] = tag(hash);
  }

  private static int bucket(long hash) {
    return (int) hash & (CAPACITY - BUCKET_SIZE);
  }

  /// A tag is never 0, which marks a free entry.
  private static int tag(long hash) {
    return (int) (hash >>> Integer.SIZE) | 1;
  }
}

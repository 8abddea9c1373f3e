package io.swarmdns.zone.answer;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Objects;

/// Prefetches the zone memory that a window of queries will need, for all the queries at once.
///
/// A lookup in a large zone causes two dependent cache misses: first the hash bucket, then the
/// node. This class reads all buckets in one short loop and all nodes in another, so the processor
/// overlaps the misses instead of waiting for each in turn. The addresses are guessed from part of
/// the hash. They do not affect the response, and a wrong guess costs only a little time.
///
/// Also prefetching the RRset within the node, or the nodes of its targets, cost more time than it
/// saved. Not thread-safe.
final class MemoryPrefetcher {
  /// The maximum number of names prefetched per query, starting at the deepest name that can exist
  /// in the zone and moving towards the apex. The lookup usually ends at one of these names.
  private static final int LABELS_MAX = 3;

  // For each name to prefetch: the index of its query in the window, its hash and its bucket.
  private final int[] queries;
  private final long[] hashes;
  private final long[] buckets;

  private long read; // prevents the JIT compiler from eliminating the reads

  MemoryPrefetcher(int windowSize) {
    queries = new int[windowSize * LABELS_MAX];
    hashes = new long[queries.length];
    buckets = new long[queries.length];
  }

  /// Prefetches the memory for the first `count` queries of the window.
  void touch(QueryState[] window, int count) {
    int names = collectNames(window, count);
    long seen = 0;
    // The fewer instructions this loop has, the more of its cache misses overlap. Computing the
    // addresses beforehand halves the time for NXDOMAIN queries.
    for (int i = 0; i < names; i++) {
      seen ^= Memory.getLong(buckets[i]);
    }
    for (int i = 0; i < names; i++) {
      seen ^= Objects.requireNonNull(window[queries[i]].zone).touchNode(hashes[i]);
    }
    read ^= seen;
  }

  /// Fills the arrays, and returns the number of names.
  private int collectNames(QueryState[] window, int count) {
    int names = 0;
    for (int i = 0; i < count; i++) {
      var pending = window[i];
      var zone = pending.zone;
      if (zone != null) {
        int end = end(zone, pending);
        for (int label = first(zone, pending); label < end; label++) {
          queries[names] = i;
          hashes[names] = pending.query.name().hash(label);
          buckets[names] = zone.bucketAddress(hashes[names]);
          names++;
        }
      }
    }
    return names;
  }

  private static int first(ZoneVersion zone, QueryState pending) {
    return Math.max(0, pending.apexLabel - zone.depth());
  }

  private static int end(ZoneVersion zone, QueryState pending) {
    return Math.min(pending.apexLabel, first(zone, pending) + LABELS_MAX);
  }

  /// Returns a meaningless value derived from the prefetched memory.
  long read() {
    return read;
  }
}

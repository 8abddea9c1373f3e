package io.swarmdns.authority.jobs;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Keys in the order of their deadlines. Each key has at most one deadline. Not thread-safe.
public final class DeadlineQueue<K extends Comparable<K>> {
  private record Entry<K>(long atMillis, K key) {}

  private final TreeSet<Entry<K>> order =
      new TreeSet<>(Comparator.<Entry<K>>comparingLong(Entry::atMillis).thenComparing(Entry::key));
  private final Map<K, Entry<K>> byKey = new HashMap<>();

  /// Sets or replaces the deadline of a key.
  public void put(K key, long atMillis) {
    remove(key);
    var entry = new Entry<>(atMillis, key);
    byKey.put(key, entry);
    order.add(entry);
  }

  public void remove(K key) {
    var entry = byKey.remove(key);
    if (entry != null) {
      order.remove(entry);
    }
  }

  public void clear() {
    byKey.clear();
    order.clear();
  }

  /// Removes and returns the key that has been due for the longest time; empty if none is due.
  public Optional<K> next(long nowMillis) {
    if (firstMillis() > nowMillis) {
      return Optional.empty();
    }
    var key = order.first().key();
    remove(key);
    return Optional.of(key);
  }

  /// The earliest deadline, or `Long.MAX_VALUE` if the queue is empty.
  long firstMillis() {
    return order.isEmpty() ? Long.MAX_VALUE : order.first().atMillis();
  }

  long countDue(long nowMillis) {
    return order.stream().takeWhile(entry -> entry.atMillis() <= nowMillis).count();
  }

  /// A key's deadline, or `Long.MAX_VALUE` if it has none.
  long millisOf(K key) {
    var entry = byKey.get(key);
    return entry == null ? Long.MAX_VALUE : entry.atMillis();
  }
}

package io.swarmdns.zone.sign;

import java.util.Arrays;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What an edit does to a chain of proofs, which is a circle in the order of its keys: links come
/// and go, and those before them point elsewhere.
///
/// Names are brought in ascending order of their keys, each once. So the link before one that is
/// gone has been decided when it is asked for, and a hundred thousand names that go at once take no
/// longer than as many single ones.
final class DenialChainPatch {
  /// The chain before the edit.
  interface Chain {
    /// The last link below the key, the very last where there is none; null without any links.
    @Nullable Link before(byte[] key);

    /// The link with this key, which there is.
    Link at(byte[] key);

    /// Has no links.
    Chain NONE =
        new Chain() {
          @Override
          public @Nullable Link before(byte[] key) {
            return null;
          }

          @Override
          public Link at(byte[] key) {
            throw new IllegalArgumentException("a chain without links");
          }
        };
  }

  /// @param next key of the one behind it
  record Link(byte[] key, byte[] next) {}

  private final Chain chain;

  /// Links as they are to be, by key: the key of the next.
  private final NavigableMap<byte[], byte[]> links = new TreeMap<>(Arrays::compareUnsigned);

  /// What is no link any more: the key of the last link before it that stays.
  private final NavigableMap<byte[], byte[]> removed = new TreeMap<>(Arrays::compareUnsigned);

  DenialChainPatch(Chain chain) {
    this.chain = chain;
  }

  /// A link stays, and is looked at again.
  void keep(byte[] key) {
    if (!links.containsKey(key)) {
      links.put(key, chain.at(key).next());
    }
  }

  void insert(byte[] key) {
    byte[] before = before(key);
    links.put(key, before == null ? key : next(before));
    if (before != null) {
      links.put(before, key);
    }
  }

  void remove(byte[] key) {
    byte[] next = next(key);
    byte[] before = Objects.requireNonNull(before(key));
    links.remove(key);
    removed.put(key, before);
    if (!Arrays.equals(before, key)) {
      links.put(before, next);
    }
  }

  private byte[] next(byte[] key) {
    byte[] next = links.get(key);
    return next == null ? chain.at(key).next() : next;
  }

  /// The key of the last link before this one, in the circle as it is by now; null for none.
  private byte @Nullable [] before(byte[] key) {
    var old = chain.before(key);
    byte[] untouched = old == null ? null : removed.getOrDefault(old.key(), old.key());
    var lower = links.lowerEntry(key);
    var touched = lower == null ? links.lastEntry() : lower;
    if (untouched == null || touched == null) {
      return untouched == null && touched != null ? touched.getKey() : untouched;
    }
    boolean isUntouchedBelow = Arrays.compareUnsigned(untouched, key) < 0;
    boolean isTouchedBelow = lower != null;
    if (isUntouchedBelow != isTouchedBelow) {
      return isUntouchedBelow ? untouched : touched.getKey();
    }
    return Arrays.compareUnsigned(untouched, touched.getKey()) > 0 ? untouched : touched.getKey();
  }

  /// The links that may be others than before.
  NavigableMap<byte[], byte[]> links() {
    return Collections.unmodifiableNavigableMap(links);
  }

  /// Keys of what is no link any more.
  Set<byte[]> removed() {
    return Collections.unmodifiableSet(removed.keySet());
  }
}

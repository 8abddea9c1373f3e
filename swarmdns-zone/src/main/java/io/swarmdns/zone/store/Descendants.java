package io.swarmdns.zone.store;

import io.swarmdns.zone.name.SortKey;
import java.util.Arrays;

/// Iterates over the existing descendants of a name in canonical order.
final class Descendants {
  /// A search for a name's descendants saves its position for later searches only if it had to skip
  /// at least this many edited names.
  private static final int REMEMBERED_STEPS_MIN = 8;

  private final ZoneImage image;
  private final EditMemory memory;
  private final Overlay overlay;
  private final byte[] key;
  private final long parent;
  private long base;
  private byte[] last;

  /// @param key the name's [SortKey]
  /// @param parent the name's node in the image, or 0
  Descendants(ZoneImage image, EditMemory memory, Overlay overlay, byte[] key, long parent) {
    this.image = image;
    this.memory = memory;
    this.overlay = overlay;
    this.key = key;
    this.parent = parent;
    last = key;
  }

  /// Positions the iterator before the first descendant.
  void begin() {
    base = parent;
    advanceBase();
  }

  /// Returns whether at least one descendant exists.
  boolean isAny() {
    var entry = overlay.presentAbove(key);
    return (entry != null && isBelow(entry.sortKey())) || isAnyInImage();
  }

  private boolean isAnyInImage() {
    if (parent == 0) {
      return false;
    }
    long node = memory.passedBelow(parent);
    if (node == 0) {
      node = image.nodeAfter(parent);
    }
    long last = node;
    int steps = 0;
    while (node != 0 && isBelow(keyOf(node)) && isEdited(node)) {
      last = node;
      node = image.nodeAfter(node);
      steps++;
    }
    if (steps >= REMEMBERED_STEPS_MIN) {
      memory.passedBelow(parent, last);
    }
    return node != 0 && isBelow(keyOf(node));
  }

  private void advanceBase() {
    while (base != 0) {
      base = image.nodeAfter(base);
      if (base == 0 || !isBelow(keyOf(base))) {
        base = 0;
      } else if (!isEdited(base)) {
        return;
      }
    }
  }

  long next() {
    while (true) {
      var entry = overlay.higher(last);
      if (entry != null && !isBelow(entry.sortKey())) {
        entry = null;
      }
      byte[] baseKey = base == 0 ? null : keyOf(base);
      if (entry == null
          || (baseKey != null && Arrays.compareUnsigned(baseKey, entry.sortKey()) < 0)) {
        long node = base;
        advanceBase();
        return node;
      }
      last = entry.sortKey();
      if (entry.node() != 0) {
        return entry.node();
      }
    }
  }

  private boolean isEdited(long node) {
    byte[] nodeKey = keyOf(node);
    return overlay.withKey(nodeKey, nodeKey.length) != null;
  }

  private boolean isBelow(byte[] other) {
    return other.length > key.length && Arrays.equals(other, 0, key.length, key, 0, key.length);
  }

  private static byte[] keyOf(long node) {
    return SortKey.of(OwnerNode.nameBytes(node));
  }
}

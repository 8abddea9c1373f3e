package io.swarmdns.zone.select;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds the [Variants] of the steered RRsets of one zone version, without allocation.
///
/// The index is an immutable hash trie, so an edit copies only one path. Its key is the 64-bit hash
/// of the owner name, combined with the type. Names need not be compared, because the name hash has
/// a secret key, which makes collisions negligible.
public final class VariantIndex {
  private static final int BITS_PER_LEVEL = 4;
  private static final int SLOTS = 1 << BITS_PER_LEVEL;

  /// The index without entries.
  public static final VariantIndex EMPTY = new VariantIndex(new Object[SLOTS]);

  private record Leaf(long key, Variants variants) {}

  /// Each slot holds nothing, a [Leaf], or the next level.
  private final @Nullable Object[] slots;

  private final boolean needsLocations;

  private VariantIndex(@Nullable Object[] slots) {
    this.slots = slots;
    needsLocations = Arrays.stream(slots).anyMatch(VariantIndex::needsLocations);
  }

  private static boolean needsLocations(@Nullable Object slot) {
    return slot instanceof Leaf leaf
        ? leaf.variants.plan.table.needsLocations()
        : slot instanceof VariantIndex next && next.needsLocations;
  }

  /// Returns whether any rule has a condition on the client's geographic location.
  public boolean needsLocations() {
    return needsLocations;
  }

  public boolean isEmpty() {
    return Arrays.stream(slots).allMatch(Objects::isNull);
  }

  /// Returns the variants of an RRset, or null if the RRset is not steered.
  public @Nullable Variants get(long ownerHash, int type) {
    long key = ownerHash + type;
    Object found = this;
    for (int shift = 0; found instanceof VariantIndex level; shift += BITS_PER_LEVEL) {
      found = level.slots[slot(key, shift)];
    }
    return found instanceof Leaf leaf && leaf.key == key ? leaf.variants : null;
  }

  /// Returns a copy in which one RRset has the given variants.
  ///
  /// @param variants null if the RRset is not steered
  public VariantIndex with(long ownerHash, int type, @Nullable Variants variants) {
    long key = ownerHash + type;
    if (variants == null) {
      return get(ownerHash, type) == null ? this : with(key, null, 0);
    }
    return with(key, new Leaf(key, variants), 0);
  }

  private VariantIndex with(long key, @Nullable Leaf leaf, int shift) {
    var copy = slots.clone();
    int slot = slot(key, shift);
    int below = shift + BITS_PER_LEVEL;
    if (slots[slot] instanceof VariantIndex next) {
      var changed = next.with(key, leaf, below);
      copy[slot] = changed.isEmpty() ? null : changed;
    } else if (slots[slot] instanceof Leaf other && other.key != key) {
      copy[slot] = EMPTY.with(other.key, other, below).with(key, leaf, below);
    } else {
      copy[slot] = leaf;
    }
    return new VariantIndex(copy);
  }

  private static int slot(long key, int shift) {
    return (int) (key >>> shift) & (SLOTS - 1);
  }
}

package io.swarmdns.zone.store;

import io.swarmdns.zone.name.SortKey;
import io.swarmdns.zone.store.Overlay.Entry;
import org.jspecify.annotations.Nullable;

/// The edits made to a zone's NSEC or NSEC3 chain since the base image was built. Immutable.
///
/// Finding the last chain record at or before a name takes polylogarithmic time in the number of
/// edits, regardless of which names were edited. A linear scan would be too slow: after 100,000
/// consecutive names have been deleted, a query for one of them would have to skip them all.
///
/// @param links the edited names that are currently in the chain
/// @param replaced the edited names that are in the base image's chain
record ChainEdits(@Nullable EditTree links, @Nullable EditTree replaced) {
  static final ChainEdits NONE = new ChainEdits(null, null);

  /// The nodes of a base image's NSEC or NSEC3 chain, indexed by position in canonical order.
  interface BaseLinks {
    long node(int position);
  }

  /// Returns whether the chain is unchanged from the base image.
  boolean isEmpty() {
    return links == null && replaced == null;
  }

  /// Returns a copy that includes one more edited name.
  ///
  /// @param isLink whether the name is in the chain after the edit
  /// @param wasLink whether the name is in the base image's chain
  ChainEdits put(Entry entry, boolean isLink, boolean wasLink) {
    if (!isLink && !wasLink && EditTree.get(links, entry.sortKey()) == null) {
      return this;
    }
    return new ChainEdits(
        isLink ? EditTree.put(links, entry) : EditTree.remove(links, entry.sortKey()),
        wasLink ? EditTree.put(replaced, entry) : replaced);
  }

  /// Returns the last node of the edited chain that sorts at or before the key, or 0 if there is
  /// none.
  ///
  /// @param position the position of the base image's last link at or before the key, or -1 if
  ///   there is none
  /// @param scratch a work buffer of [SortKey#LENGTH_MAX] bytes
  long floor(BaseLinks base, int position, byte[] key, int keyLength, byte[] scratch) {
    var edited = EditTree.floor(links, key, keyLength);
    if (edited != null && (position < 0 || !isAfter(base.node(position), edited, scratch))) {
      return edited.node();
    }
    int untouched = lastUntouched(base, position, scratch);
    if (untouched < 0) {
      return edited == null ? 0 : edited.node();
    }
    long node = base.node(untouched);
    return edited == null || isAfter(node, edited, scratch) ? node : edited.node();
  }

  private static boolean isAfter(long node, Entry entry, byte[] scratch) {
    byte[] key = entry.sortKey();
    return NsecIndex.compare(node, key, key.length, scratch) > 0;
  }

  /// Searches the base image's chain for the last unedited record at or before `position`, and
  /// returns that record's position, or -1 if there is none. The search goes backwards in doubling
  /// steps until the range contains an unedited record, and then bisects the range.
  private int lastUntouched(BaseLinks base, int position, byte[] scratch) {
    if (replaced == null || position < 0) {
      return position;
    }
    int replacedUpTo = rank(base.node(position), EditTree.EQUAL_TOO, scratch);
    int none = position + 1; // all links from this index to `position` were edited
    int some = -1;
    for (int step = 1; some < 0 && none > 0; step *= 2) {
      int at = Math.max(0, none - step);
      int edited = replacedUpTo - rank(base.node(at), EditTree.NOT_EQUAL, scratch);
      if (edited <= position - at) {
        some = at;
      } else {
        none = at;
      }
    }
    while (some >= 0 && none - some > 1) {
      int at = (some + none) >>> 1;
      int edited = replacedUpTo - rank(base.node(at), EditTree.NOT_EQUAL, scratch);
      if (edited <= position - at) {
        some = at;
      } else {
        none = at;
      }
    }
    return some;
  }

  /// Counts the edited records of the base image's chain that sort before the node. The node itself
  /// is included if `bound` is [EditTree#EQUAL_TOO].
  private int rank(long node, int bound, byte[] scratch) {
    int length = SortKey.write(OwnerNode.name(node), OwnerNode.nameLength(node), scratch);
    return EditTree.countBelow(replaced, scratch, length, bound);
  }
}

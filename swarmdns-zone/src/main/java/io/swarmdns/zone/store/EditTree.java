package io.swarmdns.zone.store;

import io.swarmdns.zone.store.Overlay.Entry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An immutable weight-balanced tree of overlay entries, ordered by sort key. `null` represents the
/// empty tree. Hirai and Yamamoto proved the balance parameters (3, 2) correct (Balancing
/// weight-balanced trees, JFP 2011).
///
/// @param size the number of entries in this subtree
/// @param present the number of entries in this subtree that are not deleted names
record EditTree(
    Entry entry, @Nullable EditTree left, @Nullable EditTree right, int size, int present) {
  /// Values for the `bound` argument of [#countBelow]. `EQUAL_TOO` counts an entry with an equal
  /// key, and `NOT_EQUAL` does not.
  static final int EQUAL_TOO = 1;

  static final int NOT_EQUAL = 0;

  /// The maximum ratio between the weights of two sibling subtrees.
  private static final int DELTA = 3;

  /// A single rotation restores balance if the weight ratio of the inner to the outer grandchild is
  /// below this value.
  private static final int RATIO = 2;

  static int sizeOf(@Nullable EditTree tree) {
    return tree == null ? 0 : tree.size;
  }

  private static int presentIn(@Nullable EditTree tree) {
    return tree == null ? 0 : tree.present;
  }

  /// Returns a tree that contains the entry, replacing any entry with the same key.
  static EditTree put(@Nullable EditTree tree, Entry entry) {
    if (tree == null) {
      return joined(entry, null, null);
    }
    int order = Arrays.compareUnsigned(entry.sortKey(), tree.entry.sortKey());
    if (order < 0) {
      return balanced(tree.entry, put(tree.left, entry), tree.right);
    }
    if (order > 0) {
      return balanced(tree.entry, tree.left, put(tree.right, entry));
    }
    return joined(entry, tree.left, tree.right);
  }

  /// Returns a tree without the entry for `key`. The key does not have to be present.
  static @Nullable EditTree remove(@Nullable EditTree tree, byte[] key) {
    if (tree == null) {
      return null;
    }
    int order = Arrays.compareUnsigned(key, tree.entry.sortKey());
    if (order == 0) {
      return glued(tree.left, tree.right);
    }
    return order < 0
        ? balanced(tree.entry, remove(tree.left, key), tree.right)
        : balanced(tree.entry, tree.left, remove(tree.right, key));
  }

  /// Joins the two subtrees of a removed entry into one tree.
  private static @Nullable EditTree glued(@Nullable EditTree left, @Nullable EditTree right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    if (left.size > right.size) {
      var last = left;
      while (last.right != null) {
        last = last.right;
      }
      return balanced(last.entry, remove(left, last.entry.sortKey()), right);
    }
    var first = right;
    while (first.left != null) {
      first = first.left;
    }
    return balanced(first.entry, left, remove(right, first.entry.sortKey()));
  }

  /// Returns the entry for `key`, or null.
  static @Nullable Entry get(@Nullable EditTree tree, byte[] key) {
    while (tree != null) {
      int order = Arrays.compareUnsigned(key, tree.entry.sortKey());
      if (order == 0) {
        return tree.entry;
      }
      tree = order < 0 ? tree.left : tree.right;
    }
    return null;
  }

  /// Counts the entries with a key less than `key`. An equal key is also counted if `bound` is
  /// [#EQUAL_TOO].
  static int countBelow(@Nullable EditTree tree, byte[] key, int keyLength, int bound) {
    int count = 0;
    while (tree != null) {
      byte[] own = tree.entry.sortKey();
      if (Arrays.compareUnsigned(own, 0, own.length, key, 0, keyLength) < bound) {
        count += sizeOf(tree.left) + 1;
        tree = tree.right;
      } else {
        tree = tree.left;
      }
    }
    return count;
  }

  /// Returns the last entry with a key less than or equal to `key`, or null.
  static @Nullable Entry floor(@Nullable EditTree tree, byte[] key, int keyLength) {
    Entry best = null;
    while (tree != null) {
      byte[] own = tree.entry.sortKey();
      if (Arrays.compareUnsigned(own, 0, own.length, key, 0, keyLength) <= 0) {
        best = tree.entry;
        tree = tree.right;
      } else {
        tree = tree.left;
      }
    }
    return best;
  }

  /// Returns the first entry with a key greater than `key`, or null.
  static @Nullable Entry higher(@Nullable EditTree tree, byte[] key) {
    Entry best = null;
    while (tree != null) {
      if (Arrays.compareUnsigned(key, tree.entry.sortKey()) < 0) {
        best = tree.entry;
        tree = tree.left;
      } else {
        tree = tree.right;
      }
    }
    return best;
  }

  /// Returns the first entry that has a key greater than `key` and is not a deleted name, or null
  /// if there is none. Subtrees that contain only deleted names are skipped, so many deletions do
  /// not slow the search.
  static @Nullable Entry firstPresentAbove(@Nullable EditTree tree, byte[] key) {
    if (tree == null || tree.present == 0) {
      return null;
    }
    if (Arrays.compareUnsigned(key, tree.entry.sortKey()) >= 0) {
      return firstPresentAbove(tree.right, key);
    }
    var before = firstPresentAbove(tree.left, key);
    if (before != null) {
      return before;
    }
    return tree.entry.node() != 0 ? tree.entry : firstPresentAbove(tree.right, key);
  }

  /// Iterates over the entries in ascending key order.
  static Iterator<Entry> iterator(@Nullable EditTree tree) {
    var path = new ArrayDeque<EditTree>();
    pushLeft(path, tree);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return !path.isEmpty();
      }

      @Override
      public Entry next() {
        if (path.isEmpty()) {
          throw new NoSuchElementException();
        }
        var node = path.pop();
        pushLeft(path, node.right);
        return node.entry;
      }
    };
  }

  private static void pushLeft(ArrayDeque<EditTree> path, @Nullable EditTree tree) {
    for (; tree != null; tree = tree.left) {
      path.push(tree);
    }
  }

  private static int weight(@Nullable EditTree tree) {
    return sizeOf(tree) + 1;
  }

  private static EditTree joined(Entry entry, @Nullable EditTree left, @Nullable EditTree right) {
    int present = presentIn(left) + presentIn(right) + (entry.node() == 0 ? 0 : 1);
    return new EditTree(entry, left, right, sizeOf(left) + sizeOf(right) + 1, present);
  }

  /// Joins an entry and two subtrees, and rotates if necessary. The subtrees must have been in
  /// balance before a single insertion or removal.
  private static EditTree balanced(Entry entry, @Nullable EditTree left, @Nullable EditTree right) {
    if (right != null && weight(right) > DELTA * weight(left)) {
      return weight(right.left) < RATIO * weight(right.right)
          ? joined(right.entry, joined(entry, left, right.left), right.right)
          : leaningLeft(entry, left, right);
    }
    if (left != null && weight(left) > DELTA * weight(right)) {
      return weight(left.right) < RATIO * weight(left.left)
          ? joined(left.entry, left.left, joined(entry, left.right, right))
          : leaningRight(entry, left, right);
    }
    return joined(entry, left, right);
  }

  /// Performs a double rotation that makes the heavy inner child of `right` the root.
  private static EditTree leaningLeft(Entry entry, @Nullable EditTree left, EditTree right) {
    EditTree root = Objects.requireNonNull(right.left);
    return joined(
        root.entry, joined(entry, left, root.left), joined(right.entry, root.right, right.right));
  }

  /// Performs a double rotation that makes the heavy inner child of `left` the root.
  private static EditTree leaningRight(Entry entry, EditTree left, @Nullable EditTree right) {
    EditTree root = Objects.requireNonNull(left.right);
    return joined(
        root.entry, joined(left.entry, left.left, root.left), joined(entry, root.right, right));
  }
}

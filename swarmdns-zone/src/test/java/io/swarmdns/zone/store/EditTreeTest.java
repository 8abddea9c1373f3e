package io.swarmdns.zone.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.store.Overlay.Entry;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EditTreeTest {
  private static final int COUNT = 5000;

  @Test
  void ascendingKeysKeepTheTreeBalanced() {
    assertBalanced(i -> i);
  }

  @Test
  void descendingKeysKeepTheTreeBalanced() {
    assertBalanced(i -> COUNT - i);
  }

  @Test
  void zigzaggingKeysKeepTheTreeBalanced() {
    assertBalanced(i -> i % 2 == 0 ? i : COUNT * 2 - i);
  }

  @Test
  void randomKeysKeepTheTreeBalanced() {
    long seed = Long.getLong("tests.seed", 1);
    System.out.println("seed " + seed);
    var random = new Random(seed);
    assertBalanced(i -> random.nextInt(1 << 20));
  }

  @Test
  void removingKeepsTheTreeBalancedAndAgreesWithASortedMap() {
    long seed = Long.getLong("tests.seed", 1);
    var random = new Random(seed);
    var model = new TreeMap<byte[], Entry>(Arrays::compareUnsigned);
    EditTree tree = null;
    for (int i = 0; i < 4 * COUNT; i++) {
      byte[] key = {(byte) random.nextInt(8), (byte) random.nextInt(256)};
      boolean growing = i / COUNT % 2 == 0;
      if (random.nextInt(4) == 0 == growing) {
        tree = EditTree.remove(tree, key);
        model.remove(key);
      } else {
        var entry = new Entry(i, key, key, i);
        tree = EditTree.put(tree, entry);
        model.put(key, entry);
      }
      assertSame(model.get(key), EditTree.get(tree, key), "seed " + seed);
      assertEquals(
          model.headMap(key, true).size(),
          EditTree.countBelow(tree, key, key.length, EditTree.EQUAL_TOO),
          "seed " + seed);
      if (i % 500 == 0) {
        verify(tree);
      }
    }
    for (byte[] key : List.copyOf(model.keySet())) {
      tree = EditTree.remove(tree, key);
    }
    assertNull(tree);
  }

  private static void assertBalanced(IntUnaryOperator keyOf) {
    EditTree tree = null;
    for (int i = 0; i < COUNT; i++) {
      int key = keyOf.applyAsInt(i);
      byte[] bytes = {(byte) (key >> 16), (byte) (key >> 8), (byte) key};
      tree = EditTree.put(tree, new Entry(key, bytes, bytes, i));
    }
    verify(tree);
  }

  /// Checks the size and the balance of every subtree.
  private static void verify(@Nullable EditTree tree) {
    if (tree == null) {
      return;
    }
    int left = EditTree.sizeOf(tree.left());
    int right = EditTree.sizeOf(tree.right());
    assertEquals(left + right + 1, tree.size());
    assertTrue(left + 1 <= 3 * (right + 1) && right + 1 <= 3 * (left + 1), left + " " + right);
    verify(tree.left());
    verify(tree.right());
  }
}

package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.store.Overlay.Entry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A node of an immutable compressed hash trie (Steindorfer and Vinju, OOPSLA 2015). Each level
/// consumes six bits of the hash, lowest bits first, to select one of 64 positions. Two bitmaps
/// mark the positions that hold entries and child nodes. One dense array stores the entries in
/// position order, followed by the child nodes.
///
/// An entry slot holds either an [Entry] or an `Entry[]` of different names with the same 64-bit
/// hash. Such collisions are rare because the hash has a secret key, but they must be handled
/// correctly.
final class EditTrie {
  static final EditTrie EMPTY = new EditTrie(0, 0, new Object[0]);

  private static final int BITS = 6;
  private static final VarHandle WORD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private final long entryMap;
  private final long childMap;
  private final Object[] slots;

  private EditTrie(long entryMap, long childMap, Object[] slots) {
    this.entryMap = entryMap;
    this.childMap = childMap;
    this.slots = slots;
  }

  @Nullable Entry find(long hash, long nameAddress, int nameLength) {
    EditTrie node = this;
    for (int shift = 0; ; shift += BITS) {
      long place = 1L << (hash >>> shift); // the shift uses only the lowest six bits
      if ((node.entryMap & place) != 0) {
        return node.findAt(node.entryIndex(place), hash, nameAddress, nameLength);
      }
      if ((node.childMap & place) == 0) {
        return null;
      }
      node = (EditTrie) node.slots[node.childIndex(place)];
    }
  }

  /// Returns a copy of this subtree with the entry added or replaced. All hashes in the subtree are
  /// equal in their lowest `shift` bits.
  EditTrie put(Entry entry, int shift) {
    long place = 1L << (entry.hash() >>> shift);
    if ((childMap & place) != 0) {
      int index = childIndex(place);
      return replaced(index, ((EditTrie) slots[index]).put(entry, shift + BITS));
    }
    int index = entryIndex(place);
    if ((entryMap & place) == 0) {
      return new EditTrie(entryMap | place, childMap, inserted(slots, index, entry));
    }
    Object here = slots[index];
    if (hashOf(here) == entry.hash()) {
      return replaced(index, merged(here, entry));
    }
    // The two hashes differ only in higher bits, so move both entries into a new child node.
    var child = new EditTrie(1L << (hashOf(here) >>> shift + BITS), 0, new Object[] {here});
    return pushedDown(place, index, child.put(entry, shift + BITS));
  }

  private @Nullable Entry findAt(int index, long hash, long nameAddress, int nameLength) {
    if (slots[index] instanceof Entry entry) {
      return entry.hash() == hash && hasName(entry, nameAddress, nameLength) ? entry : null;
    }
    for (Entry entry : (Entry[]) slots[index]) {
      if (entry.hash() == hash && hasName(entry, nameAddress, nameLength)) {
        return entry;
      }
    }
    return null;
  }

  private static boolean hasName(Entry entry, long address, int length) {
    byte[] name = entry.name();
    if (name.length != length) {
      return false;
    }
    int at = 0;
    for (; at + Long.BYTES <= length; at += Long.BYTES) {
      if ((long) WORD.get(name, at) != Memory.getLong(address + at)) {
        return false;
      }
    }
    for (; at < length; at++) {
      if ((name[at] & 0xff) != Memory.getByte(address + at)) {
        return false;
      }
    }
    return true;
  }

  private int entryIndex(long place) {
    return Long.bitCount(entryMap & place - 1);
  }

  private int childIndex(long place) {
    return Long.bitCount(entryMap) + Long.bitCount(childMap & place - 1);
  }

  private static long hashOf(Object here) {
    return here instanceof Entry entry ? entry.hash() : ((Entry[]) here)[0].hash();
  }

  /// Adds `entry` to the entries of a slot, which all have the same hash as `entry`. An existing
  /// entry for the same name is replaced. Returns the new content of the slot.
  private static Object merged(Object here, Entry entry) {
    Entry[] old = here instanceof Entry one ? new Entry[] {one} : (Entry[]) here;
    for (int i = 0; i < old.length; i++) {
      if (Arrays.equals(old[i].name(), entry.name())) {
        if (old.length == 1) {
          return entry;
        }
        Entry[] copy = old.clone();
        copy[i] = entry;
        return copy;
      }
    }
    Entry[] longer = Arrays.copyOf(old, old.length + 1);
    longer[old.length] = entry;
    return longer;
  }

  private EditTrie replaced(int index, Object slot) {
    Object[] copy = slots.clone();
    copy[index] = slot;
    return new EditTrie(entryMap, childMap, copy);
  }

  /// Returns a copy in which `child` replaces the entry slot at `index`.
  private EditTrie pushedDown(long place, int index, EditTrie child) {
    int to = childIndex(place) - 1;
    Object[] copy = slots.clone();
    System.arraycopy(slots, index + 1, copy, index, to - index);
    copy[to] = child;
    return new EditTrie(entryMap ^ place, childMap | place, copy);
  }

  private static Object[] inserted(Object[] slots, int index, Object slot) {
    Object[] longer = new Object[slots.length + 1];
    System.arraycopy(slots, 0, longer, 0, index);
    longer[index] = slot;
    System.arraycopy(slots, index, longer, index + 1, slots.length - index);
    return longer;
  }
}

package io.swarmdns.zone.store;

import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// An immutable map of the names that were edited after a zone's base image was built. Each name
/// maps to the node that replaces the image's node.
///
/// [#put] returns a new overlay that shares all unchanged subtrees with the old one, so readers of
/// the old overlay are unaffected. The entries have two indexes. A hash trie handles exact lookups;
/// nearly every query makes such a lookup, usually without finding an entry. A balanced tree in
/// canonical order handles searches for adjacent names, and iteration. Lookups do not allocate.
/// Thread-safe.
public final class Overlay implements Iterable<Overlay.Entry> {
  /// One edited name. The arrays are shared and must not be modified.
  ///
  /// @param hash the hash of the name ([io.swarmdns.zone.name.NameHash])
  /// @param name the lower-case name in wire format, relative to the apex and without the root
  ///   label; empty for the apex itself
  /// @param sortKey the [io.swarmdns.zone.name.SortKey] of the relative name
  /// @param node the address of the name's current node, or 0 if the name was deleted
  @SuppressWarnings("ArrayRecordComponent") // entries are never compared with equals()
  public record Entry(long hash, byte[] name, byte[] sortKey, long node) {}

  public static final Overlay EMPTY = new Overlay(EditTrie.EMPTY, null);

  private final EditTrie trie;
  private final @Nullable EditTree tree;

  private Overlay(EditTrie trie, @Nullable EditTree tree) {
    this.trie = trie;
    this.tree = tree;
  }

  /// Returns a copy of this overlay that contains `entry`, replacing any entry for the same name.
  public Overlay put(Entry entry) {
    return new Overlay(trie.put(entry, 0), EditTree.put(tree, entry));
  }

  /// Returns the number of edited names, including deleted names.
  public int size() {
    return EditTree.sizeOf(tree);
  }

  /// Returns the entry for a name, or null if the name was not edited. Used on the query path.
  ///
  /// @param hash the hash of the name
  /// @param nameAddress the address of the lower-case name, relative to the apex
  /// @param nameLength the length of the relative name in bytes
  public @Nullable Entry find(long hash, long nameAddress, int nameLength) {
    return trie.find(hash, nameAddress, nameLength);
  }

  /// Returns the entry whose sort key equals the first `length` bytes of `key`, or null.
  public @Nullable Entry withKey(byte[] key, int length) {
    var entry = floor(key, length);
    if (entry == null) {
      return null;
    }
    byte[] own = entry.sortKey();
    return Arrays.equals(own, 0, own.length, key, 0, length) ? entry : null;
  }

  /// Returns the last entry whose sort key is less than or equal to the first `length` bytes of
  /// `key`, or null.
  public @Nullable Entry floor(byte[] key, int length) {
    return EditTree.floor(tree, key, length);
  }

  /// Returns the first entry whose sort key is greater than `key`, or null.
  public @Nullable Entry higher(byte[] key) {
    return EditTree.higher(tree, key);
  }

  /// Returns the first entry that has a sort key greater than `key` and is not a deleted name.
  /// Returns null if there is no such entry.
  @Nullable Entry presentAbove(byte[] key) {
    return EditTree.firstPresentAbove(tree, key);
  }

  /// Iterates over all entries in canonical order.
  @Override
  public Iterator<Entry> iterator() {
    return EditTree.iterator(tree);
  }
}

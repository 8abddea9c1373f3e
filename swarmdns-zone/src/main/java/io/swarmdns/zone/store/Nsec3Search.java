package io.swarmdns.zone.store;

import io.swarmdns.zone.name.SortKey;

/// A search for the NSEC3 record that matches or covers a hash (RFC 5155 §7.2). Each step causes
/// about one cache miss, so a caller can overlap the misses of several searches by running them in
/// lockstep. Reusable, allocation-free and not thread-safe.

public final class Nsec3Search {
  /// The number of calls of [#refine] that brings the estimate within a few entries, even in a
  /// chain of millions of records.
  public static final int REFINEMENTS = 4;

  private final byte[] hash = new byte[Nsec3Index.HASH_BYTES];
  private final byte[] key = new byte[Nsec3Index.SORT_KEY_BYTES];
  private final byte[] scratch = new byte[SortKey.LENGTH_MAX];
  private long prefix;
  private int position;
  private long node;
  private boolean isMatch;

  /// Returns the buffer into which the caller writes the hash before a search.
  public byte[] hash() {
    return hash;
  }

  /// Runs all steps.
  public void run(DenialChains chains) {
    begin(chains);
    for (int i = 0; i < REFINEMENTS; i++) {
      refine(chains);
    }
    finish(chains);
  }

  /// Starts a search. The following steps must use the same chains.
  public void begin(DenialChains chains) {
    prefix = Nsec3Index.prefix(hash);
    position = chains.nsec3().estimate(prefix);
  }

  /// Improves the estimated position. This affects only the speed of [#finish].
  public void refine(DenialChains chains) {
    position = chains.nsec3().refine(prefix, position);
  }

  /// Completes the search.
  public void finish(DenialChains chains) {
    var index = chains.nsec3();
    int floor = index.floor(hash, prefix, position);
    if (chains.nsec3Edits().isEmpty()) {
      int covering = floor < 0 ? index.count() - 1 : floor;
      node = covering < 0 ? 0 : index.node(covering);
      isMatch = index.matches(floor, hash);
    } else {
      finishEdited(index, chains.nsec3Edits(), floor);
    }
  }

  private void finishEdited(Nsec3Index index, ChainEdits edits, int floor) {
    Nsec3Index.writeSortKey(hash, key);
    node = edits.floor(index, floor, key, key.length, scratch);
    isMatch = node != 0 && NsecIndex.compare(node, key, key.length, scratch) == 0;
    if (node == 0) {
      byte[] last = DenialChains.AFTER_ALL;
      node = edits.floor(index, index.count() - 1, last, last.length, scratch);
    }
  }

  /// Returns the node of the record that covers or matches the hash, or 0 if the chain is empty.
  public long covering() {
    return node;
  }

  /// Returns the node of the record that matches the hash, or 0 if there is none.
  public long matching() {
    return isMatch ? node : 0;
  }
}

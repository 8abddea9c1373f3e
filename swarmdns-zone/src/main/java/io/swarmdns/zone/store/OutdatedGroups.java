package io.swarmdns.zone.store;

import java.util.BitSet;
import java.util.Set;

/// The placement groups whose local copy is older than an answer that was relayed. Immutable.
public final class OutdatedGroups {
  public static final OutdatedGroups NONE = new OutdatedGroups(Set.of());

  private final BitSet groups = new BitSet();

  OutdatedGroups(Set<Integer> numbers) {
    for (int number : numbers) {
      groups.set(number);
    }
  }

  /// Group 0 records which zones exist and where they are placed, so it affects all groups.
  public boolean affects(int group) {
    return groups.get(0) || groups.get(group);
  }
}

package io.swarmdns.bench.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Checks the increments of a counter by compare-and-swap. Each increment also adds a name of its
/// own, so the zone shows which increments were applied. Thread-safe.
final class CounterHistory {
  private final List<Increment> increments = new ArrayList<>();

  enum Outcome {
    ACKNOWLEDGED,
    REFUSED,
    UNKNOWN
  }

  /// @param from the value in the prerequisite
  /// @param label the name that the increment adds
  record Increment(int from, String label, Outcome outcome) {}

  synchronized void add(Increment increment) {
    increments.add(increment);
  }

  synchronized long count(Outcome outcome) {
    return increments.stream().filter(each -> each.outcome == outcome).count();
  }

  /// Returns the acknowledged increments that a copy of the zone lacks.
  ///
  /// @param copies the first labels of the owner names in each copy
  List<Increment> lost(List<Set<String>> copies) {
    return select(each ->
        each.outcome == Outcome.ACKNOWLEDGED
            && !copies.stream().allMatch(copy -> copy.contains(each.label)));
  }

  /// Returns the increments that succeeded from the same value as another one.
  List<Increment> doubled(List<Set<String>> copies) {
    var values = new HashSet<Integer>();
    return select(each ->
        (each.outcome == Outcome.ACKNOWLEDGED || isApplied(each, copies))
            && !values.add(each.from));
  }

  List<Increment> appliedDespiteRefusal(List<Set<String>> copies) {
    return select(each -> each.outcome == Outcome.REFUSED && isApplied(each, copies));
  }

  private static boolean isApplied(Increment increment, List<Set<String>> copies) {
    return copies.stream().anyMatch(copy -> copy.contains(increment.label));
  }

  private synchronized List<Increment> select(Predicate<Increment> test) {
    var selected = new ArrayList<Increment>();
    for (var increment : increments) {
      if (test.test(increment)) {
        selected.add(increment);
      }
    }
    return selected;
  }
}

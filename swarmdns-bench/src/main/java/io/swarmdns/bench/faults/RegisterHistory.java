package io.swarmdns.bench.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BinaryOperator;

/// Checks that the operations on one register are linearizable (Herlihy and Wing 1990). Each write
/// has a unique value, and the zone's serials give the order of the writes. Every operation
/// therefore only bounds the moment at which some write took effect, and no search is needed.
/// Thread-safe.
final class RegisterHistory {
  /// The end of a write with an unknown outcome.
  static final long NEVER = Long.MAX_VALUE;

  private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

  enum Kind {
    /// The value was stored or, if the end is [#NEVER], may have been stored.
    WRITE,
    /// The client was told that the value was not stored.
    REJECTED_WRITE,
    /// The register had the value.
    READ,
    /// The register no longer had the value, which a client had seen before the operation began.
    MISMATCH
  }

  /// @param expected the value that a compare-and-set replaces
  record Operation(
      String client, Kind kind, int value, OptionalInt expected, long startNanos, long endNanos) {}

  void add(Operation operation) {
    operations.add(operation);
  }

  int size() {
    return operations.size();
  }

  /// Returns a description of each violation.
  ///
  /// @param values the register's values in the order of the serials, beginning with the initial
  ///   value
  List<String> check(List<Integer> values) {
    var problems = new ArrayList<String>();
    if (Set.copyOf(values).size() != values.size()) {
      problems.add("a write was applied twice");
    }
    // The write at each position took effect after one operation began, and before another ended.
    var after = new TreeMap<Integer, Operation>();
    var before = new TreeMap<Integer, Operation>();
    var later = BinaryOperator.maxBy(Comparator.comparingLong(Operation::startNanos));
    var earlier = BinaryOperator.minBy(Comparator.comparingLong(Operation::endNanos));
    for (var operation : operations) {
      int position = values.indexOf(operation.value);
      if (!isPossible(operation, position, values)) {
        problems.add("the zone's history contradicts " + operation);
      } else if (operation.kind == Kind.MISMATCH) {
        before.merge(position + 1, operation, earlier);
      } else if (position >= 0) {
        before.merge(position, operation, earlier);
        after.merge(operation.kind == Kind.READ ? position + 1 : position, operation, later);
      }
    }
    before.forEach((position, first) ->
        after.headMap(position, true).values().stream()
            .reduce(later)
            .filter(second -> second.startNanos > first.endNanos)
            .ifPresent(second -> problems.add(second + " ignores the earlier " + first)));
    return problems;
  }

  private static boolean isPossible(Operation operation, int position, List<Integer> values) {
    return switch (operation.kind) {
      case WRITE ->
          position < 0
              ? operation.endNanos == NEVER
              : operation.expected.stream()
                  .allMatch(expected -> values.get(position - 1) == expected);
      case REJECTED_WRITE -> position < 0;
      case READ -> position >= 0;
      case MISMATCH -> position >= 0 && position < values.size() - 1;
    };
  }
}

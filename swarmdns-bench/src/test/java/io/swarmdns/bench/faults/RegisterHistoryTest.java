package io.swarmdns.bench.faults;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.bench.faults.RegisterHistory.Kind;
import io.swarmdns.bench.faults.RegisterHistory.Operation;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class RegisterHistoryTest {
  private static Operation operation(Kind kind, int value, long start, long end) {
    return new Operation("client", kind, value, OptionalInt.empty(), start, end);
  }

  /// Checks operations on a register that changes from 0 to 1 between the times 10 and 20, and
  /// later to 2.
  private static boolean isLinearizable(Operation... operations) {
    var history = new RegisterHistory();
    history.add(operation(Kind.WRITE, 1, 10, 20));
    List.of(operations).forEach(history::add);
    return history.check(List.of(0, 1, 2)).isEmpty();
  }

  @Test
  void readsDuringAWriteSeeEitherValueButNeverGoBack() {
    assertTrue(isLinearizable(operation(Kind.READ, 0, 11, 12), operation(Kind.READ, 1, 13, 14)));
    assertFalse(isLinearizable(operation(Kind.READ, 1, 11, 12), operation(Kind.READ, 0, 13, 14)));
    assertFalse(isLinearizable(operation(Kind.READ, 0, 21, 22)));
    assertFalse(isLinearizable(operation(Kind.READ, 2, 1, 2)));
  }

  @Test
  void onlyAWriteWithAnUnknownOutcomeMayBeMissing() {
    assertTrue(isLinearizable(operation(Kind.WRITE, 3, 30, RegisterHistory.NEVER)));
    assertFalse(isLinearizable(operation(Kind.WRITE, 3, 30, 40)));
    assertFalse(isLinearizable(operation(Kind.REJECTED_WRITE, 2, 30, 40)));
  }

  @Test
  void comparisonsMustMatchTheOrderOfTheWrites() {
    assertTrue(isLinearizable(operation(Kind.MISMATCH, 0, 11, 12)));
    assertFalse(isLinearizable(operation(Kind.MISMATCH, 0, 1, 2)));
    assertFalse(isLinearizable(operation(Kind.MISMATCH, 2, 50, 60)));
    assertFalse(isLinearizable(new Operation("client", Kind.WRITE, 2, OptionalInt.of(0), 30, 40)));
  }
}

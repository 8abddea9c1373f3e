package io.swarmdns.cluster.backup.vault;

import io.swarmdns.proto.Operation;
import io.swarmdns.testkit.fault.Faults;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/// Draws the I/O errors of one step of the model. Thread-safe.
final class FaultSchedule implements Faults {
  private static final Faults NONE = (_, _) -> false;
  private static final List<String> DIRECTORIES =
      List.of("points", "points/0", "journal", "journal/0", "keys", "objects", "swarms");
  private static final List<Operation> OPERATIONS = List.of(Operation.values());
  private static final List<Operation> LISTING =
      List.of(Operation.STAT, Operation.LIST, Operation.ITERATE);

  private Faults drawn = NONE;
  private boolean isInjecting;

  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException;
  }

  /// Draws the errors for the following calls of [#during], and describes them.
  synchronized String draw(Random random) {
    var own = new Random(random.nextLong());
    String directory = DIRECTORIES.get(random.nextInt(DIRECTORIES.size()));
    return switch (random.nextInt(4)) {
      case 0 -> {
        int period = 5 << random.nextInt(6);
        drawn = (_, _) -> own.nextInt(period) == 0;
        yield "one call in " + period + " fails";
      }
      case 1 -> {
        var failing = OPERATIONS.get(random.nextInt(OPERATIONS.size()));
        int period = 1 + random.nextInt(4);
        drawn = (operation, _) -> operation == failing && own.nextInt(period) == 0;
        yield "one " + failing + " in " + period + " fails";
      }
      case 2 -> {
        var failing = LISTING.get(random.nextInt(LISTING.size()));
        drawn = (operation, path) -> operation == failing && path.endsWith(directory);
        yield failing + " of " + directory + " fails";
      }
      default -> {
        var failing = random.nextBoolean() ? Operation.OPEN : Operation.READ;
        drawn =
            (operation, path) ->
                operation == failing && path.contains(directory + "/") && own.nextBoolean();
        yield "one " + failing + " in 2 below " + directory + " fails";
      }
    };
  }

  /// Selects the errors for the following calls of [#during].
  synchronized void set(Faults faults) {
    drawn = faults;
  }

  synchronized void clear() {
    drawn = NONE;
  }

  synchronized boolean isClear() {
    return drawn.equals(NONE);
  }

  /// Runs code of the product with the drawn errors. All other calls succeed.
  <T> T during(Work<T> work) throws IOException {
    synchronized (this) {
      isInjecting = true;
    }
    try {
      return work.run();
    } finally {
      synchronized (this) {
        isInjecting = false;
      }
    }
  }

  @Override
  public synchronized boolean fails(Operation operation, String path) {
    return isInjecting && drawn.fails(operation, path);
  }
}

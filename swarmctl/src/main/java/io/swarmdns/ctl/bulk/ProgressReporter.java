package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.output.Terminal;
import java.util.concurrent.TimeUnit;

/// Tells every few seconds how far long work is. In whole lines, which also stand well in a log and
/// between the lines of results.
final class ProgressReporter {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Terminal terminal;
  private final String done;
  private final int total;
  private int count;
  private long lastReportNanos = System.nanoTime();

  ProgressReporter(Terminal terminal, String done, int total) {
    this.terminal = terminal;
    this.done = done;
    this.total = total;
  }

  void step() {
    count++;
    if (System.nanoTime() - lastReportNanos > INTERVAL_NANOS) {
      lastReportNanos = System.nanoTime();
      terminal.out().flush();
      terminal.err().printf("swarmctl: %,d of %,d zones %s%n", count, total, done);
    }
  }

  void reportAborted() {
    terminal
        .err()
        .printf(
            "swarmctl: cut off after %,d of %,d zones, and some more may be done; the same command does what is left%n",
            count, total);
  }
}

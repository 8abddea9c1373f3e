package io.swarmdns.ctl.bulk;

import io.swarmdns.ctl.output.Terminal;
import java.util.concurrent.TimeUnit;

/// Tells every few seconds how far long work is. In whole lines, which also stand well in a log and
/// between the lines of results.
final class Progress {
  private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Terminal terminal;
  private final String done;
  private final int all;
  private int count;
  private long toldNanos = System.nanoTime();

  Progress(Terminal terminal, String done, int all) {
    this.terminal = terminal;
    this.done = done;
    this.all = all;
  }

  void step() {
    count++;
    if (System.nanoTime() - toldNanos > EVERY_NANOS) {
      toldNanos = System.nanoTime();
      terminal.out().flush();
      terminal.err().printf("swarmctl: %,d of %,d zones %s%n", count, all, done);
    }
  }

  void cutOff() {
    terminal
        .err()
        .printf(
            "swarmctl: cut off after %,d of %,d zones, and some more may be done; the same command does what is left%n",
            count, all);
  }
}

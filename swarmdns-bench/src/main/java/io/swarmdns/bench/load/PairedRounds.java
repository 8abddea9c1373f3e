package io.swarmdns.bench.load;

import io.swarmdns.bench.Measurements;
import java.io.IOException;
import java.util.Arrays;

/// Compares two running servers in many short, alternating rounds. A shared machine's speed varies
/// by a third from one second to the next, which hides small differences in longer rounds.
public final class PairedRounds {
  public static final String OPTION_HELP =
      "compare only with the build in this archive, in short alternating rounds; resolves smaller differences than --beside";

  private static final double WARM_UP_SECONDS = 3;
  private static final double ROUND_SECONDS = 0.1;
  private static final int ROUNDS = 80;

  private PairedRounds() {}

  /// Saturates one server.
  @FunctionalInterface
  public interface Load {
    LoadGenerator.Outcome run(double seconds) throws IOException, InterruptedException;
  }

  /// Prints the median ratio of the query rates, with its 95 % confidence interval.
  public static void compare(String title, Load ours, Load other)
      throws IOException, InterruptedException {
    var _ = qps(ours, WARM_UP_SECONDS) + qps(other, WARM_UP_SECONDS);
    var rates = new Measurements();
    double[] ratios = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      boolean isOursFirst = round % 2 == 0;
      double first = qps(isOursFirst ? ours : other, ROUND_SECONDS);
      double second = qps(isOursFirst ? other : ours, ROUND_SECONDS);
      ratios[round] = isOursFirst ? first / second : second / first;
      rates.add(isOursFirst ? first : second);
    }
    Arrays.sort(ratios);
    int spread = (int) Math.ceil(Math.sqrt(ROUNDS));
    System.out.printf(
        "RESULT %s qps=%.0f of_other=%.3f of_other_low=%.3f of_other_high=%.3f%n",
        title,
        rates.median(),
        ratios[ROUNDS / 2],
        ratios[ROUNDS / 2 - spread],
        ratios[ROUNDS / 2 + spread]);
  }

  private static double qps(Load load, double seconds) throws IOException, InterruptedException {
    var outcome = load.run(seconds);
    if (outcome.wrong() > 0) {
      throw new IOException(outcome.wrong() + " queries were answered incorrectly");
    }
    return outcome.qps();
  }
}

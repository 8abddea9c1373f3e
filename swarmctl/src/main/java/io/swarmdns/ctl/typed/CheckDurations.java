package io.swarmdns.ctl.typed;

import java.util.Locale;
import java.util.regex.Pattern;

/// The text form of the durations in health checks, which can be shorter than a second.
public final class CheckDurations {
  private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,8})(ms|s|m|)");

  private CheckDurations() {}

  public static int parseMillis(String text) {
    var parts = DURATION.matcher(text.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a duration such as 500ms, 5s or 2m");
    }
    long unit =
        switch (parts.group(2)) {
          case "ms" -> 1;
          case "m" -> 60_000;
          default -> 1_000;
        };
    return (int) Math.min(Integer.MAX_VALUE, Long.parseLong(parts.group(1)) * unit);
  }

  public static String ofMillis(int millis) {
    return millis % 1_000 == 0 ? millis / 1_000 + "s" : millis + "ms";
  }
}

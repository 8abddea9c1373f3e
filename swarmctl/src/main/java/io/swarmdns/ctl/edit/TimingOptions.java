package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.DurationConverter;
import io.swarmdns.ctl.typed.InstantConverter;
import io.swarmdns.ctl.typed.TtlConverter;
import io.swarmdns.proto.Timing;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that make a change scheduled or temporary.
public final class TimingOptions {
  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = InstantConverter.Scheduled.class,
      description =
          "Make the change later, for example at 2027-03-01T22:00Z. Without Z or an offset, the time is local. 23:00 means the next such time.")
  private @Nullable Instant at;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      converter = DurationConverter.WithUnit.class,
      description =
          "Revert the change after this period, such as 10m or 7d, unless it is confirmed.")
  private @Nullable Duration period;

  @Option(
      names = "--lower-ttl",
      paramLabel = "TTL",
      converter = TtlConverter.class,
      description =
          "With --at: lower the TTL to this value early enough, and restore it an hour after the switch.")
  private @Nullable Integer lowerTtlSeconds;

  public boolean isGiven() {
    return at != null || period != null || lowerTtlSeconds != null;
  }

  /// Rejects invalid combinations of these options.
  public void check() {
    if (lowerTtlSeconds != null && at == null) {
      throw CommandFailure.usage(
          "--lower-ttl requires --at; to give temporary records a low TTL, use --ttl");
    }
  }

  /// Returns the call that makes a change with this timing, or at once if no option was given.
  public EditCall applyTo(ChangesetCall change) {
    var timing = Timing.newBuilder();
    if (at != null) {
      timing.setAtMillis(Math.max(0, at.toEpochMilli()));
    }
    if (period != null) {
      timing.setForSeconds(Math.toIntExact(period.toSeconds()));
    }
    if (lowerTtlSeconds != null) {
      timing.setLowerTtlSeconds(lowerTtlSeconds);
    }
    return isGiven() ? new TimedCall(change, timing.build()) : change;
  }
}

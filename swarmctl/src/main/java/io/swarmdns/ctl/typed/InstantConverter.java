package io.swarmdns.ctl.typed;

import io.swarmdns.system.text.TimeParser;
import java.time.Instant;

/// Parses a past time or an age.
public final class InstantConverter extends TextConverter<Instant> {
  @Override
  Instant parse(String text) {
    return TimeParser.ofSystem().past(text);
  }

  /// Parses a time limit into the last millisecond that the limit includes.
  public static final class Inclusive extends TextConverter<Instant> {
    @Override
    Instant parse(String text) {
      return TimeParser.ofSystem().pastInclusive(text);
    }
  }

  /// Parses the time of a scheduled change.
  public static final class Scheduled extends TextConverter<Instant> {
    @Override
    Instant parse(String text) {
      return TimeParser.ofSystem().future(text);
    }
  }
}

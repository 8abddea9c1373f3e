package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.ZoneId;

/// Builds rejection messages, and formats them as text.
public final class Refusals {
  private Refusals() {}

  /// Builds a rejection that concerns one zone.
  ///
  /// @param advice how to resolve the problem; can be empty
  public static Refused of(Refused.Kind kind, ZoneId zone, String problem, String advice) {
    return ZoneMessages.refused(kind, zone.toString(), problem, advice);
  }

  /// Formats the problems of a rejection as one line of text.
  public static String text(Refused refused) {
    return new EditOutcome.Rejected(refused).text();
  }
}

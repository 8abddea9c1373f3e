package io.swarmdns.authority.timed;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.ZoneId;

/// Thrown when a timed change cannot be created, confirmed or cancelled.
public final class TimedChangeRefused extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Refused refused;

  public TimedChangeRefused(Refused refused) {
    super(refused.getKind().name(), null, false, false);
    this.refused = refused;
  }

  /// @param advice how to resolve the problem; can be empty
  public TimedChangeRefused(Refused.Kind kind, ZoneId zone, String problem, String advice) {
    this(
        Refused.newBuilder()
            .setKind(kind)
            .setOrigin(zone.toString())
            .addProblems(FindingCode.TIMED_CHANGE.about(zone, problem).setAdvice(advice))
            .build());
  }

  public Refused refused() {
    return refused;
  }
}

package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.ZoneId;

/// Thrown when a changeset is malformed, too large or not permitted. The exception has no stack
/// trace, because hostile clients can cause it at a high rate.
public final class ChangesetRefused extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Refused refused;

  public ChangesetRefused(Refused refused) {
    super(refused.getKind().name(), null, false, false);
    this.refused = refused;
  }

  /// Creates a rejection with one problem.
  ///
  /// @param zone the zone's name; empty if the rejection does not concern a single zone
  ChangesetRefused(Refused.Kind kind, String zone, String problem, String advice) {
    this(ZoneMessages.refused(kind, zone, problem, advice));
  }

  public ChangesetRefused(Refused.Kind kind, ZoneId zone, String problem) {
    this(kind, zone.toString(), problem, "");
  }

  ChangesetRefused(Refused.Kind kind, ZoneId zone, String problem, String advice) {
    this(kind, zone.toString(), problem, advice);
  }

  static ChangesetRefused malformed(String zone, String problem) {
    return new ChangesetRefused(Refused.Kind.MALFORMED, zone, problem, "");
  }

  @Override
  public String getMessage() {
    return refused.getKind() + " " + refused.getProblemsList();
  }

  public Refused refused() {
    return refused;
  }
}

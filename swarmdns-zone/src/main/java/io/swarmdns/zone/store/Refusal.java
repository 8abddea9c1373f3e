package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// The reason why changes were rejected. Given the same zone content, every cluster node rejects
/// the same changes for the same reason.
///
/// @param zone the first zone whose change was rejected
/// @param rcode the RFC 2136 §2.2 response code for a failed prerequisite, otherwise 0
public record Refusal(Kind kind, ZoneId zone, List<EditError> errors, int rcode)
    implements Proposed {
  /// The category of the rejection.
  public enum Kind {
    /// The zone does not exist.
    NO_SUCH_ZONE,
    /// The zone to be created already exists.
    ZONE_EXISTS,
    /// A precondition failed.
    PRECONDITION,
    /// The SOA serial would not increase (RFC 1982).
    SERIAL,
    /// The change is malformed.
    MALFORMED,
    /// The resulting zone would fail validation and could not be served.
    INVALID,
    /// The zone is temporarily unable to accept edits. The client should retry shortly.
    BUSY,
    /// The local zone differs from the version that the [ZoneResult] is based on.
    PREDECESSOR,
    /// Applying the [ZoneResult] does not produce the serial and digest that it specifies.
    SUCCESSOR
  }

  public Refusal {
    errors = List.copyOf(errors);
  }

  public Refusal(Kind kind, ZoneId zone, List<EditError> errors) {
    this(kind, zone, errors, 0);
  }

  static Refusal of(Kind kind, ZoneId zone, String error) {
    return of(kind, zone, EditError.ofZone(error));
  }

  static Refusal of(Kind kind, ZoneId zone, EditError error) {
    return new Refusal(kind, zone, List.of(error));
  }
}

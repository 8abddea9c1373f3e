package io.swarmdns.admin.finding;

import io.swarmdns.proto.ZoneFinding;
import io.swarmdns.zone.name.DomainName;
import java.util.Optional;

/// A finding, with the facts that warnings and guards need beyond its message.
///
/// @param target the name that the record refers to, if that name is at fault
/// @param end the last name of the target's chain of aliases
/// @param ofZoneFile the text of the warning, if loading the zone from a file also reports this
///   mistake

public record CheckFinding(
    ZoneFinding message,
    Optional<DomainName> target,
    Optional<DomainName> end,
    Optional<String> ofZoneFile) {
  /// Identifies a mistake even if its record or its message changes.
  record Cause(String owner, String type, String code, Optional<DomainName> target) {}

  Cause cause() {
    return new Cause(message.getOwner(), message.getType(), message.getCode(), target);
  }

  public boolean isOfZoneFile() {
    return ofZoneFile.isPresent();
  }

  boolean isError() {
    return message.getSeverity() == ZoneFinding.Severity.ERROR;
  }
}

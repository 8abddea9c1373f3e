package io.swarmdns.authority.edit;

import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.DomainName;

/// What people are told of the servers that a zone comes from.
public final class PrimaryServerText {
  private PrimaryServerText() {}

  /// Why a zone is not edited here, and the way out.
  public static String readOnlyReason(DomainName origin, PrimarySource source) {
    return "the zone comes from its primary "
        + addresses(source)
        + ": edit it there, or make it this swarm's own with swarmctl zone release "
        + origin;
  }

  /// `192.0.2.1:53 or 192.0.2.2:53`.
  public static String addresses(PrimarySource source) {
    return String.join(" or ", source.getAddressesList());
  }
}

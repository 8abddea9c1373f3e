package io.swarmdns.authority.edit;

import io.swarmdns.proto.PrimarySource;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;

/// Builds user-facing messages about the primary servers of a secondary zone.
public final class PrimaryServerText {
  /// In a zone's history, the author of a transfer is this prefix and the server's address.
  public static final String AUTHOR_PREFIX = "primary ";

  private PrimaryServerText() {}

  /// Returns a message that explains why a secondary zone cannot be edited, and how to make it
  /// editable.
  public static String readOnlyReason(ZoneId zone, PrimarySource source) {
    return "the zone is a secondary zone of primary server "
        + addresses(source)
        + ": edit it there, or make this cluster its primary with: swarmctl zone release "
        + ShellCommand.word(zone);
  }

  /// Lists the addresses of the primary servers, for example `192.0.2.1:53 or 192.0.2.2:53`.
  public static String addresses(PrimarySource source) {
    return String.join(" or ", source.getAddressesList());
  }
}

package io.swarmdns.authority.state;

import io.swarmdns.zone.name.ZoneId;
import java.util.Set;

/// Describes the zone files of a standalone node after the last load. A zone that is absent from
/// the zone store might still have a file, and must then not be treated as deleted.
///
/// @param rejected the zones that have a file but are not served, because the file is invalid
public record ZoneFileInventory(Status status, Set<ZoneId> rejected) {
  /// The inventory of a node that has not finished its first load.
  public static final ZoneFileInventory LOADING = new ZoneFileInventory(Status.LOADING, Set.of());

  /// The inventory of a cluster member, which keeps all zones in the replicated log.
  public static final ZoneFileInventory NONE = new ZoneFileInventory(Status.INCOMPLETE, Set.of());

  /// How much is known about the zone directory.
  public enum Status {
    LOADING,
    /// The directory is empty, unused or partly unreadable, so the absence of a file proves
    /// nothing.
    INCOMPLETE,
    COMPLETE
  }

  public ZoneFileInventory {
    rejected = Set.copyOf(rejected);
  }
}

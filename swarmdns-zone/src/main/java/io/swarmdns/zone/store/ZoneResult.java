package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The computed result of a change to one zone. A cluster node that has the predecessor version
/// passes the result to [ZoneStore#apply] and obtains the successor version, without repeating the
/// leader's validation or signing.
public sealed interface ZoneResult {
  ZoneId zone();

  /// Identifies the zone's content before the change, or is null if the zone did not exist.
  @Nullable VersionStamp predecessor();

  /// Identifies the zone's content after the change, or is null if the zone was removed.
  @Nullable VersionStamp successor();

  /// Some RRsets of the zone changed, including the SOA.
  ///
  /// @param changes one change per RRset, in no particular order
  record Edited(
      ZoneId zone, VersionStamp predecessor, VersionStamp successor, List<RRsetChange> changes)
      implements ZoneResult {
    public Edited {
      changes = List.copyOf(changes);
    }
  }

  /// The zone was created or completely replaced.
  ///
  /// @param version the new content. If this result comes from a [Proposal], the version is valid
  ///   only until the proposal is published or discarded. If this result is passed to
  ///   [ZoneStore#apply], the store takes over the caller's reference
  record Replaced(@Nullable VersionStamp predecessor, VersionStamp successor, ZoneVersion version)
      implements ZoneResult {
    @Override
    public ZoneId zone() {
      return version.id();
    }
  }

  /// The zone was removed.
  record Removed(ZoneId zone, VersionStamp predecessor) implements ZoneResult {
    @Override
    public @Nullable VersionStamp successor() {
      return null;
    }
  }
}

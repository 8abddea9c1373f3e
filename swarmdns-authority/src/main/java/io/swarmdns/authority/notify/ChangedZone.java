package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.ZoneId;

/// A zone version that secondary servers might not have yet.
///
/// @param id the zone's origin, and a view that holds, inherits or refers to the zone
/// @param group the zone's placement group
/// @param serial the serial that the cluster's nodes serve
/// @param knownChanged whether the zone is known to have changed. If false, a secondary server
///   might already be up to date, so its SOA is queried before any NOTIFY is sent.
public record ChangedZone(ZoneId id, int group, int serial, boolean knownChanged) {
  ChangedZone servedAs(ZoneId other) {
    return new ChangedZone(other, group, serial, knownChanged);
  }
}

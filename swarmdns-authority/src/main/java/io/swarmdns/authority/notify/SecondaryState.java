package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// The state of a secondary server, for the zones that this node sends NOTIFY for.
///
/// @param contact whether the server responds
/// @param zonesBehind the number of zones for which the server is not known to have the current
///   serial
/// @param zonesAhead how many of those zones have a higher serial on the server than in the cluster
/// @param behindMillis how long the oldest of those zones has been pending
/// @param examples a few of those zones
/// @param problem why the first of `examples` is behind; empty if no error is known
public record SecondaryState(
    SecondaryServer server,
    Reachability contact,
    int zonesBehind,
    int zonesAhead,
    long behindMillis,
    List<ZoneId> examples,
    String problem) {
  /// Whether the server responded to the most recent message.
  public enum Reachability {
    /// No message has been sent to the server yet, or its pending zones were dropped.
    UNKNOWN,
    REACHABLE,
    UNREACHABLE
  }
}

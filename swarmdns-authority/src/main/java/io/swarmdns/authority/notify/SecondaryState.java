package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;

/// The state of a secondary server, for the zones that this node sends NOTIFY for.
///
/// @param contact whether the server responds
/// @param zonesBehind the number of zones for which the server is not known to have the current
///   serial
/// @param zonesAhead how many of those zones have a higher serial on the server than in the cluster
/// @param behindMillis how long the oldest of those zones has been pending
/// @param examples a few of those zones
/// @param problem why the first of `examples` is behind; empty if no error is known
/// @param refusal present if `problem` is a refused NOTIFY
public record SecondaryState(
    SecondaryServer server,
    Reachability contact,
    int zonesBehind,
    int zonesAhead,
    long behindMillis,
    List<ZoneId> examples,
    String problem,
    Optional<SecondaryReply.NotifyRefused> refusal) {
  /// Returns `problem`, followed by its remedy if one is known.
  public String problemAndRemedy() {
    return refusal.map(SecondaryReply.NotifyRefused::reasonAndRemedy).orElse(problem);
  }

  /// Whether the server responded to the most recent message.
  public enum Reachability {
    /// No message has been sent to the server yet, or its pending zones were dropped.
    UNKNOWN,
    REACHABLE,
    UNREACHABLE
  }
}

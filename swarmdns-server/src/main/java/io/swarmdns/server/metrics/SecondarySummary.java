package io.swarmdns.server.metrics;

import io.swarmdns.authority.notify.SecondaryState;
import java.util.Optional;

/// The state of the secondary servers that this node notifies.
///
/// @param behind the number of secondary servers that have lacked a change for more than a minute
/// @param zonesBehind the number of outdated zones, summed over all secondary servers
/// @param zonesAhead how many of those zones have a higher serial on the secondary server
/// @param notified the number of NOTIFY messages sent
/// @param failed the number of NOTIFY messages that received no response or an error
public record SecondarySummary(
    long behind,
    long zonesBehind,
    long zonesAhead,
    long notified,
    long failed,
    Optional<SecondaryState> firstBehind) {}

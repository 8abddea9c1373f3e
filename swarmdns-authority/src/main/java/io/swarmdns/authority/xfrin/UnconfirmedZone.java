package io.swarmdns.authority.xfrin;

import io.swarmdns.zone.name.ZoneId;
import java.time.Instant;
import java.util.Optional;

/// A secondary zone that has expired or failed its last refresh.
///
/// @param expiry the time from which queries for the zone get SERVFAIL; empty if the zone has never
///   been transferred
public record UnconfirmedZone(ZoneId zone, String reason, Optional<Instant> expiry) {}

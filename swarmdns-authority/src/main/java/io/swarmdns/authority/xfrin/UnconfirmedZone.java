package io.swarmdns.authority.xfrin;

import io.swarmdns.zone.name.DomainName;
import java.time.Instant;
import java.util.Optional;

/// A zone that its primaries have failed when they were asked last.
///
/// @param expiry when it is answered with SERVFAIL; empty: it has never come
public record UnconfirmedZone(DomainName origin, String reason, Optional<Instant> expiry) {}

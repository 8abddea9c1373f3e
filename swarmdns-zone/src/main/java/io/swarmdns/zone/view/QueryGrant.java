package io.swarmdns.zone.view;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.Set;

/// A rule that allows queries for private zones, or an exception that denies them regardless of all
/// grants. Neither affects a public zone.
///
/// @param networks the networks from which a query must come; empty for any address
/// @param keys the TSIG keys of which a query must use one; empty for signed and unsigned queries
/// @param zones the zones that the rule names. The root stands for all zones of its view, and an
///   empty set stands for all zones of the default view.
/// @param includesPrivate whether a grant also covers the private zones below the named zones, in
///   the same view. An exception always does.
public record QueryGrant(
    boolean isException,
    Set<Prefix> networks,
    Set<DomainName> keys,
    Set<ZoneId> zones,
    boolean includesPrivate) {}

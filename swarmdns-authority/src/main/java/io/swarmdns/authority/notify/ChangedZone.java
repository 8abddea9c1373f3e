package io.swarmdns.authority.notify;

import io.swarmdns.zone.name.DomainName;

/// A zone that secondaries may not have as it is.
///
/// @param group the placement group that it is in
/// @param serial with which every node answers
/// @param knownChanged whether it has changed; else secondaries are asked first, which may have it
public record ChangedZone(DomainName name, int group, int serial, boolean knownChanged) {}

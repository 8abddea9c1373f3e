package io.swarmdns.authority.notify;

/// One message to a secondary.
public record Errand(SecondaryServer server, ChangedZone zone, Step step) {}

package io.swarmdns.authority.notify;

/// One message to a secondary.
public record NotifyTask(SecondaryServer server, ChangedZone zone, NotifyAction type) {}

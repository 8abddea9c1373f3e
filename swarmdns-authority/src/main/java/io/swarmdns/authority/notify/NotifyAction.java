package io.swarmdns.authority.notify;

/// What is sent to a secondary.
public enum NotifyAction {
  /// That the zone has changed: NOTIFY.
  TELL,
  /// Which serial it has: a query for the SOA.
  ASK
}

package io.swarmdns.authority.notify;

/// What came of a message to a secondary.
public sealed interface Reply {
  /// It knows now that the zone has changed.
  record Heard() implements Reply {}

  /// It answers for the zone.
  record Has(int serial) implements Reply {}

  /// It answers, but not what was hoped for.
  ///
  /// @param why for people, such as `answers REFUSED`
  record Refused(String why) implements Reply {}

  /// Nothing came.
  ///
  /// @param why for people, such as `does not answer`
  record Silent(String why) implements Reply {}
}

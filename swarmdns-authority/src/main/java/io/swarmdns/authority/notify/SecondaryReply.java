package io.swarmdns.authority.notify;

/// What came of a message to a secondary.
public sealed interface SecondaryReply {
  /// It knows now that the zone has changed.
  record Acknowledged() implements SecondaryReply {}

  /// It answers for the zone.
  record Serial(int serial) implements SecondaryReply {}

  /// It answers, but not what was hoped for.
  ///
  /// @param reason for people, such as `answers REFUSED`
  record Refused(String reason) implements SecondaryReply {}

  /// Nothing came.
  ///
  /// @param reason for people, such as `does not answer`
  record NoResponse(String reason) implements SecondaryReply {}
}

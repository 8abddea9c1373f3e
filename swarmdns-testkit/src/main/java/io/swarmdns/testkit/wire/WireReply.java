package io.swarmdns.testkit.wire;

/// What came back for a query.
public sealed interface WireReply {
  /// A well-formed message.
  record Answered(WireMessage message) implements WireReply {}

  /// Bytes that are no well-formed message.
  record Malformed(String why) implements WireReply {}

  /// Nothing, within the time and tries allowed.
  record Silent() implements WireReply {}

  /// What these bytes are.
  static WireReply of(byte[] bytes) {
    try {
      return new Answered(WireMessage.parse(bytes));
    } catch (MalformedMessage e) {
      return new Malformed(String.valueOf(e.getMessage()));
    }
  }
}

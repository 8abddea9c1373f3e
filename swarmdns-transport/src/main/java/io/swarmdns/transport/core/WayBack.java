package io.swarmdns.transport.core;

/// Leads the messages of an [Exchange] back to its client. Used on the event loop's thread.
public interface WayBack {
  /// Takes a message, which may leave with the next [#flush] only. The client may be gone.
  void write(byte[] message);

  /// Sends what was taken.
  void flush();

  /// Notes that the client waits for an exchange.
  default void began(Exchange exchange) {}

  /// Notes that the client gets nothing more by an exchange. [#flush] follows.
  default void ended(Exchange exchange) {}
}

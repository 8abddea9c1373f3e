package io.swarmdns.transport.core;

/// Leads the messages of an [DeferredQuery] back to its client. Used on the event loop's thread.
public interface ReturnPath {
  /// Takes a message, which may leave with the next [#flush] only. The client may be gone.
  void write(byte[] message);

  /// Sends what was taken.
  void flush();

  /// Notes that the client waits for an exchange.
  default void onStart(DeferredQuery exchange) {}

  /// Notes that the client gets nothing more by an exchange. [#flush] follows.
  default void onEnd(DeferredQuery exchange) {}
}

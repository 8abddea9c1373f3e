package io.swarmdns.authority.xfrout;

/// Takes the messages of an answer, one after the other.
@FunctionalInterface
public interface XfrSink {
  /// Blocks while the client is slow.
  ///
  /// @param message without a signature; nobody else's from now on
  /// @return false when the client has gone
  boolean send(byte[] message) throws InterruptedException;
}

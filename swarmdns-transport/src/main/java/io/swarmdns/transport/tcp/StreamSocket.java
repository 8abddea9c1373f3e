package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;

/// The socket operations that a [StreamConnection] needs. Confined to the event loop's thread.
interface StreamSocket {
  /// Queues responses, which are sent by the next [#flush].
  void write(ByteBuf answers);

  void flush();

  /// Returns whether the connection begins with a TLS handshake.
  default boolean usesTls() {
    return false;
  }

  /// Returns whether the unsent responses are smaller than [StreamOptions#writeBufferBytes].
  boolean isWritable();

  /// Returns the number of response bytes that have not been passed to the kernel yet.
  long unsentBytes();

  /// Limits the unsent data that the kernel buffers for this connection (TCP_NOTSENT_LOWAT).
  /// Without the limit, the kernel buffers megabytes, and the server sees no progress while a slow
  /// client reads that data. The idle timeout could then close an active connection. The limit is
  /// not set by default, because clients that send all their queries before reading rely on the
  /// large buffer.
  void limitUnsent();

  /// Stops reading until [#resume] is called.
  void pause();

  void resume();

  /// Closes the socket once all queued data has been sent.
  void finish();

  void close();

  /// Resets the connection immediately and discards all unsent data, including the kernel's. After
  /// a normal close, the kernel would keep megabytes of responses for a client that does not read.
  void abort();
}

package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;

/// The socket of a [StreamConnection]: where its answers go, and what it asks of the kernel. Used
/// on its event loop's thread.
interface StreamSocket {
  /// Takes answers, which leave with the next [#flush].
  void write(ByteBuf answers);

  void flush();

  /// Whether the client keeps up with its answers: fewer bytes of them wait than
  /// [StreamOptions#writeBufferBytes].
  boolean isWritable();

  /// What waits for the client to take it.
  long unsentBytes();

  /// Has the kernel take little of what the client has no room for yet. Else it takes megabytes,
  /// and who reads them for longer than the idle timeout passes for a client that does not read at
  /// all. Clients that send all of their queries before they read count on these megabytes.
  void limitUnsent();

  /// Reads nothing more until [#resume].
  void pause();

  void resume();

  /// Closes once everything is sent.
  void finish();

  void close();

  /// Closes at once and resets: nothing that waits is sent any more, neither by us, nor by the
  /// kernel, which would else keep megabytes of answers for a client that does not read.
  void abort();
}

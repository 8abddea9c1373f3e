package io.swarmdns.peer.channel;

import java.time.Duration;

/// Resource limits and timeouts of the cluster's gRPC servers.
final class ServerLimits {
  /// The maximum size of a gRPC request or response message.
  static final int MESSAGE_MAX_BYTES = 4 * 1024 * 1024;

  static final int HEADERS_MAX_BYTES = 8 * 1024;
  static final int STREAMS_PER_CONNECTION_MAX = 64;

  /// The limit on the peer port. A node keeps two streams open to the leader of each placement
  /// group, and one peer can lead all 64 groups. gRPC silently queues calls beyond the limit.
  static final int STREAMS_PER_PEER_CONNECTION_MAX = 256;

  /// The maximum number of concurrent connections per certificate subject. A subject normally needs
  /// one connection, and a second one while reconnecting.
  static final int CONNECTIONS_PER_SUBJECT_MAX = 8;

  static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

  /// A connection without active calls is closed after this time.
  static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

  /// A TCP connection that is silent for this time is pinged, and is closed if the ping times out.
  /// The Unix socket has no keepalive, because the kernel reports a client's exit, and because a
  /// missed ping would disconnect a slow command on a busy machine.
  static final Duration KEEPALIVE = Duration.ofSeconds(10);

  static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(5);

  /// The time that active calls have to finish when a server shuts down.
  static final Duration CLOSE_GRACE = Duration.ofSeconds(2);

  private ServerLimits() {}
}

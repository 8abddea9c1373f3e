package io.swarmdns.transport.core;

/// Message size limits that all transports share.
public final class MessageLimits {
  /// The shortest DNS message consists of only the header (RFC 1035 §4.1.1).
  public static final int MESSAGE_BYTES_MIN = 12;

  public static final int MESSAGE_BYTES_MAX = 0xffff;

  /// The largest message accepted over UDP. The limit is far above a typical MTU, because some
  /// clients send UPDATE messages with 50 records as fragmented datagrams.
  public static final int UDP_QUERY_BYTES_MAX = 16 << 10;

  /// The maximum number of datagrams per batch with XDP and with Netty's channels.
  public static final int UDP_BATCH_MAX = 32;

  private MessageLimits() {}
}

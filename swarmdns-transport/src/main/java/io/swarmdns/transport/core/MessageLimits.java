package io.swarmdns.transport.core;

/// Sizes that all transports share.
public final class MessageLimits {
  /// The shortest DNS message is its header (RFC 1035 §4.1.1).
  public static final int MESSAGE_BYTES_MIN = 12;

  public static final int MESSAGE_BYTES_MAX = 0xffff;

  /// The longest message accepted over UDP. Some clients send updates of 50 records that way, in
  /// fragments.
  public static final int UDP_QUERY_BYTES_MAX = 16 << 10;

  /// Datagrams per system call. Larger batches gain little and delay the first answer.
  public static final int UDP_BATCH_MAX = 32;

  private MessageLimits() {}
}

package io.swarmdns.transport;

import io.swarmdns.transport.core.StreamOptions;
import java.time.Duration;

/// The connection limits for tests.
public final class TestStreams {
  public static final StreamOptions DEFAULTS =
      new StreamOptions(10_000, 100, 32, 64, Duration.ofSeconds(10), 0, 64 << 10, 128 << 20);

  private TestStreams() {}

  public static StreamOptions withMaxConnectionsPerClient(StreamOptions base, int newMax) {
    return new StreamOptions(
        base.maxConnections(),
        newMax,
        base.clientPrefixBitsV4(),
        base.clientPrefixBitsV6(),
        base.idleTimeout(),
        base.maxQueriesPerConnection(),
        base.writeBufferBytes(),
        base.buffersBytes());
  }

  public static StreamOptions withIdleTimeout(StreamOptions base, Duration newTimeout) {
    return new StreamOptions(
        base.maxConnections(),
        base.maxConnectionsPerClient(),
        base.clientPrefixBitsV4(),
        base.clientPrefixBitsV6(),
        newTimeout,
        base.maxQueriesPerConnection(),
        base.writeBufferBytes(),
        base.buffersBytes());
  }

  public static StreamOptions withMaxQueriesPerConnection(StreamOptions base, long newMax) {
    return new StreamOptions(
        base.maxConnections(),
        base.maxConnectionsPerClient(),
        base.clientPrefixBitsV4(),
        base.clientPrefixBitsV6(),
        base.idleTimeout(),
        newMax,
        base.writeBufferBytes(),
        base.buffersBytes());
  }

  public static StreamOptions withBuffersBytes(StreamOptions base, int newMax) {
    return new StreamOptions(
        base.maxConnections(),
        base.maxConnectionsPerClient(),
        base.clientPrefixBitsV4(),
        base.clientPrefixBitsV6(),
        base.idleTimeout(),
        base.maxQueriesPerConnection(),
        base.writeBufferBytes(),
        newMax);
  }
}

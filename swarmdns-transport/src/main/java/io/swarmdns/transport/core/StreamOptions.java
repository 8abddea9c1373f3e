package io.swarmdns.transport.core;

import java.time.Duration;

/// The limits of TCP and TLS connections (RFC 7766, RFC 9210).
///
/// @param maxConnections the maximum number of open TCP and TLS connections over all addresses, 1
///   to [#CONNECTIONS_MAX]; default 10,000. At the limit, a new connection replaces the
///   longest-idle one
/// @param maxConnectionsPerClient the maximum number of open connections per client prefix, 1 to
///   [#CONNECTIONS_MAX]; default 100. At the limit, new connections are closed
/// @param clientPrefixBitsV4 the prefix length that identifies an IPv4 client, 1 to 32; default 32
/// @param clientPrefixBitsV6 the prefix length that identifies an IPv6 client, 1 to 128; default 64
/// @param idleTimeout how long a connection stays open without a complete query or a pending
///   response, 100 ms to one hour; default 10 s. Also applies to partial messages and to clients
///   that do not read their responses. The engine must announce the same value in
///   edns-tcp-keepalive (RFC 7828)
/// @param maxQueriesPerConnection the number of queries after which a connection is closed; the
///   default 0 means no limit
/// @param writeBufferBytes the size of a connection's unsent responses above which reading from
///   that connection pauses, 1 KiB to 16 MiB; default 64 KiB
/// @param buffersBytes the total memory for partial messages and unsent responses of all
///   connections, 1 MiB to 1 GiB; default 128 MiB. Above the limit, connections that use more than
///   an equal share are closed, the longest-idle first
public record StreamOptions(
    int maxConnections,
    int maxConnectionsPerClient,
    int clientPrefixBitsV4,
    int clientPrefixBitsV6,
    Duration idleTimeout,
    long maxQueriesPerConnection,
    int writeBufferBytes,
    int buffersBytes) {
  public static final int CONNECTIONS_MAX = 1_000_000;
  public static final Duration IDLE_TIMEOUT_MIN = Duration.ofMillis(100);
  public static final Duration IDLE_TIMEOUT_MAX = Duration.ofHours(1);
  public static final int WRITE_BUFFER_BYTES_MIN = 1 << 10;
  public static final int WRITE_BUFFER_BYTES_MAX = 16 << 20;
  public static final int BUFFERS_BYTES_MIN = 1 << 20;
  public static final int BUFFERS_BYTES_MAX = 1 << 30;

  public StreamOptions {
    OptionRange.require("maxConnections", maxConnections, 1, CONNECTIONS_MAX);
    OptionRange.require("maxConnectionsPerClient", maxConnectionsPerClient, 1, CONNECTIONS_MAX);
    OptionRange.require("clientPrefixBitsV4", clientPrefixBitsV4, 1, 32);
    OptionRange.require("clientPrefixBitsV6", clientPrefixBitsV6, 1, 128);
    OptionRange.require("idleTimeout", idleTimeout, IDLE_TIMEOUT_MIN, IDLE_TIMEOUT_MAX);
    OptionRange.require("maxQueriesPerConnection", maxQueriesPerConnection, 0, Long.MAX_VALUE);
    OptionRange.require(
        "writeBufferBytes", writeBufferBytes, WRITE_BUFFER_BYTES_MIN, WRITE_BUFFER_BYTES_MAX);
    OptionRange.require("buffersBytes", buffersBytes, BUFFERS_BYTES_MIN, BUFFERS_BYTES_MAX);
  }

  public StreamOptions withMaxConnections(int newMax) {
    return new StreamOptions(
        newMax,
        maxConnectionsPerClient,
        clientPrefixBitsV4,
        clientPrefixBitsV6,
        idleTimeout,
        maxQueriesPerConnection,
        writeBufferBytes,
        buffersBytes);
  }
}

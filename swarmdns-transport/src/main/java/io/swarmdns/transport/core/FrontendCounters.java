package io.swarmdns.transport.core;

import io.swarmdns.zone.answer.LatencyBuckets;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.IntStream;

/// The socket and connection counters of one event loop, since the loop started.
///
/// Only the event loop writes the counters, but any thread can read them. Each read is atomic, but
/// reads of different counters do not form a consistent snapshot.
public final class FrontendCounters {
  /// The events that are counted.
  public enum Counter {
    /// Datagrams received, including those that were then dropped.
    UDP_RECEIVED,
    /// UDP responses passed to the kernel.
    UDP_ANSWERED,
    /// Datagrams dropped because they exceed [MessageLimits#UDP_QUERY_BYTES_MAX].
    UDP_DROPPED_OVERSIZED,
    /// Datagrams dropped because their source port is 0, to which no response can be sent.
    UDP_DROPPED_PORT_ZERO,
    /// UDP queries to which the engine deliberately sent no response.
    UDP_UNANSWERED,
    /// Datagrams that the kernel dropped because the socket's receive buffer was full.
    UDP_RECEIVE_FULL,
    /// Responses dropped because the socket's send buffer stayed full.
    UDP_SEND_FULL,
    /// Responses that the kernel refused to send, for example because of a missing route, a packet
    /// filter or a removed source address.
    UDP_SEND_FAILED,
    /// Receive calls that failed with an error other than EAGAIN or EINTR.
    UDP_RECEIVE_FAILED,
    /// Datagrams received through XDP. They also count as [#UDP_RECEIVED].
    XDP_RECEIVED,
    /// Responses sent through XDP. They also count as [#UDP_ANSWERED].
    XDP_ANSWERED,
    /// Responses to XDP queries that were passed to a socket, because they exceeded the MTU or the
    /// transmit ring was full.
    XDP_ANSWERED_BY_SOCKET,
    /// Datagrams received through XDP with a wrong IP or UDP length or checksum.
    XDP_DROPPED_MALFORMED,
    /// TCP connections accepted. Subtract [#TCP_CLOSED] to get the number of open connections.
    TCP_ACCEPTED,
    TCP_CLOSED,
    /// Complete messages received over TCP.
    TCP_RECEIVED,
    TCP_ANSWERED,
    /// TLS connections accepted, counted before the handshake. Subtract [#TLS_CLOSED] to get the
    /// number of open connections.
    TLS_ACCEPTED,
    TLS_CLOSED,
    /// Complete messages received over TLS.
    TLS_RECEIVED,
    TLS_ANSWERED,
    /// TLS handshakes that succeeded.
    TLS_HANDSHAKES,
    /// TLS handshakes that failed, timed out or were abandoned.
    TLS_HANDSHAKES_FAILED,
    /// DNS over HTTPS connections accepted. The `HTTPS_` counters correspond to the `TLS_`
    /// counters.
    HTTPS_ACCEPTED,
    HTTPS_CLOSED,
    HTTPS_RECEIVED,
    HTTPS_ANSWERED,
    /// DNS over QUIC streams accepted; each query has its own stream. The `QUIC_` counters
    /// correspond to the `TLS_` counters.
    QUIC_ACCEPTED,
    QUIC_CLOSED,
    QUIC_RECEIVED,
    QUIC_ANSWERED,
    /// Connections closed immediately because the client had reached its connection limit.
    STREAM_REFUSED_CLIENT_LIMIT,
    /// Idle connections closed to make room for new ones.
    STREAM_EVICTED_IDLE,
    /// New connections closed because the total limit was reached and no connection could be
    /// evicted.
    STREAM_REFUSED_TOTAL_LIMIT,
    /// Connections closed by the idle timeout with no data pending.
    STREAM_IDLE_TIMEOUT,
    /// Connections closed by the idle timeout in the middle of a message.
    STREAM_PARTIAL_MESSAGE_TIMEOUT,
    /// Connections closed because the client did not read its responses.
    STREAM_SLOW_READER,
    /// Connections closed because the total buffer memory exceeded its limit. Only connections that
    /// use more than an equal share of that limit are closed.
    STREAM_EVICTED_BUFFERS,
    /// Connections closed because a message was shorter than a DNS header.
    STREAM_MALFORMED,
    /// Connections closed because they reached the limit of queries per connection.
    STREAM_QUERY_LIMIT,
    /// Valid PROXY protocol headers. The other `PROXY_HEADER_` counters are the datagrams and
    /// connections of proxies that were dropped; [ProxyHeader.Result] describes the reasons.
    PROXY_HEADER_ACCEPTED,
    PROXY_HEADER_MISSING,
    PROXY_HEADER_TRUNCATED,
    PROXY_HEADER_OVERSIZED,
    PROXY_HEADER_INVALID,
    /// Relayed or otherwise deferred queries whose response was sent to the client.
    RELAY_ANSWERED,
    /// Relayed or otherwise deferred queries that deliberately received no response.
    RELAY_UNANSWERED,
    /// Relayed queries that no other node answered. The local engine responded instead, normally
    /// with an error.
    RELAY_FAILED,
    /// Queries that were not relayed because too many were in flight or the query was too long.
    /// They also count as [#RELAY_FAILED].
    RELAY_FULL,
    /// Queries in batches for which the engine threw an exception.
    ENGINE_FAILED;

    /// Returns the value of the metric's label. The value must not change when a constant is
    /// renamed.
    public String label() {
      return this == STREAM_PARTIAL_MESSAGE_TIMEOUT
          ? "stream_half_message_timeout"
          : name().toLowerCase(Locale.ROOT);
    }
  }

  /// The latency sampling interval: the waiting time is measured for one of every 256 datagrams.
  public static final int SAMPLE_INTERVAL = 256;

  private static final VarHandle VALUES = MethodHandles.arrayElementVarHandle(long[].class);
  private static final Counter[] ALL = Counter.values();

  // 128 bytes of padding on both sides prevent false sharing with the counters of other event
  // loops. Processors prefetch cache lines in pairs.
  private static final int PADDING_LONGS = 16;

  private static final int WAITS_AT = PADDING_LONGS + ALL.length;
  private static final int WAIT_NANOS_AT = WAITS_AT + LatencyBuckets.COUNT;

  private final long[] values = new long[WAIT_NANOS_AT + 1 + PADDING_LONGS];

  /// Adds to a counter. Only the owning event loop may call this method.
  @SuppressWarnings("EnumOrdinal") // the ordinal is only an internal array index
  public void add(Counter counter, long amount) {
    add(PADDING_LONGS + counter.ordinal(), amount);
  }

  private void add(int index, long amount) {
    VALUES.setOpaque(values, index, values[index] + amount);
  }

  /// Returns the counter's current value, which is never negative and never decreases.
  @SuppressWarnings("EnumOrdinal")
  public long value(Counter counter) {
    return (long) VALUES.getOpaque(values, PADDING_LONGS + counter.ordinal());
  }

  /// Records the time between a sampled query's arrival in the kernel and its response. Only the
  /// owning event loop may call this method.
  public void recordWait(long nanos) {
    add(WAITS_AT + LatencyBuckets.indexOf(nanos), 1);
    add(WAIT_NANOS_AT, nanos);
  }

  /// Returns the number of sampled queries in one of the [LatencyBuckets].
  public long waits(int bucket) {
    return (long) VALUES.getOpaque(values, WAITS_AT + bucket);
  }

  /// Estimates from the samples how many queries have waited longer than `time`.
  public long waitedLongerThan(Duration time) {
    return SAMPLE_INTERVAL
        * IntStream.range(LatencyBuckets.indexOf(time.toNanos()) + 1, LatencyBuckets.COUNT)
            .mapToLong(this::waits)
            .sum();
  }

  /// Returns the total waiting time of all sampled queries.
  public long waitNanos() {
    return (long) VALUES.getOpaque(values, WAIT_NANOS_AT);
  }
}

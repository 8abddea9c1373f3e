package io.swarmdns.transport.core;

import java.net.InetSocketAddress;
import java.util.List;

/// The addresses and options of the DNS listeners.
///
/// @param listen the addresses for UDP and TCP, at least one. A wildcard covers only its own
///   family: `0.0.0.0` is IPv4 and `::` is IPv6. Port 0 selects a free port, the same for UDP and
///   TCP
/// @param transport the I/O implementation; default [IoTransport#AUTO]
/// @param eventLoops the number of threads that answer queries, 1 to [#EVENT_LOOPS_MAX]; default
///   one per processor
/// @param udp the UDP socket options
/// @param streams the limits of TCP and TLS connections
/// @param tls the options for DNS over TLS, which is disabled if they list no addresses
/// @param https the options for DNS over HTTPS
/// @param quic the addresses for DNS over QUIC, which uses the certificate of `tls`
/// @param proxy the options of the PROXY protocol
public record FrontendOptions(
    List<InetSocketAddress> listen,
    IoTransport transport,
    int eventLoops,
    UdpOptions udp,
    StreamOptions streams,
    TlsOptions tls,
    HttpOptions https,
    List<InetSocketAddress> quic,
    ProxyOptions proxy) {
  public static final int EVENT_LOOPS_MAX = 1024;

  public FrontendOptions {
    listen = List.copyOf(listen);
    if (listen.isEmpty()) {
      throw new IllegalArgumentException("at least one listen address is required");
    }
    OptionRange.require("eventLoops", eventLoops, 1, EVENT_LOOPS_MAX);
  }

  public FrontendOptions withStreams(StreamOptions newStreams) {
    return new FrontendOptions(
        listen, transport, eventLoops, udp, newStreams, tls, https, quic, proxy);
  }
}

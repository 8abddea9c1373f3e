package io.swarmdns.server.config;

import java.net.InetSocketAddress;
import java.util.List;

/// The `listen` section: addresses and socket options for unencrypted DNS.
public record ListenSection(
    List<InetSocketAddress> addresses,
    Transport transport,
    int eventLoops,
    int receiveBufferBytes,
    int sendBufferBytes,
    boolean segmentation) {
  static final ConfigSection SECTION =
      new ConfigSection("listen", "Unencrypted DNS over UDP and TCP.");

  private static final ConfigKey<List<InetSocketAddress>> ADDRESSES =
      SECTION.list(
          "addresses",
          ValueTypes.listOf(ValueTypes.socketAddress(53), 1, 64),
          List.of("0.0.0.0", "::"),
          """
          Addresses to listen on. A response is always sent from the address that received the
          query, even with the wildcards 0.0.0.0 and ::.\
          """);
  private static final ConfigKey<Transport> TRANSPORT =
      SECTION.key(
          "transport",
          ValueTypes.choice(Transport.class),
          "auto",
          """
          Network I/O implementation for UDP and TCP. native uses direct system calls (Linux),
          netty uses Netty's epoll channels (Linux), and nio works on every system. auto selects
          the first of these that is available.\
          """);
  private static final ConfigKey<Integer> EVENT_LOOPS =
      SECTION.key(
          "event-loops",
          ValueTypes.wholeNumber(0, 1024),
          "0",
          "Number of threads that answer queries. Each has its own UDP"
              + " socket for every address. 0: one thread per core.");
  private static final ConfigKey<Integer> RECEIVE_BUFFER =
      SECTION.key(
          "receive-buffer",
          ValueTypes.bytes(4096, 1 << 30),
          "16MiB",
          "Kernel receive buffer of each UDP socket. Limited to"
              + " net.core.rmem_max unless the node has CAP_NET_ADMIN.");
  private static final ConfigKey<Integer> SEND_BUFFER =
      SECTION.key(
          "send-buffer",
          ValueTypes.bytes(4096, 1 << 30),
          "4MiB",
          "Kernel send buffer of each UDP socket. Limited to"
              + " net.core.wmem_max unless the node has CAP_NET_ADMIN.");

  private static final ConfigKey<Boolean> SEGMENTATION =
      SECTION.key(
          "segmentation",
          ValueTypes.flag(),
          "true",
          """
          Whether to use UDP segmentation offload (GSO): responses of equal length to the same
          client port, such as a load balancer's, are sent as one message that the kernel or
          network card splits. Disable this if the network card does not handle GSO correctly.\
          """);

  static ListenSection of(ConfigValues values) {
    return new ListenSection(
        values.get(ADDRESSES),
        values.get(TRANSPORT),
        values.get(EVENT_LOOPS),
        values.get(RECEIVE_BUFFER),
        values.get(SEND_BUFFER),
        values.get(SEGMENTATION));
  }

  /// The network I/O implementation.
  public enum Transport {
    /// The fastest implementation that is available on this system.
    AUTO,
    /// Linux only: direct system calls such as recvmmsg and sendmmsg, through the foreign function
    /// API.
    NATIVE,
    /// Linux only: Netty's epoll channels.
    NETTY,
    /// Any system: java.nio.
    NIO
  }
}

package io.swarmdns.transport.core;

import java.util.List;

/// The options of UDP sockets. Without CAP_NET_ADMIN the kernel may grant smaller buffers than
/// requested (`net.core.rmem_max`, `net.core.wmem_max`), which is logged at startup.
///
/// @param receiveBufferBytes SO_RCVBUF, 4 KiB to 1 GiB; the default of 16 MiB holds the queries
///   that arrive while an event loop stalls for 200 ms
/// @param sendBufferBytes SO_SNDBUF, 4 KiB to 1 GiB; default 4 MiB
/// @param segmentation whether several responses may be sent as one message that the kernel splits
///   into datagrams (see [UdpGsoGroups])
/// @param xdpInterfaces the network interfaces on which AF_XDP bypasses the sockets
/// @param xdpZeroCopy whether AF_XDP uses zero-copy mode if the driver supports that mode
public record UdpOptions(
    int receiveBufferBytes,
    int sendBufferBytes,
    boolean segmentation,
    List<String> xdpInterfaces,
    boolean xdpZeroCopy) {
  public static final int BUFFER_BYTES_MIN = 4096;
  public static final int BUFFER_BYTES_MAX = 1 << 30;

  public UdpOptions {
    xdpInterfaces = List.copyOf(xdpInterfaces);
    OptionRange.require(
        "receiveBufferBytes", receiveBufferBytes, BUFFER_BYTES_MIN, BUFFER_BYTES_MAX);
    OptionRange.require("sendBufferBytes", sendBufferBytes, BUFFER_BYTES_MIN, BUFFER_BYTES_MAX);
  }
}

package io.swarmdns.transport.udp;

import io.swarmdns.transport.UdpContract;
import io.swarmdns.transport.core.IoTransport;

class NettyUdpHandlerTest extends UdpContract {
  @Override
  public IoTransport transport() {
    return IoTransport.NETTY;
  }
}

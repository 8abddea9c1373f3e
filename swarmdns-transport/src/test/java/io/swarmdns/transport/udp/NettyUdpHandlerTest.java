package io.swarmdns.transport.udp;

import io.swarmdns.transport.UdpContract;
import io.swarmdns.transport.core.IoTransport;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class NettyUdpHandlerTest extends UdpContract {
  @Override
  public IoTransport transport() {
    return IoTransport.NETTY;
  }
}

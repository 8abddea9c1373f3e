package io.swarmdns.transport;

import io.swarmdns.transport.core.IoTransport;

class NioUdpTest extends UdpContract {
  @Override
  public IoTransport transport() {
    return IoTransport.NIO;
  }
}

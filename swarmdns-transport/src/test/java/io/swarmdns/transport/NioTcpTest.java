package io.swarmdns.transport;

import io.swarmdns.transport.core.IoTransport;

class NioTcpTest extends TcpContract {
  @Override
  public IoTransport transport() {
    return IoTransport.NIO;
  }
}

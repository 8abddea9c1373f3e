package io.swarmdns.transport;

import io.swarmdns.transport.core.IoTransport;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class NioTcpTest extends TcpContract {
  @Override
  public IoTransport transport() {
    return IoTransport.NIO;
  }
}

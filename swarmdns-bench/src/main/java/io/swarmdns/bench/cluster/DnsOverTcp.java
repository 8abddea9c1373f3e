package io.swarmdns.bench.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.xbill.DNS.Message;

/// Sends a DNS message over a new TCP connection, so that no request inherits a broken one.
public final class DnsOverTcp {
  private DnsOverTcp() {}

  /// @param timeout applies to the connection and to the response
  public static Message exchange(BenchNode node, Message request, Duration timeout)
      throws IOException {
    byte[] wire = request.toWire();
    try (var socket = new Socket()) {
      socket.connect(node.home().dns(), (int) timeout.toMillis());
      socket.setSoTimeout((int) timeout.toMillis());
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(Short.BYTES + wire.length)
                  .putShort((short) wire.length)
                  .put(wire)
                  .array());
      var in = new DataInputStream(socket.getInputStream());
      return new Message(in.readNBytes(in.readUnsignedShort()));
    }
  }
}

package io.swarmdns.authority.client;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/// Messages as they go by TCP, each with its length in front (RFC 1035 §4.2.2).
public final class TcpFraming {
  private TcpFraming() {}

  public static void send(Socket to, byte[] message) throws IOException {
    var out = ByteBuffer.allocate(2 + message.length).putShort((short) message.length).put(message);
    to.getOutputStream().write(out.array());
  }

  /// The next one. How long each of its bytes may take is for the socket to say.
  public static byte[] receive(Socket from) throws IOException {
    var in = new DataInputStream(from.getInputStream());
    byte[] message = new byte[in.readUnsignedShort()];
    in.readFully(message);
    return message;
  }
}

package io.swarmdns.server.it;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.xbill.DNS.Message;
import org.xbill.DNS.TSIG;

/// A TSIG-signed UPDATE. It is signed only once, so that a retry sends identical bytes to another
/// node.
public final class SignedUpdate {
  private static final int TIMEOUT_MILLIS = 12_000;

  private final byte[] message;

  public SignedUpdate(Message update, TSIG key) {
    key.apply(update, null);
    message = update.toWire();
  }

  /// Sends the UPDATE over TCP and returns the response code.
  public int send(InetSocketAddress node) throws IOException {
    try (var socket = new Socket()) {
      socket.connect(node, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(2 + message.length)
                  .putShort((short) message.length)
                  .put(message)
                  .array());
      var in = new DataInputStream(socket.getInputStream());
      byte[] answer = new byte[in.readUnsignedShort()];
      in.readFully(answer);
      return answer[3] & 0xf;
    }
  }
}

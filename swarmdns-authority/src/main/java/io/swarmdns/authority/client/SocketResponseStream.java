package io.swarmdns.authority.client;

import java.io.IOException;
import java.net.Socket;

/// An answer on this node's own connection to a primary.
record SocketResponseStream(Socket socket) implements DnsResponseStream {
  @Override
  public int read(byte[] to, int from, int length, int waitMillis) throws IOException {
    socket.setSoTimeout(waitMillis);
    return socket.getInputStream().read(to, from, length);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing depends on it any more.
    }
  }
}

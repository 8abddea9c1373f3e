package io.swarmdns.ctl.connect;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;

/// A TCP socket that reports a broken connection only to its reader.
///
/// A node that rejects the client certificate sends a TLS alert and closes the connection, while
/// the client is still writing its handshake or its request. After a failed write, the JDK's TLS
/// layer would discard that alert, and report only "Broken pipe".
final class ReadReportingSocket extends Socket {
  ReadReportingSocket() {
    super(Proxy.NO_PROXY);
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
          out.write(bytes, offset, length);
        } catch (SocketException _) {
          // The next read returns the data that has arrived, and then fails.
        }
      }
    };
  }
}

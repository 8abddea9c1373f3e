package io.swarmdns.ctl.call;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// A socket that is connected, with TLS or without.
///
/// @param scheme `http` or `https`
/// @param socket is closed to end it
public record ConnectedSocket(String scheme, InputStream in, OutputStream out, Closeable socket) {
  /// Connects.
  public interface Dialer {
    ConnectedSocket dial() throws IOException;
  }
}

package io.swarmdns.ctl.call;

import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.hc.core5.http.Header;

/// One request on a connection, and the way of its answer.
final class Http2Stream {
  /// Hears of the answer, from the thread that reads the connection.
  interface ResponseListener {
    /// The headers at its beginning, or the trailers at its end.
    void headers(List<Header> headers, boolean isEnd);

    /// @param data only valid during the call
    void data(ByteBuffer data, boolean isEnd);

    /// There will be nothing more.
    void failed(Status why);
  }

  final int id;
  final ResponseListener listener;

  /// How much may be sent. Guarded by the connection, as is the next.
  long window;

  boolean isOpen = true;

  Http2Stream(int id, ResponseListener listener, long window) {
    this.id = id;
    this.listener = listener;
    this.window = window;
  }
}

package io.swarmdns.ctl.call;

import io.grpc.Status;
import io.swarmdns.system.ExceptionText;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http2.H2Error;
import org.apache.hc.core5.http2.config.H2Param;
import org.apache.hc.core5.http2.config.H2Setting;
import org.apache.hc.core5.http2.frame.DefaultFrameFactory;
import org.apache.hc.core5.http2.frame.FrameFactory;
import org.apache.hc.core5.http2.frame.RawFrame;
import org.apache.hc.core5.http2.hpack.HPackEncoder;
import org.apache.hc.core5.http2.impl.io.FrameOutputBuffer;
import org.apache.hc.core5.util.ByteArrayBuffer;
import org.jspecify.annotations.Nullable;

/// The client side of an HTTP/2 connection (RFC 9113). Calling threads write, and one dedicated
/// thread reads.
///
/// A writing thread holds the connection's lock, and the reader thread occasionally needs the same
/// lock. This cannot deadlock, because every write completes: the node reads all incoming data, and
/// the client never exceeds the node's flow-control window.
final class Http2Connection implements Closeable {
  /// The stream flow-control window: how many response bytes a node may send before the caller
  /// consumes them.
  static final int RESPONSE_WINDOW = 1 << 20;

  private static final int CONNECTION_WINDOW = 16 << 20;

  /// The defaults that apply until the peer sends other settings (RFC 9113 §6.5.2 and §6.9.2).
  private static final int INITIAL_WINDOW = 65_535;

  private static final int FRAME_BYTES = 16_384;

  /// The size of the HPACK dynamic table (RFC 7541 §4.2).
  static final int HPACK_TABLE_BYTES = 4096;

  private static final byte[] PREFACE =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final FrameFactory FRAMES = DefaultFrameFactory.INSTANCE;

  private final ConnectedSocket transport;
  private final OutputStream out;
  private final FrameOutputBuffer frames = new FrameOutputBuffer(FRAME_BYTES);
  private final HPackEncoder encoder =
      new HPackEncoder(HPACK_TABLE_BYTES, StandardCharsets.US_ASCII);
  private final Map<Integer, Http2Stream> streams = new HashMap<>();
  private int nextId = 1;
  private long window = INITIAL_WINDOW;
  private int streamWindow = INITIAL_WINDOW;
  private int unacknowledged;
  private boolean acceptsCalls = true;

  /// A TLS alert can arrive before the first call has opened its stream.
  private @Nullable SSLException tlsFailure;

  private Http2Connection(ConnectedSocket transport) {
    this.transport = transport;
    this.out = new BufferedOutputStream(transport.out(), FRAME_BYTES);
  }

  static Http2Connection over(ConnectedSocket wire) throws IOException {
    var connection = new Http2Connection(wire);
    connection.out.write(PREFACE);
    connection.write(
        FRAMES.createSettings(
            new H2Setting(H2Param.ENABLE_PUSH, 0),
            new H2Setting(H2Param.INITIAL_WINDOW_SIZE, RESPONSE_WINDOW)));
    connection.write(FRAMES.createWindowUpdate(0, CONNECTION_WINDOW - INITIAL_WINDOW));
    Thread.ofPlatform().name("answers").daemon().start(connection::read);
    return connection;
  }

  synchronized boolean acceptsCalls() {
    return acceptsCalls;
  }

  String scheme() {
    return transport.scheme();
  }

  /// Opens a stream. Its headers are buffered and sent with the first data.
  synchronized Http2Stream open(List<Header> headers, Http2Stream.ResponseListener listener)
      throws IOException {
    if (!acceptsCalls) {
      throw tlsFailure != null ? tlsFailure : new ConnectException("the connection is closed");
    }
    var stream = new Http2Stream(nextId, listener, streamWindow);
    nextId += 2;
    var block = new ByteArrayBuffer(256);
    for (var header : headers) {
      // Mark headers as sensitive, which keeps them out of the HPACK dynamic table.
      encoder.encodeHeader(block, header.getName(), header.getValue(), true);
    }
    streams.put(stream.id, stream);
    write(FRAMES.createHeaders(stream.id, buffer(block), true, false));
    return stream;
  }

  private static ByteBuffer buffer(ByteArrayBuffer block) {
    return ByteBuffer.wrap(block.array(), 0, block.length());
  }

  /// Sends request data, and blocks while the flow-control window is exhausted. Returns without
  /// sending the rest if the stream has ended.
  synchronized void send(Http2Stream stream, ByteBuffer data, boolean isEnd)
      throws IOException, InterruptedException {
    do {
      if (!stream.isOpen) {
        return;
      }
      long allowed = Math.max(0, Math.min(window, stream.window));
      int length = (int) Math.min(Math.min(data.remaining(), FRAME_BYTES), allowed);
      if (length == 0 && data.hasRemaining()) {
        out.flush();
        wait();
        continue;
      }
      ByteBuffer part = data.slice(data.position(), length);
      data.position(data.position() + length);
      stream.window -= length;
      window -= length;
      write(FRAMES.createData(stream.id, part, isEnd && !data.hasRemaining()));
    } while (data.hasRemaining());
    out.flush();
  }

  /// Enlarges the stream's flow-control window, so that the node can send more response data.
  synchronized void sendWindowUpdate(Http2Stream stream, int bytes) {
    if (stream.isOpen) {
      tryToSend(FRAMES.createWindowUpdate(stream.id, bytes));
    }
  }

  /// Resets the stream to notify the node that the response is no longer needed.
  synchronized void cancel(Http2Stream stream) {
    if (stream.isOpen) {
      removeStream(stream);
      tryToSend(FRAMES.createResetStream(stream.id, H2Error.CANCEL));
    }
  }

  private synchronized void removeStream(Http2Stream stream) {
    stream.isOpen = false;
    streams.remove(stream.id);
    notifyAll();
  }

  private void write(RawFrame frame) throws IOException {
    frames.write(frame, out);
  }

  private synchronized void tryToSend(RawFrame frame) {
    try {
      write(frame);
      out.flush();
    } catch (IOException _) {
      // Ignore the write error, because the reader thread will report the real cause. A node that
      // rejects the client sends its reason before closing the connection.
    }
  }

  private void read() {
    try {
      new Http2FrameReader(this).readAll(transport.in());
      throw new EOFException("the node closed the connection");
    } catch (IOException e) {
      String why = ExceptionText.of(e);
      failStreams(_ -> true, Status.UNAVAILABLE.withDescription(why).withCause(e));
    } catch (RuntimeException e) {
      failStreams(
          _ -> true,
          Status.INTERNAL
              .withDescription("the response is not valid HTTP/2: " + ExceptionText.of(e))
              .withCause(e));
    }
    close();
  }

  /// Stops accepting new calls and fails the open streams that match the predicate.
  private void failStreams(Predicate<Http2Stream> which, Status why) {
    List<Http2Stream> ended;
    synchronized (this) {
      acceptsCalls = false;
      if (why.getCause() instanceof SSLException e) {
        tlsFailure = e;
      }
      ended = streams.values().stream().filter(which).toList();
      ended.forEach(this::removeStream);
    }
    ended.forEach(stream -> stream.listener.failed(why));
  }

  @Override
  public void close() {
    try {
      transport.socket().close();
    } catch (IOException _) {
      // The socket is being discarded, so the error does not matter.
    }
  }

  // The reader thread calls the following methods for frames received from the node.

  void headers(int id, List<Header> headers, boolean isEnd) {
    var stream = stream(id, isEnd);
    if (stream != null) {
      stream.listener.headers(headers, isEnd);
    }
  }

  /// @param length the frame length, including padding
  void data(int id, ByteBuffer data, int length, boolean isEnd) {
    synchronized (this) {
      unacknowledged += length;
      if (unacknowledged >= CONNECTION_WINDOW / 2) {
        tryToSend(FRAMES.createWindowUpdate(0, unacknowledged));
        unacknowledged = 0;
      }
    }
    var stream = stream(id, isEnd);
    if (stream != null) {
      stream.listener.data(data, isEnd);
    }
  }

  private synchronized @Nullable Http2Stream stream(int id, boolean isEnd) {
    var stream = streams.get(id);
    if (stream != null && isEnd) {
      removeStream(stream);
    }
    return stream;
  }

  void reset(int id, H2Error why) {
    var stream = stream(id, true);
    if (stream != null) {
      var status = why == H2Error.REFUSED_STREAM ? Status.UNAVAILABLE : Status.CANCELLED;
      stream.listener.failed(status.withDescription("the node aborted the call: " + why));
    }
  }

  synchronized void settings(Map<H2Param, Integer> settings) {
    int size = settings.getOrDefault(H2Param.INITIAL_WINDOW_SIZE, streamWindow);
    streams.values().forEach(stream -> stream.window += size - streamWindow);
    streamWindow = size;
    notifyAll();
    tryToSend(FRAMES.createSettingsAck());
  }

  synchronized void ping(ByteBuffer data) {
    tryToSend(FRAMES.createPingAck(data));
  }

  synchronized void window(int id, int more) {
    var stream = streams.get(id);
    if (id == 0) {
      window += more;
    } else if (stream != null) {
      stream.window += more;
    }
    notifyAll();
  }

  /// Handles GOAWAY: the node is shutting down and has not processed the streams above `lastId`.
  void goAway(int lastId) {
    failStreams(
        stream -> stream.id > lastId,
        Status.UNAVAILABLE.withCause(new ConnectException("the node is stopping")));
  }
}

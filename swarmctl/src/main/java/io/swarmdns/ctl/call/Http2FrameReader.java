package io.swarmdns.ctl.call;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http2.H2ConnectionException;
import org.apache.hc.core5.http2.H2Error;
import org.apache.hc.core5.http2.config.H2Param;
import org.apache.hc.core5.http2.frame.FrameFlag;
import org.apache.hc.core5.http2.frame.FrameType;
import org.apache.hc.core5.http2.frame.RawFrame;
import org.apache.hc.core5.http2.hpack.HPackDecoder;
import org.apache.hc.core5.http2.hpack.HPackException;
import org.apache.hc.core5.http2.impl.io.FrameInputBuffer;
import org.apache.hc.core5.util.ByteArrayBuffer;

/// Reads HTTP/2 frames and dispatches them to the [Http2Connection].
final class Http2FrameReader {
  private static final int FRAME_BYTES_MAX = 16_384;
  private static final int HEADERS_BYTES_MAX = 64 * 1024;

  /// The size of the stream dependency and weight fields of a HEADERS frame (RFC 9113 §6.2).
  private static final int PRIORITY_BYTES = 5;

  private final Http2Connection connection;
  private final HPackDecoder decoder =
      new HPackDecoder(Http2Connection.HPACK_TABLE_BYTES, StandardCharsets.US_ASCII);
  private final ByteArrayBuffer headers = new ByteArrayBuffer(512);
  private boolean headersEndStream;

  Http2FrameReader(Http2Connection connection) {
    this.connection = connection;
  }

  /// Reads frames until the end of the input.
  void readAll(InputStream in) throws IOException {
    var frames = new FrameInputBuffer(FRAME_BYTES_MAX);
    for (var frame = frames.read(in); frame != null; frame = frames.read(in)) {
      read(frame);
    }
  }

  private void read(RawFrame frame) throws IOException {
    int id = frame.getStreamId();
    ByteBuffer payload = frame.getPayloadContent();
    ByteBuffer data = payload == null ? ByteBuffer.allocate(0) : payload;
    switch (FrameType.valueOf(frame.getType())) {
      case DATA -> connection.data(id, data, frame.getLength(), isLast(frame));
      case HEADERS -> {
        headersEndStream = isLast(frame);
        headers.clear();
        if (frame.isFlagSet(FrameFlag.PRIORITY)) {
          data.position(data.position() + PRIORITY_BYTES);
        }
        addHeaders(frame, data);
      }
      case CONTINUATION -> addHeaders(frame, data);
      case RST_STREAM -> connection.reset(id, H2Error.getByCode(data.getInt()));
      case SETTINGS -> {
        if (!frame.isFlagSet(FrameFlag.ACK)) {
          connection.settings(settings(data));
        }
      }
      case PING -> {
        if (!frame.isFlagSet(FrameFlag.ACK)) {
          connection.ping(data);
        }
      }
      case GOAWAY -> connection.goAway(data.getInt() & Integer.MAX_VALUE);
      case WINDOW_UPDATE -> connection.window(id, data.getInt() & Integer.MAX_VALUE);
      case PRIORITY, PRIORITY_UPDATE, PUSH_PROMISE -> {
        // Priorities matter only to servers, and server push is disabled.
      }
      case null -> {
        // RFC 9113 §5.5: frames of unknown types are ignored.
      }
    }
  }

  private static boolean isLast(RawFrame frame) {
    return frame.isFlagSet(FrameFlag.END_STREAM);
  }

  private void addHeaders(RawFrame frame, ByteBuffer part) throws IOException {
    if (headers.length() + part.remaining() > HEADERS_BYTES_MAX) {
      throw new H2ConnectionException(
          H2Error.ENHANCE_YOUR_CALM, "the response headers are too large");
    }
    byte[] bytes = new byte[part.remaining()];
    part.get(bytes);
    headers.append(bytes, 0, bytes.length);
    if (frame.isFlagSet(FrameFlag.END_HEADERS)) {
      var block = ByteBuffer.wrap(headers.array(), 0, headers.length());
      connection.headers(frame.getStreamId(), decoded(block), headersEndStream);
    }
  }

  private List<Header> decoded(ByteBuffer block) throws IOException {
    try {
      return decoder.decodeHeaders(block);
    } catch (HPackException e) {
      throw new H2ConnectionException(H2Error.COMPRESSION_ERROR, e.getMessage());
    }
  }

  private static Map<H2Param, Integer> settings(ByteBuffer data) {
    var settings = new EnumMap<H2Param, Integer>(H2Param.class);
    while (data.hasRemaining()) {
      H2Param key = H2Param.valueOf(data.getShort());
      int value = data.getInt();
      if (key != null) {
        settings.put(key, value);
      }
    }
    return settings;
  }
}

package io.swarmdns.server.dnstap;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/// The control frames of the Frame Streams protocol, which carries dnstap messages.
final class FrameStream {
  private static final int ACCEPT = 1;
  private static final int START = 2;
  private static final int STOP = 3;
  private static final int READY = 4;
  private static final int FINISH = 5;
  private static final int FIELD_CONTENT_TYPE = 1;
  private static final int CONTROL_BYTES_MAX = 512;
  private static final String CONTENT_TYPE = "protobuf:dnstap.Dnstap";

  private FrameStream() {}

  /// Starts a stream. A collector, unlike a file, must accept the content type first.
  static void start(ByteChannel channel) throws IOException {
    if (channel instanceof SocketChannel) {
      writeControl(channel, READY);
      if (!readControl(channel, ACCEPT).contains(CONTENT_TYPE)) {
        throw new IOException("the collector does not accept the content type " + CONTENT_TYPE);
      }
    }
    writeControl(channel, START);
  }

  static void stop(ByteChannel channel) throws IOException {
    writeControl(channel, STOP);
    if (channel instanceof SocketChannel) {
      readControl(channel, FINISH);
    }
  }

  static void write(ByteChannel channel, ByteBuffer frames) throws IOException {
    while (frames.hasRemaining()) {
      channel.write(frames);
    }
  }

  /// A control frame has four zero bytes, its length, its type and its fields.
  private static void writeControl(ByteChannel channel, int type) throws IOException {
    var frame = ByteBuffer.allocate(CONTROL_BYTES_MAX).putLong(0).putInt(type);
    if (type != STOP) {
      frame
          .putInt(FIELD_CONTENT_TYPE)
          .putInt(CONTENT_TYPE.length())
          .put(CONTENT_TYPE.getBytes(StandardCharsets.US_ASCII));
    }
    write(channel, frame.putLong(0, frame.position() - Long.BYTES).flip());
  }

  private static String readControl(ByteChannel channel, int type) throws IOException {
    var in = new DataInputStream(Channels.newInputStream(channel));
    long length = in.readLong();
    if (length < Integer.BYTES || length > CONTROL_BYTES_MAX || in.readInt() != type) {
      throw new IOException("the collector does not use the Frame Streams protocol");
    }
    return new String(in.readNBytes((int) length - Integer.BYTES), StandardCharsets.US_ASCII);
  }
}

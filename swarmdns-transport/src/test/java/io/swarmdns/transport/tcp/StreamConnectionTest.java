package io.swarmdns.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.IoEventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.swarmdns.transport.Engines;
import io.swarmdns.transport.Queries;
import io.swarmdns.transport.TestStreams;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.ConnectionLimits;
import io.swarmdns.transport.core.DnsEventLoop;
import io.swarmdns.transport.core.MessageTap;
import io.swarmdns.transport.core.Relay;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class StreamConnectionTest {
  private static final int QUERIES = 3 * StreamService.SLOTS;
  private static final int FLUSHES = 8;

  /// The kernel can accept data directly after it has refused them. No event reports that.
  @Test
  void readingResumesWhicheverFlushEmptiesTheBuffer() throws Exception {
    var group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      var loop = group.next();
      loop.submit(
              () -> {
                var service = newService(loop);
                for (int refusals = 0; refusals < 1 << FLUSHES; refusals++) {
                  assertAllAnswered(service, refusals);
                }
              })
          .get();
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  private static StreamService newService(IoEventLoop eventLoop) {
    var options = TestStreams.DEFAULTS;
    var loop = new DnsEventLoop(eventLoop, Engines.withoutZones(), Relay.NONE, new MessageTap() {});
    var table = new ConnectionTable(loop, new ConnectionLimits(options), options, 1);
    return new StreamService(loop, StreamProtocol.TCP, table, options);
  }

  private static void assertAllAnswered(StreamService service, int refusals) {
    var socket = new CongestedSocket(refusals);
    var address = ClientPrefix.of(InetAddress.getLoopbackAddress());
    var connection = new StreamConnection(service, socket, address, 1234, address);
    connection.opened();

    connection.received(Unpooled.directBuffer().writeBytes(Queries.pipeline(0, QUERIES)));
    connection.receivedAll();
    while (socket.unsentBytes() > 0) { // Only unsent data cause further events.
      socket.flush();
      connection.resume();
    }

    assertEquals(QUERIES, socket.responses, "refusals " + refusals);
    assertFalse(socket.isPaused, "refusals " + refusals);
    connection.closed();
  }

  private static final class CongestedSocket implements StreamSocket {
    /// One bit for each flush, starting at the lowest. If the bit is set, nothing is sent.
    private int refusals;

    private long unsent;
    private int responses;
    private boolean isPaused;

    CongestedSocket(int refusals) {
      this.refusals = refusals;
    }

    @Override
    public void write(ByteBuf answers) {
      unsent += answers.readableBytes();
      while (answers.isReadable()) {
        answers.skipBytes(answers.readUnsignedShort());
        responses++;
      }
      answers.release();
    }

    @Override
    public void flush() {
      if ((refusals & 1) == 0) {
        unsent = 0;
      }
      refusals >>= 1;
    }

    @Override
    public boolean isWritable() {
      return unsent == 0;
    }

    @Override
    public long unsentBytes() {
      return unsent;
    }

    @Override
    public void limitUnsent() {}

    @Override
    public void pause() {
      isPaused = true;
    }

    @Override
    public void resume() {
      isPaused = false;
    }

    @Override
    public void finish() {
      close();
    }

    @Override
    public void abort() {
      close();
    }

    @Override
    public void close() {
      throw new AssertionError("the connection must stay open");
    }
  }
}

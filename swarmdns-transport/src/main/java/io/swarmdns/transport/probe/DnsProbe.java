package io.swarmdns.transport.probe;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.steer.HealthCheck;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;

/// Sends one DNS query over a connected UDP socket. The probe passes if the response has the RCODE
/// NOERROR. The query has the RD flag, so that resolvers can be checked too.
final class DnsProbe extends SimpleChannelInboundHandler<DatagramPacket> {
  private static final int HEADER_BYTES = 12;
  private static final int QR = 1 << 15;
  private static final short RD = 1 << 8;
  private static final short CLASS_IN = 1;
  private static final SecureRandom IDS = new SecureRandom();

  private final CompletableFuture<ProbeResult> result;
  private final ByteBuffer query;

  DnsProbe(HealthCheck check, CompletableFuture<ProbeResult> result) {
    this.result = result;
    byte[] name = DomainName.parse(check.host().isEmpty() ? "." : check.host()).wire();
    query =
        ByteBuffer.allocate(HEADER_BYTES + name.length + 4)
            .putShort((short) IDS.nextInt())
            .putShort(RD)
            .putShort((short) 1)
            .position(HEADER_BYTES)
            .put(name)
            .putShort((short) check.queryType())
            .putShort(CLASS_IN);
  }

  /// Adds this handler to the channel, and returns the action that sends the query.
  Runnable install(Channel channel) {
    channel.pipeline().addLast(this);
    return () -> {
      var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(query.array()));
    };
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
    var response = packet.content().slice();
    if (!matches(response)) {
      return; // RFC 5452 §9.1: wait for the genuine response
    }
    int rcode = response.getByte(3) & 15;
    result.complete(
        rcode == Rcode.NOERROR
            ? ProbeResult.PASSED
            : new ProbeResult.Failed("the server answered " + Rcode.name(rcode)));
  }

  /// An error response may omit the question.
  private boolean matches(ByteBuf response) {
    if (response.readableBytes() < HEADER_BYTES
        || response.getShort(0) != query.getShort(0)
        || (response.getShort(2) & QR) == 0) {
      return false;
    }
    int length = query.capacity() - HEADER_BYTES;
    return response.getShort(4) == 0
        ? (response.getByte(3) & 15) != 0
        : response.readableBytes() >= query.capacity()
            && response.nioBuffer(HEADER_BYTES, length).equals(query.slice(HEADER_BYTES, length));
  }
}

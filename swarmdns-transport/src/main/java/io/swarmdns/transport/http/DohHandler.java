package io.swarmdns.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.AsciiString;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.DohMessages;
import io.swarmdns.transport.core.HttpOptions;
import io.swarmdns.transport.core.MessageLimits;
import io.swarmdns.transport.core.ReturnPath;
import io.swarmdns.transport.tcp.NettyStream;
import io.swarmdns.transport.tcp.StreamProtocol;
import io.swarmdns.transport.tcp.StreamService;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;

/// Handles the DNS over HTTPS requests (RFC 8484) of one connection. Requests are answered on the
/// event loop, and the connection has the same timeouts and limits as a TCP connection.
final class DohHandler extends SimpleChannelInboundHandler<FullHttpRequest> {

  private static final AsciiString MESSAGE = AsciiString.cached("application/dns-message");
  private static final AsciiString STREAM =
      HttpConversionUtil.ExtensionHeaderNames.STREAM_ID.text();

  // RFC 8484 §5.1: a shared cache must not store a response that is specific to one client.
  private static final String PRIVATE_CACHES = "private, max-age=";
  private static final String ALL_CACHES = "max-age=";

  private final NettyStream socket;
  private final HttpOptions options;
  private final InetSocketAddress peer;

  /// The number of deferred queries that have no response yet. An HTTP/1.1 client may send its next
  /// request as soon as it has the response, which can be before the deferred query ends.
  private int pending;

  DohHandler(NettyStream socket, HttpOptions options, InetSocketAddress peer) {
    this.socket = socket;
    this.options = options;
    this.peer = peer;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, FullHttpRequest request) {
    var reply = new Reply(ctx, request.headers().getInt(STREAM, 0));
    if (request.decoderResult().isFailure() || reply.stream == 0 && pending > 0) {
      socket.close(); // malformed, or pipelined: HTTP/1.1 cannot send responses out of order
      return;
    }
    var client = options.client(peer.getAddress(), request.headers());
    var uri = new QueryStringDecoder(request.uri());
    if (client.isEmpty()) {
      reply.sendError(HttpResponseStatus.FORBIDDEN);
    } else if (!uri.rawPath().equals("/dns-query")) {
      reply.sendError(HttpResponseStatus.NOT_FOUND);
    } else if (request.method().equals(HttpMethod.GET)) {
      answer(parameter(uri), client.get(), reply);
    } else if (!request.method().equals(HttpMethod.POST)) {
      reply.sendError(HttpResponseStatus.METHOD_NOT_ALLOWED);
    } else if (MESSAGE.contentEqualsIgnoreCase(HttpUtil.getMimeType(request))) {
      answer(request.content(), client.get(), reply);
    } else {
      reply.sendError(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE);
    }
  }

  /// Decodes the query in the `dns` URL parameter. Returns an empty buffer if the parameter is
  /// missing or invalid.
  private static ByteBuf parameter(QueryStringDecoder uri) {
    try {
      return Unpooled.wrappedBuffer(
          Base64.getUrlDecoder()
              .decode(uri.parameters().getOrDefault("dns", List.of("")).getFirst()));
    } catch (IllegalArgumentException _) {
      return Unpooled.EMPTY_BUFFER;
    }
  }

  private void answer(ByteBuf query, InetAddress client, Reply reply) {
    if (query.readableBytes() < MessageLimits.MESSAGE_BYTES_MIN) {
      reply.sendError(HttpResponseStatus.BAD_REQUEST);
      return;
    }
    if (DohMessages.isTransferQuery(query.nioBuffer().slice())) {
      // An HTTP response can carry only one DNS message.
      reply.sendError(HttpResponseStatus.NOT_IMPLEMENTED);
      return;
    }
    int before = pending;
    socket
        .service()
        .load(query, ClientPrefix.of(client), peer.getPort(), socket.connection().local(), reply);
    var answer = socket.service().answer(reply.ctx.alloc());
    if (answer.isReadable()) {
      reply.answer(
          answer.skipBytes(StreamService.LENGTH_BYTES),
          socket.service().dependsOnClient() ? PRIVATE_CACHES : ALL_CACHES);
      return;
    }
    answer.release();
    if (pending == before && !reply.isSent) {
      reply.sendError(HttpResponseStatus.SERVICE_UNAVAILABLE);
    }
  }

  /// The response to one request. It is flushed after all requests from the same read have been
  /// answered.
  private final class Reply implements ReturnPath {
    private final ChannelHandlerContext ctx;
    private final int stream;
    private boolean isSent;

    /// @param stream the HTTP/2 stream ID, or 0 for HTTP/1.1
    Reply(ChannelHandlerContext ctx, int stream) {
      this.ctx = ctx;
      this.stream = stream;
    }

    /// @param caches the Cache-Control header, without the number of seconds
    void answer(ByteBuf message, String caches) {
      var response =
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, message);
      response
          .headers()
          .set(HttpHeaderNames.CONTENT_TYPE, MESSAGE)
          .set(
              HttpHeaderNames.CACHE_CONTROL,
              caches + DohMessages.minTtlSeconds(message.nioBuffer().slice()));
      send(response);
      socket.service().connections().touch(socket.connection());
    }

    void sendError(HttpResponseStatus status) {
      send(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.EMPTY_BUFFER));
    }

    private void send(FullHttpResponse response) {
      isSent = true;
      int bytes = response.content().readableBytes();
      response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, bytes);
      if (stream != 0) {
        response.headers().setInt(STREAM, stream);
      }
      socket.addHeldBytes(bytes);
      var _ = ctx.write(response).addListener(_ -> socket.addHeldBytes(-bytes));
    }

    @Override
    public void onStart(DeferredQuery exchange) {
      pending++;
      socket.connection().onStart(exchange);
    }

    @Override
    public void write(byte[] message) {
      if (!isSent) {
        pending--;
        socket.service().count(StreamProtocol.HTTPS.answered);
        answer(Unpooled.wrappedBuffer(message), PRIVATE_CACHES); // it may have been steered
      }
    }

    @Override
    public void onEnd(DeferredQuery exchange) {
      socket.connection().onEnd(exchange);
      if (!isSent) {
        pending--;
        sendError(HttpResponseStatus.SERVICE_UNAVAILABLE);
      }
    }

    @Override
    public void flush() {
      socket.connection().flush();
    }
  }
}

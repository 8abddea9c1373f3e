package io.swarmdns.transport.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.swarmdns.zone.steer.HealthCheck;
import java.util.concurrent.CompletableFuture;

/// Sends one HTTP/1.1 GET request and examines the response. The body is read only as far as the
/// expected text.
final class HttpProbe extends SimpleChannelInboundHandler<HttpObject> {
  /// The limit on the whole response, including headers and interim responses.
  static final int RESPONSE_BYTES_MAX = 64 << 10;

  private static final String USER_AGENT = "SwarmDNS health check";
  private static final int SWITCHING_PROTOCOLS = 101;

  private final HealthCheck check;
  private final CompletableFuture<ProbeResult> result;

  /// The expected text in UTF-8, with one character for each byte.
  private final String expected;

  /// The end of the body so far, which may contain the start of the expected text.
  private String tail = "";

  private boolean isInterim;

  HttpProbe(HealthCheck check, CompletableFuture<ProbeResult> result) {
    this.check = check;
    this.result = result;
    expected = new String(check.text().getBytes(UTF_8), ISO_8859_1);
  }

  /// Adds the handlers to the channel, and returns the action that sends the request.
  Runnable install(Channel channel, ProbeHost host) {
    channel.pipeline().addLast(new BoundedDecoder(), this);
    // HealthCheck allows no control characters in these values, so they cannot add headers.
    var request =
        String.join(
            "\r\n",
            "GET " + check.path() + " HTTP/1.1",
            "Host: " + host.header(),
            "User-Agent: " + (check.userAgent().isEmpty() ? USER_AGENT : check.userAgent()),
            "Accept: */*",
            "Connection: close",
            "\r\n");
    return () -> {
      var _ = channel.writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), request));
    };
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
    if (message.decoderResult().isFailure()) {
      fail("the response is not valid HTTP");
      return;
    }
    if (message instanceof HttpResponse response) {
      examine(response);
    }
    if (message instanceof HttpContent content && !isInterim && !result.isDone()) {
      search(content);
    }
  }

  private void examine(HttpResponse response) {
    int status = response.status().code();
    isInterim = status / 100 == 1 && status != SWITCHING_PROTOCOLS && !check.accepts(status);
    if (isInterim) {
      return;
    }
    if (status < 100 || status > 599) {
      fail("the response is not valid HTTP");
    } else if (!check.accepts(status) && status / 100 == 3) {
      result.complete(
          new ProbeResult.Failed(
              "HTTP status " + status + "; redirects are not followed",
              response.headers().get("Location", "")));
    } else if (!check.accepts(status)) {
      fail("HTTP status " + status);
    } else if (expected.isEmpty()) {
      result.complete(ProbeResult.PASSED);
    }
  }

  private void search(HttpContent content) {
    var window = tail + content.content().toString(ISO_8859_1);
    if (window.contains(expected)) {
      result.complete(ProbeResult.PASSED);
    } else if (content instanceof LastHttpContent) {
      fail("the response does not contain the expected text");
    }
    tail = window.substring(Math.max(0, window.length() - expected.length()));
  }

  private void fail(String reason) {
    result.complete(new ProbeResult.Failed(reason));
  }

  private final class BoundedDecoder extends HttpResponseDecoder {
    private int remainingBytes = RESPONSE_BYTES_MAX;

    BoundedDecoder() {
      // RFC 9112 §2.2 allows a bare LF, and request smuggling cannot affect a single exchange.
      super(
          new HttpDecoderConfig()
              .setStrictLineParsing(false)
              .setAllowDuplicateContentLengths(true)
              .setMaxHeaderSize(RESPONSE_BYTES_MAX));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
      var bytes = (ByteBuf) message;
      int accepted = Math.min(remainingBytes, bytes.readableBytes());
      remainingBytes -= accepted;
      super.channelRead(context, bytes.writerIndex(bytes.readerIndex() + accepted));
      if (remainingBytes == 0) {
        fail("the expected status or text is not in the first 64 KiB of the response");
      }
    }
  }
}

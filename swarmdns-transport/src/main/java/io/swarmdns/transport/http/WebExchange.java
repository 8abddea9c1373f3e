package io.swarmdns.transport.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One HTTP request and its response. The request body is read only on demand, so a rejected
/// request uses no memory for its body. The methods block. Not thread-safe.
public final class WebExchange {

  public static final String TEXT = "text/plain; charset=utf-8";

  private static final int CHUNK_BYTES = 64 << 10;

  private final WebConnection connection;
  private final HttpRequest request;
  private final InetAddress client;
  private final QueryStringDecoder uri;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private @Nullable List<String> path;
  private boolean isBodyRequested;
  private boolean isBodyRead;
  private boolean keepAlive;
  private int status;

  WebExchange(WebConnection connection, HttpRequest request, InetAddress client) {
    this.connection = connection;
    this.request = request;
    this.client = client;
    uri = new QueryStringDecoder(request.uri());
    headers
        .set("X-Content-Type-Options", "nosniff")
        .set("Cache-Control", "no-store")
        .set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
  }

  boolean isWellFormed() {
    try {
      var _ = parameters();
      return request.decoderResult().isSuccess() && uri.path().startsWith("/");
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  public String method() {
    return request.method().name();
  }

  /// Returns the decoded segments of the URL path, without empty segments.
  public List<String> path() {
    if (path == null) {
      path =
          Stream.of(uri.rawPath().split("/", -1))
              .filter(part -> !part.isEmpty())
              .map(part -> new QueryStringDecoder(part).path())
              .toList();
    }
    return path;
  }

  public Map<String, List<String>> parameters() {
    return uri.parameters();
  }

  /// Returns the first value of a query parameter, or an empty string if the parameter is absent.
  public String parameter(String name) {
    return parameters().getOrDefault(name, List.of("")).getFirst();
  }

  /// Returns the value of a request header, or an empty string if the header is absent.
  public String header(String name) {
    return request.headers().get(name, "");
  }

  public Set<String> headerNames() {
    return request.headers().names();
  }

  public InetAddress client() {
    return client;
  }

  public Optional<X509Certificate> certificate() {
    return connection.certificate();
  }

  /// Returns the length of the request body, or -1 if the body is chunked.
  public long contentLength() {
    return HttpUtil.isTransferEncodingChunked(request)
        ? -1
        : HttpUtil.getContentLength(request, 0L);
  }

  /// Returns the next chunk of the request body, or an empty array at the end of the body.
  public byte[] read() throws IOException {
    if (!isBodyRequested && status == 0 && HttpUtil.is100ContinueExpected(request)) {
      connection.write(
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
    isBodyRequested = true;
    byte[] piece = isBodyRead ? new byte[0] : (byte[]) connection.next();
    isBodyRead = piece.length == 0;
    return piece;
  }

  void skipBody() throws IOException {
    while (!isBodyRead) {
      read();
    }
  }

  boolean hasUnreadBody() {
    return request.decoderResult().isFailure() || !isBodyRead && contentLength() != 0;
  }

  boolean keepAlive() {
    return keepAlive;
  }

  /// Sets a response header.
  public void setHeader(String name, String value) {
    headers.set(name, value);
  }

  /// Returns the status code that was sent, or 0 if the response has not started.
  public int status() {
    return status;
  }

  /// Sends a response whose body is the status code's reason phrase, such as "Not Found".
  public void sendReason(int code) throws IOException {
    send(code, TEXT, HttpResponseStatus.valueOf(code).reasonPhrase());
  }

  public void send(int code, String type, String body) throws IOException {
    send(code, type, body.getBytes(StandardCharsets.UTF_8));
  }

  public void send(int code, String type, byte[] body) throws IOException {
    headers.set("Content-Length", body.length);
    begin(
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code), Unpooled.wrappedBuffer(body)),
        type);
  }

  private void begin(HttpResponse response, String type) throws IOException {
    status = response.status().code();
    keepAlive = isChunkable() && HttpUtil.isKeepAlive(request) && !hasUnreadBody();
    response.headers().add(headers).set("Content-Type", type);
    HttpUtil.setKeepAlive(response, keepAlive);
    connection.write(response);
  }

  private boolean isChunkable() {
    return request.protocolVersion().equals(HttpVersion.HTTP_1_1);
  }

  /// Starts a streamed response of unknown length.
  public Body stream(int code, String type) {
    return new Body(code, type);
  }

  /// The body of a streamed text response. Nothing is sent until the buffer fills or is flushed, so
  /// until then an error response can be sent instead.
  public final class Body {
    private final int code;
    private final String type;
    private final StringBuilder text = new StringBuilder();

    private Body(int code, String type) {
      this.code = code;
      this.type = type;
    }

    /// Sends a long text in chunks, so that a slow client keeps only one chunk in memory.
    public void write(String more) throws IOException {
      for (int from = 0; from < more.length(); ) {
        int to = from + Math.clamp(CHUNK_BYTES - text.length(), 1, more.length() - from);
        text.append(more, from, to);
        from = to;
        // A surrogate pair can only be encoded as a whole.
        if (text.length() >= CHUNK_BYTES && !Character.isHighSurrogate(more.charAt(to - 1))) {
          flush();
        }
      }
    }

    public void flush() throws IOException {
      if (status == 0) {
        var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(code));
        HttpUtil.setTransferEncodingChunked(head, isChunkable());
        begin(head, type);
      }
      connection.write(
          new DefaultHttpContent(
              Unpooled.wrappedBuffer(text.toString().getBytes(StandardCharsets.UTF_8))));
      text.setLength(0);
    }

    /// Completes the response.
    public void end() throws IOException {
      if (status == 0) {
        send(code, type, text.toString());
      } else {
        flush();
        connection.write(LastHttpContent.EMPTY_LAST_CONTENT);
      }
    }
  }
}

package io.swarmdns.testkit.fault;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// A minimal HTTP/1.1 server. Unlike the JDK's server, it lets the handler set the `Date` header.
final class LoopbackHttpServer implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Function<Request, Response> handler;

  /// @param headers the headers, by their names in lower case
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  record Request(
      String method,
      String path,
      Map<String, String> query,
      Map<String, String> headers,
      byte[] body) {}

  /// @param sentBytes the length after which the connection is closed, if the body is longer
  @SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
  record Response(int status, Map<String, String> headers, byte[] body, int sentBytes) {
    Response(int status, byte[] body) {
      this(status, Map.of(), body, body.length);
    }

    Response with(String header, String value) {
      var all = new HashMap<>(headers);
      all.put(header, value);
      return new Response(status, all, body, sentBytes);
    }

    Response cutOff() {
      return new Response(status, headers, body, body.length / 2);
    }
  }

  LoopbackHttpServer(Function<Request, Response> handler) throws IOException {
    this.handler = handler;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        var connection = listener.accept();
        connections.add(connection);
        Thread.ofPlatform().daemon().start(() -> serve(connection));
      }
    } catch (IOException _) {
      // The server has been closed.
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      connection.setTcpNoDelay(true);
      var in = new BufferedInputStream(connection.getInputStream());
      var out = new BufferedOutputStream(connection.getOutputStream());
      Response response;
      do {
        var request = read(in, out);
        response = handler.apply(request);
        write(request, response, out);
      } while (response.sentBytes == response.body.length);
    } catch (IOException _) {
      // The client or the test has closed the connection.
    } finally {
      connections.remove(connection);
    }
  }

  private static Request read(InputStream in, OutputStream out) throws IOException {
    String[] start = line(in).split(" ", -1);
    var headers = new HashMap<String, String>();
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      String[] header = line.split(":", 2);
      headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip());
    }
    if (headers.containsKey("expect")) {
      out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      out.flush();
    }
    var target = URI.create(start[1]);
    var query = new HashMap<String, String>();
    for (String parameter : Objects.requireNonNullElse(target.getRawQuery(), "").split("&", -1)) {
      String[] parts = parameter.split("=", 2);
      query.put(
          parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
    return new Request(start[0], target.getPath(), query, headers, body);
  }

  private static String line(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  private static void write(Request request, Response response, OutputStream out)
      throws IOException {
    var head = new StringBuilder("HTTP/1.1 " + response.status + " Status\r\n");
    response.headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
    head.append("Content-Length: " + response.body.length + "\r\n\r\n");
    out.write(head.toString().getBytes(StandardCharsets.US_ASCII));
    if (!request.method.equals("HEAD")) {
      out.write(response.body, 0, response.sentBytes);
    }
    out.flush();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (var connection : connections) {
      connection.close();
    }
  }
}

package io.swarmdns.server.status;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.swarmdns.server.metrics.Metrics;
import io.swarmdns.server.querylog.TopQueries;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The HTTP server for monitoring. It reads only the request line and headers, and serves:
/// - `/metrics`: the metrics in Prometheus format;
/// - `/health`: status 200 while the process is running;
/// - `/ready`: status 200 if the node is READY and not all of its zones have expired, otherwise
///   503;
/// - `/serving`: like `/ready`, but also 200 while the node is behind the leader or has none;
/// - `/busiest`: the zones and clients with the most queries.
public final class StatusServer implements AutoCloseable {
  /// The maximum number of concurrent connections. Further connections are closed immediately.
  static final int CONNECTIONS_MAX = 64;

  /// The time that a client has to send its request. The same limit applies separately to reading
  /// the response.
  static final int REQUEST_SECONDS_MAX = 5;

  /// The time that a connection may stay open without a request.
  private static final int IDLE_SECONDS_MAX = 5;

  private static final int HEADER_BYTES_MAX = 16 << 10;
  private static final int BACKLOG = 16;
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String METRICS_TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final String JSON = "application/json";
  private static final Logger LOG = LoggerFactory.getLogger(StatusServer.class);

  static {
    // The JDK's HTTP server reads its limits from system properties, and only once.
    limit("jdk.httpserver.maxConnections", CONNECTIONS_MAX);
    limit("sun.net.httpserver.maxReqTime", REQUEST_SECONDS_MAX);
    limit("sun.net.httpserver.maxRspTime", REQUEST_SECONDS_MAX);
    limit("sun.net.httpserver.maxReqHeaderSize", HEADER_BYTES_MAX);
    limit("sun.net.httpserver.idleInterval", IDLE_SECONDS_MAX);
  }

  private final HttpServer server;
  private final ExecutorService threads;
  private final Metrics metrics;
  private final TopQueries topQueries;
  private final Supplier<NodeStatus> status;

  private StatusServer(
      HttpServer server, Metrics metrics, TopQueries topQueries, Supplier<NodeStatus> status) {
    this.server = server;
    this.metrics = metrics;
    this.topQueries = topQueries;
    this.status = status;
    // One thread per connection, so a slow client delays no other. The connections are limited.
    this.threads = Executors.newVirtualThreadPerTaskExecutor();
  }

  private static void limit(String property, int value) {
    if (System.getProperty(property) == null) {
      System.setProperty(property, Integer.toString(value));
    }
  }

  /// Starts the server.
  ///
  /// @throws IOException if the address cannot be bound
  public static StatusServer start(
      InetSocketAddress address, Metrics metrics, TopQueries busiest, Supplier<NodeStatus> status)
      throws IOException {
    var started = new StatusServer(listen(address), metrics, busiest, status);
    started.server.createContext("/", started::handle);
    started.server.setExecutor(started.threads);
    started.server.start();
    return started;
  }

  private static HttpServer listen(InetSocketAddress address) throws IOException {
    try {
      return HttpServer.create(address, BACKLOG);
    } catch (BindException e) {
      var place = address.getAddress().getHostAddress() + " port " + address.getPort();
      throw new IOException(
          "metrics.address: cannot listen on " + place + ": " + ExceptionText.of(e), e);
    }
  }

  /// Returns the bound address, with the actual port if port 0 was requested.
  public InetSocketAddress address() {
    return server.getAddress();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Answer answer;
      try {
        answer = answer(exchange.getRequestMethod(), exchange.getRequestURI().getPath());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the node is shutting down
        return;
      } catch (RuntimeException e) {
        LOG.error(
            "the metrics endpoint failed to handle the request for {}",
            exchange.getRequestURI(),
            e);
        answer = new Answer(500, TEXT, "internal error; see the node's log\n");
      }
      send(exchange, answer);
    }
  }

  private Answer answer(String method, String path) throws InterruptedException {
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return new Answer(405, TEXT, "only GET and HEAD are supported\n");
    }
    return switch (path) {
      case "/metrics" -> new Answer(200, METRICS_TEXT, metrics.text());
      case "/health" -> new Answer(200, JSON, "{\"status\":\"live\"}\n");
      case "/busiest" -> new Answer(200, JSON, topQueries.json());
      case "/ready" -> check(NodeStatus::isReady);
      case "/serving" -> check(NodeStatus::isServing);
      default ->
          new Answer(
              404,
              TEXT,
              "not found; the available paths are /metrics, /health, /ready, /serving and /busiest\n");
    };
  }

  private Answer check(Predicate<NodeStatus> passes) {
    var now = status.get();
    return new Answer(passes.test(now) ? 200 : 503, JSON, now.json());
  }

  private static void send(HttpExchange exchange, Answer answer) throws IOException {
    byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", answer.contentType());
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    // The number of connections is limited, so close each one after its response.
    exchange.getResponseHeaders().set("Connection", "close");
    if (answer.status() == 405) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
    }
    boolean head = exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(answer.status(), head ? -1 : body.length);
    if (!head) {
      exchange.getResponseBody().write(body);
    }
  }

  /// Stops the server immediately, aborting any responses in progress.
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private record Answer(int status, String contentType, String body) {}
}

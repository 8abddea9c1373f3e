package io.swarmdns.testkit.peer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/// A minimal S3 store with Object Lock, which a test can inspect and break. Thread-safe.
public final class MemoryBucket implements AutoCloseable {
  private static final String LOCK = "x-amz-object-lock-retain-until-date";

  public enum Mode {
    WORKING,
    READ_ONLY,
    HANGING
  }

  public final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
  public final Map<String, Instant> locks = new ConcurrentHashMap<>();
  public final Queue<String> downloads = new ConcurrentLinkedQueue<>();
  public final LongAdder requests = new LongAdder();

  /// The size of all response bodies.
  public final LongAdder sentBytes = new LongAdder();

  public volatile Mode mode = Mode.WORKING;

  /// The status of the response to GetObjectRetention.
  public volatile int retentionStatus = 404;

  private final HttpServer server =
      HttpServer.create(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);

  public MemoryBucket() throws IOException {
    server.start();
  }

  public String url(Path home) throws IOException {
    var credentials =
        Files.writeString(
            home.resolve("credentials"),
            "[default]\naws_access_key_id=a\naws_secret_access_key=b\n");
    return "s3://b?lock-days=1&endpoint=http://127.0.0.1:%d&credentials=%s"
        .formatted(server.getAddress().getPort(), credentials);
  }

  private void answer(HttpExchange exchange) throws IOException {
    if (mode == Mode.HANGING) {
      return;
    }
    requests.increment();
    try (exchange) {
      var name = exchange.getRequestURI().getPath().replaceFirst("/b/?", "");
      var query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
      byte[] object = objects.get(name);
      if (exchange.getRequestMethod().equals("PUT")) {
        put(exchange, name);
      } else if (name.isEmpty() && !query.contains("versions")) {
        send(exchange, 200, listing(query));
      } else if (query.contains("retention")) {
        exchange.sendResponseHeaders(retentionStatus, -1);
      } else if (object == null) {
        exchange.sendResponseHeaders(404, -1);
      } else if (exchange.getRequestMethod().equals("GET")) {
        downloads.add(name);
        sentBytes.add(object.length);
        exchange.sendResponseHeaders(200, object.length);
        exchange.getResponseBody().write(object);
      } else {
        Optional.ofNullable(locks.get(name))
            .ifPresent(end -> exchange.getResponseHeaders().set(LOCK, end.toString()));
        exchange
            .getResponseHeaders()
            .set(
                "Last-Modified",
                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                    Instant.now().atOffset(ZoneOffset.UTC)));
        exchange.sendResponseHeaders(200, -1);
      }
    }
  }

  private void put(HttpExchange exchange, String name) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    if (mode == Mode.READ_ONLY) {
      send(exchange, 403, "<Error><Code>AccessDenied</Code></Error>");
    } else if (exchange.getRequestHeaders().containsKey("Content-MD5")) {
      // Only the probe uses MD5, because this store accepts SHA-256.
      send(exchange, 400, "<Error><Code>BadDigest</Code></Error>");
    } else {
      locks.put(name, Instant.parse(exchange.getRequestHeaders().getFirst(LOCK)));
      objects.put(name, body);
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private String listing(String query) {
    var prefix = query.replaceFirst(".*prefix=?([^&]*).*", "$1");
    return objects.entrySet().stream()
        .filter(object -> object.getKey().startsWith(prefix))
        .map(object -> {
          int slash =
              query.contains("delimiter=") ? object.getKey().indexOf('/', prefix.length()) : -1;
          return slash < 0
              ? "<Contents><Key>%s</Key><Size>%d</Size></Contents>"
                  .formatted(object.getKey(), object.getValue().length)
              : "<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>"
                  .formatted(object.getKey().substring(0, slash + 1));
        })
        .distinct()
        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
  }

  private void send(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    sentBytes.add(body.length);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

package io.swarmdns.testkit.fault;

import io.swarmdns.testkit.fault.Faults.Operation;
import io.swarmdns.testkit.fault.LoopbackHttpServer.Request;
import io.swarmdns.testkit.fault.LoopbackHttpServer.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// An S3 store without versions and locks, in which any request can fail and any response can be
/// cut off. It follows the test's clock. Thread-safe.
public final class FaultyBucket implements AutoCloseable {
  private static final int PAGE_KEYS = 12;
  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);
  private static final Response DONE = new Response(200, new byte[0]);
  private static final Response DENIED = error(403, "AccessDenied");
  private static final List<Response> FAILURES =
      List.of(
          error(500, "InternalError"),
          DENIED,
          error(503, "ServiceUnavailable"),
          error(400, "RequestTimeout"));

  /// The content of the bucket, which a test may change.
  public final NavigableMap<String, Stored> objects = new ConcurrentSkipListMap<>();

  /// Whether the bucket's policy forbids replacing an object.
  public volatile boolean refusesOverwrites;

  private final Faults faults;
  private final InstantSource clock;
  private final LoopbackHttpServer server;
  private int failures;

  /// An object and the time of its upload.
  @SuppressWarnings("ArrayRecordComponent") // Objects are never compared.
  public record Stored(byte[] bytes, Instant modified) {}

  public FaultyBucket(Faults faults, InstantSource clock) throws IOException {
    this.faults = faults;
    this.clock = clock;
    server =
        new LoopbackHttpServer(
            request -> answer(request).with("Date", HTTP_DATE.format(clock.instant())));
  }

  /// Returns the bucket's location, and writes its credentials into a directory.
  public String url(Path home) throws IOException {
    var credentials =
        Files.writeString(
            home.resolve("credentials"),
            "[default]\naws_access_key_id=a\naws_secret_access_key=b\n");
    return "s3://b?endpoint=http://127.0.0.1:%d&credentials=%s"
        .formatted(server.port(), credentials);
  }

  private synchronized Response answer(Request request) {
    String key = request.path().replaceFirst("/b/?", "");
    if (key.isEmpty()) {
      return answerForBucket(request);
    }
    return switch (request.method()) {
      case "HEAD" -> faults.fails(Operation.STAT, key) ? failure() : get(key);
      case "GET" ->
          faults.fails(Operation.OPEN, key) ? failure() : transfer(Operation.READ, key, get(key));
      case "PUT" -> faults.fails(Operation.WRITE, key) ? failure() : put(key, request);
      case "DELETE" -> faults.fails(Operation.DELETE, key) ? failure() : delete(key);
      default -> error(405, "MethodNotAllowed");
    };
  }

  private Response answerForBucket(Request request) {
    String prefix = request.query().getOrDefault("prefix", "");
    String directory = prefix.replaceFirst("/$", "");
    if (faults.fails(Operation.LIST, directory)) {
      return failure();
    }
    if (request.query().containsKey("object-lock")) {
      return error(404, "ObjectLockConfigurationNotFoundError");
    }
    if (request.query().containsKey("versions")) {
      return error(501, "NotImplemented");
    }
    String after = request.query().getOrDefault("continuation-token", "");
    var page =
        request.query().containsKey("delimiter")
            ? listPrefixes(prefix)
            : listObjects(prefix, after);
    return transfer(
        Operation.ITERATE,
        directory,
        xml(200, "<ListBucketResult>" + page + "</ListBucketResult>"));
  }

  private String listObjects(String prefix, String after) {
    var keys =
        objects.tailMap(after, false).entrySet().stream()
            .filter(object -> object.getKey().startsWith(prefix))
            .toList();
    var page = new StringBuilder();
    for (var object : keys.subList(0, Math.min(keys.size(), PAGE_KEYS))) {
      page.append(
          "<Contents><Key>%s</Key><Size>%d</Size><LastModified>%s</LastModified></Contents>"
              .formatted(
                  object.getKey(), object.getValue().bytes.length, object.getValue().modified));
    }
    if (keys.size() > PAGE_KEYS) {
      page.append(
          "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
              .formatted(keys.get(PAGE_KEYS - 1).getKey()));
    }
    return page.toString();
  }

  private String listPrefixes(String prefix) {
    var entries = new LinkedHashSet<String>();
    for (String key : objects.keySet()) {
      int slash = key.indexOf('/', prefix.length());
      if (key.startsWith(prefix) && slash >= 0) {
        entries.add(
            "<CommonPrefixes><Prefix>"
                + key.substring(0, slash + 1)
                + "</Prefix></CommonPrefixes>");
      }
    }
    return String.join("", entries);
  }

  private Response get(String key) {
    var object = objects.get(key);
    return object == null
        ? error(404, "NoSuchKey")
        : new Response(200, object.bytes).with("Last-Modified", HTTP_DATE.format(object.modified));
  }

  private Response put(String key, Request request) {
    if (objects.containsKey(key) && request.headers().containsKey("if-none-match")) {
      return error(412, "PreconditionFailed");
    }
    if (objects.containsKey(key) && refusesOverwrites) {
      return DENIED;
    }
    objects.put(key, new Stored(request.body(), clock.instant()));
    return faults.fails(Operation.SYNC, key) ? failure() : DONE;
  }

  private Response delete(String key) {
    objects.remove(key);
    return faults.fails(Operation.SYNC, key) ? failure() : DONE;
  }

  private Response transfer(Operation operation, String path, Response response) {
    return faults.fails(operation, path) ? response.cutOff() : response;
  }

  private Response failure() {
    return FAILURES.get(failures++ % FAILURES.size());
  }

  private static Response error(int status, String code) {
    return xml(status, "<Error><Code>" + code + "</Code></Error>");
  }

  private static Response xml(int status, String text) {
    return new Response(status, text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}

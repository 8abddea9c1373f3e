package io.swarmdns.backup.vault;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An in-memory S3 bucket that implements versioning and Object Lock like Amazon S3. The test
/// controls its clock. It is needed because the S3 servers that other tests start neither keep
/// deleted objects as hidden versions nor enforce locks.
public final class VersionedStore implements AutoCloseable {
  /// A permission that a test can deny, as an IAM policy would.
  enum Permission {
    LIST_VERSIONS,
    GET_VERSION,
    DELETE_VERSION
  }

  /// @param bytes the object's content, or null for a delete marker
  private record Version(
      String id, byte @Nullable [] bytes, Instant modified, @Nullable Instant lockedUntil) {}

  private record Answer(int status, byte[] body, Map<String, String> headers) {
    static Answer of(int status) {
      return new Answer(status, new byte[0], Map.of());
    }

    static Answer xml(int status, String xml) {
      return new Answer(
          status, xml.getBytes(StandardCharsets.UTF_8), Map.of("Content-Type", "application/xml"));
    }

    static Answer error(int status, String code, String message) {
      return xml(
          status, "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message));
    }
  }

  private static final Answer DENIED = Answer.error(403, "AccessDenied", "Access Denied");

  private final HttpServer server;
  private final Path credentials;
  private final int lockDays;

  /// The versions of each object key, newest first.
  private final Map<String, List<Version>> versions = new TreeMap<>();

  private final Set<Permission> missing = new HashSet<>();
  private final List<String> requests = new ArrayList<>();
  private final Set<String> archived = new HashSet<>();
  private Instant now = Instant.now();
  private int lastId;

  /// @param directory the directory in which to write a credentials file
  public VersionedStore(Path directory) throws IOException {
    this(directory, 0);
  }

  /// @param lockDays the default lock period for objects uploaded without a lock, or 0 for none
  VersionedStore(Path directory, int lockDays) throws IOException {
    this.lockDays = lockDays;
    credentials = directory.resolve("credentials");
    Files.writeString(credentials, "[default]\naws_access_key_id=a\naws_secret_access_key=b\n");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  /// Returns the location of a vault in this bucket.
  public VaultPlace.Bucket place() {
    return (VaultPlace.Bucket)
        VaultPlace.parse(
            "s3://b/dns?endpoint=http://127.0.0.1:%d&credentials=%s"
                .formatted(server.getAddress().getPort(), credentials));
  }

  synchronized void deny(Permission... rights) {
    missing.addAll(List.of(rights));
  }

  synchronized void pass(Duration time) {
    now = now.plus(time);
  }

  /// Adds a delete marker to every object.
  public synchronized void deleteAll() {
    List.copyOf(versions.keySet()).forEach(key -> delete(key, Optional.empty()));
  }

  /// Adds a version of an object, as any client with the permission to write can.
  public synchronized void overwrite(ObjectName name, byte[] bytes) {
    versions
        .computeIfAbsent(place().prefix() + name, _ -> new ArrayList<>())
        .addFirst(new Version("v" + ++lastId, bytes, now, null));
  }

  /// Moves an object to an archive storage class, as a lifecycle rule does.
  public synchronized void archive(ObjectName name) {
    archived.add(place().prefix() + name);
  }

  synchronized long nowSeconds() {
    return now.getEpochSecond();
  }

  /// Returns the total number of versions and delete markers.
  synchronized int size() {
    return versions.values().stream().mapToInt(List::size).sum();
  }

  /// Returns the HTTP methods of the requests since the previous call. For a request on the bucket
  /// itself, the names of the query parameters are appended.
  synchronized List<String> requests() {
    var since = List.copyOf(requests);
    requests.clear();
    return since;
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      var question = operation(exchange);
      String key = exchange.getRequestURI().getPath().replaceFirst("^/b/?", "");
      String method = exchange.getRequestMethod();
      requests.add(method + (key.isEmpty() ? " " + String.join(" ", question.keySet()) : ""));
      var answer =
          switch (method) {
            case "PUT" -> put(key, body, exchange);
            case "DELETE" -> delete(key, Optional.ofNullable(question.get("versionId")));
            default ->
                key.isEmpty()
                    ? list(question)
                    : get(key, Optional.ofNullable(question.get("versionId")), exchange);
          };
      answer.headers.forEach(exchange.getResponseHeaders()::set);
      if (method.equals("HEAD")) {
        exchange.getResponseHeaders().set("Content-Length", "" + answer.body.length);
        exchange.sendResponseHeaders(answer.status, -1);
      } else {
        exchange.sendResponseHeaders(
            answer.status, answer.body.length == 0 ? -1 : answer.body.length);
        exchange.getResponseBody().write(answer.body);
      }
    }
  }

  private static Map<String, String> operation(HttpExchange exchange) {
    var question = new HashMap<String, String>();
    String text = exchange.getRequestURI().getQuery();
    for (String part : text == null ? new String[0] : text.split("&", -1)) {
      int equals = part.indexOf('=');
      question.put(
          equals < 0 ? part : part.substring(0, equals),
          equals < 0 ? "" : part.substring(equals + 1));
    }
    return question;
  }

  private Answer put(String key, byte[] body, HttpExchange exchange) {
    var there = versions.computeIfAbsent(key, _ -> new ArrayList<>());
    var headers = exchange.getRequestHeaders();
    if (headers.containsKey("If-None-Match")
        && !there.isEmpty()
        && there.getFirst().bytes != null) {
      return Answer.error(412, "PreconditionFailed", "there is one");
    }
    String until = headers.getFirst("x-amz-object-lock-retain-until-date");
    var lock =
        until != null
            ? Instant.parse(until)
            : lockDays > 0 ? now.plus(Duration.ofDays(lockDays)) : null;
    there.addFirst(new Version("v" + ++lastId, body, now, lock));
    return Answer.of(200);
  }

  private Answer delete(String key, Optional<String> id) {
    var there = versions.computeIfAbsent(key, _ -> new ArrayList<>());
    if (id.isEmpty()) {
      there.addFirst(new Version("v" + ++lastId, null, now, null));
      return Answer.of(204);
    }
    if (missing.contains(Permission.DELETE_VERSION)) {
      return DENIED;
    }
    for (var version : there) {
      if (version.id.equals(id.get())
          && version.lockedUntil != null
          && version.lockedUntil.isAfter(now)) {
        return Answer.error(
            403, "AccessDenied", "Access Denied because object protected by object lock.");
      }
    }
    there.removeIf(version -> version.id.equals(id.get()));
    return Answer.of(204);
  }

  private Answer get(String key, Optional<String> id, HttpExchange exchange) {
    if (id.isPresent() && missing.contains(Permission.GET_VERSION)) {
      return DENIED;
    }
    var found =
        versions.getOrDefault(key, List.of()).stream()
            .filter(version -> id.isEmpty() || version.id.equals(id.get()))
            .findFirst();
    byte[] bytes = found.isEmpty() ? null : found.get().bytes;
    if (found.isEmpty() || bytes == null) {
      return id.isPresent()
          ? Answer.error(405, "MethodNotAllowed", "a delete marker")
          : Answer.error(404, "NoSuchKey", "The specified key does not exist.");
    }
    if (archived.contains(key) && exchange.getRequestMethod().equals("GET")) {
      return Answer.error(403, "InvalidObjectState", "not valid for the storage class");
    }
    var headers = new HashMap<String, String>();
    headers.put(
        "Last-Modified",
        DateTimeFormatter.RFC_1123_DATE_TIME.format(found.get().modified.atOffset(ZoneOffset.UTC)));
    headers.put(
        "x-amz-checksum-sha256",
        Base64.getEncoder().encodeToString(ObjectName.sha256().digest(bytes)));
    String range = exchange.getRequestHeaders().getFirst("Range");
    if (range == null) {
      return new Answer(200, bytes, headers);
    }
    int last = Integer.parseInt(range.substring(range.indexOf('-') + 1));
    headers.remove("x-amz-checksum-sha256");
    return new Answer(206, Arrays.copyOf(bytes, Math.min(bytes.length, last + 1)), headers);
  }

  private Answer list(Map<String, String> question) {
    if (question.containsKey("object-lock")) {
      return lockDays == 0
          ? Answer.error(404, "ObjectLockConfigurationNotFoundError", "there is none")
          : Answer.xml(
              200,
              "<ObjectLockConfiguration><Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>%d</Days></DefaultRetention></Rule></ObjectLockConfiguration>"
                  .formatted(lockDays));
    }
    boolean all = question.containsKey("versions");
    if (all && missing.contains(Permission.LIST_VERSIONS)) {
      return DENIED;
    }
    var xml = new StringBuilder(all ? "<ListVersionsResult>" : "<ListBucketResult>");
    xml.append("<IsTruncated>false</IsTruncated>");
    versions.forEach((key, there) -> {
      if (key.startsWith(question.getOrDefault("prefix", ""))) {
        for (var version : there) {
          boolean isLatest = version.equals(there.getFirst());
          if (all || (isLatest && version.bytes != null)) {
            String kind = !all ? "Contents" : version.bytes == null ? "DeleteMarker" : "Version";
            xml.append(
                "<%1$s><Key>%2$s</Key><VersionId>%3$s</VersionId><IsLatest>%4$s</IsLatest><LastModified>%5$s</LastModified><Size>%6$d</Size><StorageClass>%7$s</StorageClass></%1$s>"
                    .formatted(
                        kind,
                        key,
                        version.id,
                        isLatest,
                        version.modified,
                        version.bytes == null ? 0 : version.bytes.length,
                        archived.contains(key) ? "GLACIER" : "STANDARD"));
          }
        }
      }
    });
    return Answer.xml(
        200, xml.append(all ? "</ListVersionsResult>" : "</ListBucketResult>").toString());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

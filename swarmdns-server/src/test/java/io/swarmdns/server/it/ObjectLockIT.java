package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.swarmdns.backup.vault.ObjectName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the locks that a node with a wrong clock sets in a minimal S3 store, whose clock is
/// right.
class ObjectLockIT {
  private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final Map<String, Instant> locks = new ConcurrentHashMap<>();

  @Test
  void aQuietClusterCanAlwaysBeRestoredFromRecentlyLockedObjects(@TempDir Path home)
      throws Exception {
    var store =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
    store.start();
    var credentials =
        Files.writeString(
            home.resolve("credentials"),
            "[default]\naws_access_key_id=a\naws_secret_access_key=b\n");
    var vault =
        "s3://b?lock-days=1&endpoint=http://127.0.0.1:%d&credentials=%s"
            .formatted(store.getAddress().getPort(), credentials);
    try (var cluster = new TestCluster(_ -> "default", List.of(vault))) {
      var clock = new FakeClock(home.resolve("clock"));
      clock.set(Instant.now());
      var node = cluster.add("n1");
      node.init();
      node.start(clock.environment());
      cluster.awaitStable();
      var owner = new Operator(node, home);
      owner.run("group spread 1 --copies 1");
      cluster.awaitStable();
      owner.load("quiet.test --group 1", "");
      owner.run("backup keygen " + home.resolve("alice"));
      owner.run("backup recipients add alice " + home.resolve("alice.pub"));
      owner.run("backup now");
      node.stop();
      var old = Set.copyOf(objects.keySet());

      clock.set(Instant.now().plus(Duration.ofHours(13)));
      node.start(clock.environment());
      for (var prefix :
          List.of(ObjectName.points(0), ObjectName.points(1), ObjectName.files("n1"))) {
        cluster.await(
            prefix + " is renewed",
            () ->
                objects.keySet().stream()
                    .anyMatch(name -> name.startsWith(prefix) && !old.contains(name)));
      }
      node.stop();
      objects.keySet().removeAll(old);
      Operator.assertHas(
          cluster.add("restored").restore(vault, home.resolve("alice.key")).mustSucceed(),
          "restoring 1 zones");
      locks.forEach(
          (name, end) -> assertEquals(23, Duration.between(Instant.now(), end).toHours(), name));
    } finally {
      store.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var name = exchange.getRequestURI().getPath().replaceFirst("/b/?", "");
      if (exchange.getRequestMethod().equals("PUT")) {
        locks.put(
            name,
            Instant.parse(
                exchange.getRequestHeaders().getFirst("x-amz-object-lock-retain-until-date")));
        objects.put(name, exchange.getRequestBody().readAllBytes());
      }
      byte[] body =
          name.isEmpty() ? listing(exchange.getRequestURI().getQuery()) : objects.get(name);
      if (body == null || !exchange.getRequestMethod().equals("GET")) {
        exchange.sendResponseHeaders(body == null ? 404 : 200, -1);
        return;
      }
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private byte @Nullable [] listing(String query) {
    if (query.contains("versions")) {
      return null;
    }
    var prefix = query.replaceFirst(".*prefix=?([^&]*).*", "$1");
    return objects.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map("<Contents><Key>%s</Key></Contents>"::formatted)
        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
        .getBytes(StandardCharsets.UTF_8);
  }
}

package io.swarmdns.bench.change;

import com.sun.net.httpserver.HttpServer;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.servers.PdnsApiEditClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// Measures HTTP PATCH requests that are too rare to warm up the nodes' JIT compilers.
///
/// @param port the API port at 127.0.0.1

record OccasionalPatches(int port, String key) {
  private static final int CLIENT_WARM_UP_REQUESTS = 2_000;

  /// Sends requests to a stub server, so that the client's own start is not measured later.
  static void warmUpClient() throws IOException, InterruptedException {
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              try (exchange) {
                var _ = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(204, -1);
              }
            });
    server.start();
    try (var client = new PdnsApiEditClient(server.getAddress().getPort(), "none")) {
      for (int i = 0; i < CLIENT_WARM_UP_REQUESTS; i++) {
        var _ = client.writer(0).edit(i);
      }
    } finally {
      server.stop(0);
    }
  }

  /// Opens a connection, and sends one request per second. A response arrives once all nodes serve
  /// the change.
  void measure(String age, int count) throws IOException, InterruptedException {
    try (var client = new PdnsApiEditClient(port, key)) {
      var writer = client.writer(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
      double firstMillis = writer.edit(0) / 1e6;
      var millis = new Measurements();
      for (int i = 1; i <= count; i++) {
        TimeUnit.SECONDS.sleep(1);
        millis.add(writer.edit(i) / 1e6);
      }
      System.out.printf(
          "RESULT commit case=patch age=%s first_ms=%.1f p50_ms=%.1f%n",
          age, firstMillis, millis.median());
    }
  }
}

package io.swarmdns.bench.servers;

import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.ExternalCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/// Edits a zone through the PowerDNS HTTP API, on either PowerDNS or SwarmDNS.
public final class PdnsApiEditClient implements AutoCloseable {

  private static final String ZONE = "commit.test";
  private static final int NAMES = 1_000;
  private static final long RETRY_MILLIS = 2;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final String zones;
  private final URI zone;
  private final String key;

  /// A counter that gives every edit a new IP address, because an edit that changes nothing would
  /// be cheaper for the server.
  private final AtomicInteger addresses = new AtomicInteger();

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();

  /// @param port the API port at 127.0.0.1
  public PdnsApiEditClient(int port, String key) {
    zones = "http://127.0.0.1:%d/api/v1/servers/localhost/zones".formatted(port);
    zone = URI.create(zones + "/" + ZONE + ".");
    this.key = key;
  }

  /// Creates the zone that the writers edit.
  public void createZone() throws IOException, InterruptedException {
    var body =
        "{\"name\":\"%s.\",\"kind\":\"Native\",\"nameservers\":[\"ns.example.\"]}".formatted(ZONE);
    var answer =
        client.send(
            HttpRequest.newBuilder(URI.create(zones))
                .header("X-API-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 201) {
      throw new IOException("creating the test zone through the API failed: " + answer.body());
    }
  }

  /// Downloads the list of zones and returns the duration in seconds. Fails if the list has fewer
  /// than `count` entries.
  public double listSeconds(int count, Path file) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    ExternalCommand.run("curl", "-fsS", "-HX-API-Key: " + key, "-o" + file, zones);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (Files.readString(file).chars().filter(c -> c == '}').count() < count) {
      throw new IOException("the zone list returned by the API is incomplete");
    }
    return seconds;
  }

  public ClosedLoop.Writer writer(int index) {
    return number -> {
      long startNanos = System.nanoTime();
      edit("w" + index + "-" + number % NAMES, addresses.incrementAndGet());
      return System.nanoTime() - startNanos;
    };
  }

  /// Replaces one A record. PowerDNS with SQLite rejects conflicting transactions with HTTP status
  /// 500, so this method retries, as a real client would have to.
  private void edit(String owner, int number) throws IOException, InterruptedException {
    String body =
        """
        {"rrsets":[{"name":"%s.%s.","type":"A","ttl":60,"changetype":"REPLACE",\
        "records":[{"content":"10.%d.%d.%d","disabled":false}]}]}\
        """
            .formatted(owner, ZONE, number >>> 16 & 255, number >>> 8 & 255, number & 255);
    var request =
        HttpRequest.newBuilder(zone)
            .timeout(TIMEOUT)
            .header("X-API-Key", key)
            .method("PATCH", HttpRequest.BodyPublishers.ofString(body))
            .build();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    var answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    while (answer.statusCode() == 500 && System.nanoTime() < deadline) {
      Thread.sleep(RETRY_MILLIS);
      answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    }
    if (answer.statusCode() != 204) {
      throw new IOException(
          "the PATCH request failed with HTTP status "
              + answer.statusCode()
              + ": "
              + answer.body());
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}

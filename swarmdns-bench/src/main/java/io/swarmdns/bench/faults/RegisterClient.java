package io.swarmdns.bench.faults;

import com.google.gson.Gson;
import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.DnsOverTcp;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.Refused;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Reads and writes one TXT record through one node, over HTTP, gRPC and DNS UPDATE. The record
/// holds a number. Thread-safe.
record RegisterClient(BenchNode node, String origin, HttpClient http, String apiKey) {
  static final Pattern VALUE = Pattern.compile("value-(\\d+)");
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int TTL_SECONDS = 60;

  enum Result {
    DONE,
    MISMATCH,
    REJECTED,
    UNKNOWN
  }

  /// Returns the record's data for a value. Every fourth value needs a large packet.
  static String text(int value) {
    return "\"value-"
        + value
        + '"'
        + (" \"" + "x".repeat(250) + '"').repeat(value % 4 == 0 ? 6 : 0);
  }

  /// Returns the value, or empty if the node cannot provide it.
  OptionalInt read() throws InterruptedException {
    return send(zoneRequest())
        .filter(response -> response.statusCode() == HttpURLConnection.HTTP_OK)
        .stream()
        .flatMap(response -> VALUE.matcher(response.body()).results())
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .findFirst();
  }

  Result patch(int value) throws InterruptedException {
    var rrset =
        Map.of(
            "name",
            "text." + origin,
            "type",
            "TXT",
            "ttl",
            TTL_SECONDS,
            "changetype",
            "REPLACE",
            "records",
            List.of(Map.of("content", text(value))));
    var body =
        HttpRequest.BodyPublishers.ofString(new Gson().toJson(Map.of("rrsets", List.of(rrset))));
    return send(zoneRequest().method("PATCH", body))
            .filter(response -> response.statusCode() == HttpURLConnection.HTTP_NO_CONTENT)
            .isPresent()
        ? Result.DONE
        : Result.UNKNOWN;
  }

  Result edit(int expected, int value) throws InterruptedException {
    var request = RecordEdits.compareAndSet(origin, text(expected), text(value));
    return switch (EditAttempt.send(node.admin(), request, TIMEOUT.toMillis())) {
      case AttemptResult.Done _ -> Result.DONE;
      case AttemptResult.Rejected(var refused) ->
          refused.getKind() == Refused.Kind.PRECONDITION ? Result.MISMATCH : Result.REJECTED;
      case AttemptResult.Unknown _ -> Result.UNKNOWN;
    };
  }

  /// Sends an UPDATE with a prerequisite. Without a new value, the UPDATE only compares.
  Result update(int expected, OptionalInt value) {
    try {
      var update = new Update(Name.fromString(origin));
      update.present(record(expected, 0));
      if (value.isPresent()) {
        update.replace(record(value.getAsInt(), TTL_SECONDS));
      }
      return switch (DnsOverTcp.exchange(node, update, TIMEOUT).getRcode()) {
        case Rcode.NOERROR -> Result.DONE;
        case Rcode.NXRRSET -> Result.MISMATCH;
        default -> Result.UNKNOWN;
      };
    } catch (IOException _) {
      return Result.UNKNOWN;
    }
  }

  private Record record(int value, int ttlSeconds) throws IOException {
    return Record.fromString(
        Name.fromString("text." + origin), Type.TXT, DClass.IN, ttlSeconds, text(value), Name.root);
  }

  boolean isReady() throws InterruptedException {
    return send(request(SoakSetup.METRICS_PORT, "/ready"))
        .filter(response -> response.statusCode() == HttpURLConnection.HTTP_OK)
        .isPresent();
  }

  /// Queries the zone's serial, and returns -1 if there is no answer.
  long serial() {
    var query = SoakQuery.serialOf(origin);
    try (var client = new UdpClient(node.home().dns(), TIMEOUT, 1)) {
      return client
          .query(query.message())
          .map(bytes -> SoakResponse.parse(query, bytes).serial())
          .orElse(-1L);
    } catch (IOException _) {
      return -1;
    }
  }

  private HttpRequest.Builder zoneRequest() {
    return request(SoakSetup.API_PORT, "/api/v1/servers/localhost/zones/" + origin)
        .header("X-API-Key", apiKey);
  }

  private HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + node.home().host() + ":" + port + path))
        .timeout(TIMEOUT);
  }

  private Optional<HttpResponse<String>> send(HttpRequest.Builder request)
      throws InterruptedException {
    try {
      return Optional.of(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}

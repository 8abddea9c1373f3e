package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.OpenApiCheck;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Requests a dry run from every changing route, and then repeats the request without it to prove
/// that it is valid.
class DryRunIT {
  private static final List<String> SPELLINGS =
      List.of(
          "dry_run",
          "dry_run=TRUE",
          "dry-run=1",
          "dryRun=All",
          "DRY_RUN",
          "dry_run=false&dry_run=true",
          "preview",
          "mode=dry-run",
          "dry_run%3Dtrue");

  @Test
  void noRouteChangesAnythingInADryRun() throws Exception {
    try (var cluster = new TestCluster();
        var silentPeer = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      cluster.configure(ApiClient.CONFIGURATION);
      var node = cluster.found("n1");
      var api = ApiClient.of(cluster, node, "tester", "--level", "owner", "--manage-cluster");
      var document = OpenApiCheck.fetch(URI.create(api.url()));
      var untested = new TreeSet<>(document.operations().keySet());
      untested.removeIf(route -> route.startsWith("GET "));
      var values = new HashMap<>(Map.of("PEER", "127.0.0.1:" + silentPeer.getLocalPort()));
      var random = new SecureRandom();
      values.put(
          "RECIPIENT",
          BackupIdentity.create(
                  new PointSigner(ByteString.copyFromUtf8("sixteen bytes..."), new byte[] {7})
                      .keys(),
                  random)
              .recipient()
              .toString());
      values.put("LATER", "" + Instant.now().plus(Duration.ofDays(1)).toEpochMilli());
      var periods = new HashMap<String, String>();
      var invalid = new ArrayList<String>();
      for (var entry : requests()) {
        values.put("NOW", "" + System.currentTimeMillis());
        var line =
            Pattern.compile("^!|\\b(PEER|ID|SECRET|RECIPIENT|NOW|LATER)\\b")
                .matcher(entry)
                .replaceAll(name -> values.getOrDefault(name.group(), ""));
        var operation = document.operation(api.request(line).build()).orElseThrow();
        untested.remove(operation.getKey());
        var start = mark(api);
        var before = settings(api);
        int status = sendDryRuns(api, line);
        assertEquals(before, settings(api), line);
        periods.put(start, mark(api));
        if (!entry.startsWith("!")) {
          boolean hasPreview =
              operation.getValue().get("parameters").toString().contains("\"dry_run\"");
          var response = sendWhenReady(api, line);
          if (response.statusCode() >= 300 || status != (hasPreview ? 200 : 422)) {
            invalid.add(line + ": " + status + ", " + response.body());
          }
          Pattern.compile("\"(id|secret)\": ?\"?(\\w+)")
              .matcher(response.body())
              .results()
              .forEach(
                  field -> values.put(field.group(1).toUpperCase(Locale.ROOT), field.group(2)));
        }
      }
      assertEquals("", String.join("\n", invalid));
      assertEquals(Set.of(), untested);
      assertNoAuditEntries(api, periods);
      readEverything(api, document);
    }
  }

  private static List<String> requests() throws IOException {
    try (var in = DryRunIT.class.getResourceAsStream("/changing-requests.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }

  private static HttpRequest.Builder asJson(ApiClient api, String line) {
    return api.request(line).header("Content-Type", "application/json");
  }

  /// Returns the status for the documented spelling.
  private static int sendDryRuns(ApiClient api, String line) throws Exception {
    var words = (line + " ").split(" ", 3);
    var target = words[0] + " " + words[1];
    var statuses = new ArrayList<Integer>();
    for (var spelling : SPELLINGS) {
      statuses.add(
          ApiClient.send(
                  asJson(
                      api, target + (target.contains("?") ? "&" : "?") + spelling + " " + words[2]))
              .statusCode());
    }
    assertEquals(Set.of(422), Set.copyOf(statuses.subList(2, statuses.size())), line);
    assertEquals(
        422, ApiClient.send(asJson(api, line).header("X-Dry-Run", "true")).statusCode(), line);
    for (var field : List.of("dry_run", "dryRun")) {
      var rest = words[2].startsWith("{'") ? "," + words[2].substring(1) : "}";
      var _ = ApiClient.send(asJson(api, target + " {'" + field + "':true" + rest));
    }
    return statuses.getFirst();
  }

  private static JsonElement settings(ApiClient api) throws Exception {
    var response = api.send("GET settings");
    assertEquals(200, response.statusCode(), response::body);
    return JsonParser.parseString(response.body()).getAsJsonObject().get("settings");
  }

  /// Adds one entry to the audit log, and returns a word of that entry.
  private static String mark(ApiClient api) throws Exception {
    var name = UUID.randomUUID().toString();
    api.expect(200, "PUT keys/" + name + " {}");
    return name;
  }

  /// A request can find that the cluster is still signing the zone of an earlier one.
  private static HttpResponse<String> sendWhenReady(ApiClient api, String line) throws Exception {
    var response = new AtomicReference<HttpResponse<String>>();
    Poll.until(
        "the cluster is ready for " + line,
        () -> {
          response.set(ApiClient.send(asJson(api, line)));
          return response.get().statusCode() != 422
              || !response.get().body().contains("retry later");
        });
    return Objects.requireNonNull(response.get());
  }

  /// The cluster signs and refreshes zones meanwhile, so only the entries of the test's key count.
  ///
  /// @param periods the marks before and after the dry runs of each request
  private static void assertNoAuditEntries(ApiClient api, Map<String, String> periods)
      throws Exception {
    var last = mark(api);
    Poll.until("the audit log is complete", () -> api.expect(200, "GET audit").contains(last));
    var entries =
        api.items("audit?limit=50", "entries").stream()
            .map(JsonElement::toString)
            .filter(entry -> entry.contains("tester"))
            .toList()
            .reversed();
    periods.forEach((start, end) ->
        Operator.assertHas(
            entries.stream().dropWhile(entry -> !entry.contains(start)).skip(1).findFirst(), end));
  }

  /// Lets [OpenApiCheck] validate the reply of each list.
  private static void readEverything(ApiClient api, OpenApiCheck document) throws Exception {
    for (var route : document.operations().keySet()) {
      var line = route.replace("{zone}", "b.test.");
      if (line.startsWith("GET ") && !line.contains("{") && !line.endsWith("/events")) {
        assertTrue(api.send(line).statusCode() < 500, line);
      }
    }
  }
}

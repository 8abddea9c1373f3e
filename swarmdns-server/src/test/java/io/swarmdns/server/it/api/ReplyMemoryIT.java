package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.swarmdns.peer.channel.LocalControlServer;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ListTimedChangesRequest;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Sends 100 concurrent reading requests with one credential to a node with a heap of 256 MiB.
///
/// With `-Dreplies.all=true`, as in `scripts/soak replies`, the node has more data, and the test
/// calls every reading operation, with clients that read at once and with clients that stall.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplyMemoryIT {
  private static final boolean ALL = Boolean.getBoolean("replies.all");
  private static final int CLIENTS = 100;
  private static final String ZONE = "big.test.";
  private static final String SERVER = "/api/v1/servers/localhost/";
  private static final String TIMED_CHANGES = "timed-changes";
  private static final String RECORDS = "zones/" + ZONE + "/records";
  private static final Pattern READING_METHOD =
      Pattern.compile("(Get|List|Read|Export|Search|CheckZone|CheckSigning|Show|Explain|Tail).*");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private TestCluster cluster;
  private TestNode node;
  private ApiClient greedy;
  private ApiClient other;

  private enum Reading {
    AT_ONCE,

    /// No client reads before all clients have received the start of a reply or an error.
    STALLED
  }

  /// Returns the status of one request.
  @FunctionalInterface
  private interface Client {
    /// @param beforeReading must run once, when the reply has started
    String call(int number, Runnable beforeReading) throws Exception;
  }

  @BeforeAll
  void startNode() throws Exception {
    cluster = new TestCluster();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    greedy = ApiClient.of(cluster, node, "greedy", "--level", "owner");
    other = ApiClient.of(cluster, node, "other", "--zone", "other.test");
    importZone("other.test.", "");
    importZone(ZONE, records());
    for (int i = 0; i < 100; i++) {
      var zone = "timed" + i % 5 + ".test.";
      if (i < 5) {
        importZone(zone, "");
      }
      scheduleChange(zone, "h" + i);
    }
    for (int i = 0; ALL && i < 2_000; i++) {
      importZone("z" + i + ".test.", "");
    }
    for (int i = 0; ALL && i < 80; i++) {
      var content = "\\\"" + i + "\\\"" + (" \\\"" + "c".repeat(250) + "\\\"").repeat(100);
      greedy.expect(204, ApiClient.replace(ZONE, "changed", "TXT", content));
    }
    // A connection carries at most 64 calls.
    for (int i = 0; i < 2; i++) {
      channels.add(LocalControlServer.connect(node.data().resolve("admin.sock")));
    }
  }

  @AfterAll
  void stopNode() throws Exception {
    channels.forEach(ManagedChannel::shutdownNow);
    http.shutdownNow();
    cluster.close();
  }

  private static String largeText(int number) {
    return "\"%04d%s\" ".formatted(number, "a".repeat(246)).repeat(4).strip();
  }

  private static String records() {
    var text = new StringBuilder();
    for (int i = 0; i < (ALL ? 10_000 : 4_000); i++) {
      text.append("a%d 60 TXT %s\n".formatted(i / 2, largeText(i)));
    }
    for (int i = 0; ALL && i < 100_000; i++) {
      text.append("s%d 60 CNAME missing%d\n".formatted(i, i));
    }
    return text.toString();
  }

  private void importZone(String zone, String records) throws Exception {
    var text =
        "@ 60 SOA ns.example.net. kim.example.net. 1 3600 600 864000 60\n@ 60 NS ns.example.net.\n"
            + "www 60 A 192.0.2.1\n"
            + records;
    var request = greedy.request("PUT zones/" + zone + "/import");
    var response = ApiClient.send(request.PUT(HttpRequest.BodyPublishers.ofString(text)));
    assertEquals(2, response.statusCode() / 100, response::body);
  }

  private void scheduleChange(String zone, String owner) throws Exception {
    var records =
        IntStream.range(0, 55)
            .mapToObj(i -> "'" + largeText(i).replace("\"", "\\\"") + "'")
            .collect(Collectors.joining(","));
    greedy.expect(
        201,
        "POST timed-changes {'timing':{'at_millis':%d},'changeset':{'zones':[{'origin':'%s','operations':{'operations':[{'set':{'owner':'%s','type':'TXT','records':[%s]}}]}}]}}"
            .formatted(
                Instant.now().plus(Duration.ofDays(1)).toEpochMilli(), zone, owner, records));
  }

  @Test
  void concurrentHttpReadsAreAnsweredOrRejected() throws Exception {
    for (var path : ALL ? allPaths() : List.of(TIMED_CHANGES, RECORDS)) {
      var alone = get(path, () -> {});
      assertTrue(ALL || alone.equals("200"), path + ": " + alone);
      for (var reading : readings(path.equals(TIMED_CHANGES))) {
        var statuses = overload(path, reading, (_, started) -> get(path, started));
        assertTrue(
            Set.copyOf(List.of(alone, "429", "503")).containsAll(statuses), path + ": " + statuses);
        cluster.await(path + " is served again", () -> get(path, () -> {}).equals(alone));
      }
    }
  }

  @Test
  void concurrentGrpcReadsAreAnsweredOrRejected() throws Exception {
    for (var method : AdminGrpc.getServiceDescriptor().getMethods()) {
      var name = String.valueOf(method.getBareMethodName());
      boolean isLargest = method.equals(AdminGrpc.getListTimedChangesMethod());
      if (!isLargest && !(ALL ? READING_METHOD.matcher(name).matches() : name.equals("Search"))) {
        continue;
      }
      var alone = call(method, 0, () -> {});
      assertTrue(ALL || alone.equals("OK"), name + ": " + alone);
      for (var reading : readings(isLargest)) {
        var statuses = overload(name, reading, (number, started) -> call(method, number, started));
        assertTrue(
            List.of(alone, "RESOURCE_EXHAUSTED").containsAll(statuses), name + ": " + statuses);
        cluster.await(name + " is served again", () -> call(method, 0, () -> {}).equals(alone));
      }
    }
  }

  @Test
  void aLongResponseKeepsItsSupplementaryCharacters() throws Exception {
    // The odd number of characters moves the chunk boundaries into some of the surrogate pairs.
    var comment = "\uD83D\uDE00x".repeat(4_000);
    for (int i = 0; i < 24; i++) {
      greedy.expect(
          204,
          "PATCH zones/timed0.test. {'rrsets':[{'name':'c%d.timed0.test.','type':'A','ttl':60,'changetype':'REPLACE','records':[{'content':'192.0.2.1'}],'comments':[{'account':'','content':'%s'}]}]}"
              .formatted(i, comment));
    }
    var body = greedy.expect(200, "GET zones/timed0.test.");
    assertEquals(24, Pattern.compile(comment, Pattern.LITERAL).matcher(body).results().count());
  }

  private static List<Reading> readings(boolean isLargest) {
    return ALL ? List.of(Reading.values()) : List.of(isLargest ? Reading.STALLED : Reading.AT_ONCE);
  }

  /// Returns the GET routes that need no other name than that of a zone.
  private List<String> allPaths() throws Exception {
    var paths =
        new ArrayList<>(
            List.of(
                "search-data?q=*&max=10000",
                "search-data?q=*&max=1000",
                RECORDS + "?sort=data",
                "overview?sort=records&limit=10000",
                "zones/" + ZONE + "/history?page_size=1000",
                "zones/" + ZONE + "/diff?from_serial=1",
                "audit?limit=10000",
                "/api/docs"));
    var document = JsonParser.parseString(greedy.send("GET /api/docs").body()).getAsJsonObject();
    for (var entry : document.getAsJsonObject("paths").entrySet()) {
      var path = entry.getKey().replace(SERVER, "").replace("{zone}", ZONE);
      // The event stream has no end.
      if (entry.getValue().getAsJsonObject().has("get") && !path.matches("/.*|.*\\{.*|events")) {
        paths.add(path);
      }
    }
    return paths;
  }

  private String get(String path, Runnable beforeReading) throws Exception {
    var response =
        http.send(greedy.request("GET " + path).build(), HttpResponse.BodyHandlers.ofInputStream());
    beforeReading.run();
    try (var body = response.body()) {
      body.transferTo(OutputStream.nullOutputStream());
    }
    assertTrue(
        response.statusCode() != 503 || response.headers().firstValue("Retry-After").isPresent());
    return String.valueOf(response.statusCode());
  }

  private <Q, R> String call(MethodDescriptor<Q, R> method, int number, Runnable beforeReading) {
    var request = ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
    var origin = request.getDescriptorForType().findFieldByName("origin");
    if (request instanceof SearchRequest.Builder search) {
      search.setPattern("*").setLimit(1_000);
    } else if (origin != null && !(request instanceof ListTimedChangesRequest.Builder)) {
      request.setField(origin, ZONE);
    }
    var replies =
        ClientCalls.blockingServerStreamingCall(
            channels.get(number % channels.size()),
            method,
            CallOptions.DEFAULT.withDeadlineAfter(TestCluster.TIMEOUT),
            method.parseRequest(request.build().toByteString().newInput()));
    try {
      try {
        var _ = replies.hasNext();
      } finally {
        beforeReading.run();
      }
      replies.forEachRemaining(_ -> {});
      return Status.Code.OK.name();
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode().name();
    }
  }

  /// Runs all clients, checks meanwhile that the node serves others, and returns the statuses.
  private Set<String> overload(String operation, Reading reading, Client client) throws Exception {
    var started = new CountDownLatch(CLIENTS);
    var mayRead = new CompletableFuture<Void>();
    if (reading == Reading.AT_ONCE) {
      mayRead.complete(null);
    }
    var results = new ArrayList<Future<String>>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CLIENTS; i++) {
        int number = i;
        results.add(
            threads.submit(() ->
                client.call(
                    number,
                    () -> {
                      started.countDown();
                      mayRead.join();
                    })));
      }
      try {
        // A client that has failed does not count down.
        do {
          assertOthersAreServed();
        } while (!started.await(200, TimeUnit.MILLISECONDS)
            && results.stream().noneMatch(it -> it.state() == Future.State.FAILED));
        assertOthersAreServed();
      } finally {
        mayRead.complete(null);
      }
    }
    assertFalse(Files.readString(node.log()).contains("OutOfMemoryError"), operation);
    var counts = new TreeMap<String, Integer>();
    for (var result : results) {
      counts.merge(result.get(), 1, Integer::sum);
    }
    if (ALL) {
      System.out.println(operation + ", " + reading + ": " + counts);
    }
    return counts.keySet();
  }

  private void assertOthersAreServed() throws Exception {
    cluster.await("the node answers queries", () -> node.answers("www.other.test.", "192.0.2.1"));
    other.expect(200, "GET zones/other.test.");
  }
}

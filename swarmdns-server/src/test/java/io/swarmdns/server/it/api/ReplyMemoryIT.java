package io.swarmdns.server.it.api;

import static io.swarmdns.server.it.api.NodeFiller.NAME;
import static io.swarmdns.server.it.api.NodeFiller.SECONDARY_ZONE;
import static io.swarmdns.server.it.api.NodeFiller.SIGNED_ZONE;
import static io.swarmdns.server.it.api.NodeFiller.ZONE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
import io.swarmdns.proto.ApplySettingsRequest;
import io.swarmdns.proto.AuditRequest;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.ExplainRequest;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.ObjectName;
import io.swarmdns.proto.RightRequest;
import io.swarmdns.proto.SavedZoneRequest;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.proto.SteeringName;
import io.swarmdns.proto.SteeringUsesRequest;
import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.api.NodeFiller.DataSet;
import io.swarmdns.server.it.api.OtherClients.Tally;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Sends 100 concurrent reading requests with one credential to a node with a heap of 256 MiB.
///
/// With `-Dreplies.all=true`, as in `scripts/soak replies`, the test fills one node with each
/// [DataSet] and calls every reading operation, with clients that read at once and with clients
/// that stall. The properties `replies.data` and `replies.operations` are regular expressions that
/// select data sets and operations by a part of their names.
@ParameterizedClass
@MethodSource("dataSets")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by JUnit and by startNode()
class ReplyMemoryIT {
  private static final boolean ALL = Boolean.getBoolean("replies.all");
  private static final int CLIENTS = 100;
  private static final String SERVER = "/api/v1/servers/localhost/";
  private static final String TIMED_CHANGES = "GET timed-changes";
  private static final String RECORDS = "GET zones/" + ZONE + "/records";
  private static final Pattern READING_METHOD =
      Pattern.compile(
          "(Get|List|Read|Search|Explain|Tail|Doctor|Examine|Decide|LookUp).*"
              + "|ExportZone|ExportSettings|ExportSavedZone|CheckZone|CheckSigning|ShowIssuer"
              + "|PlanEdit|ApplySettings");
  private static final Set<String> SUCCESSES = Set.of("200", "OK");
  private static final Set<String> REJECTIONS = Set.of("429", "503", "RESOURCE_EXHAUSTED");

  /// Ten concurrent checks of the large zone need minutes on a busy machine.
  private static final Duration REPLY_TIMEOUT = TestCluster.TIMEOUT.multipliedBy(ALL ? 5 : 1);

  /// The limit of `swarmctl`.
  private static final int MESSAGE_BYTES_MAX = 16 << 20;

  /// A smaller reply fits into the socket buffers, so the node does not notice a stalled client.
  private static final int BUFFERED_BYTES = 64 << 10;

  private final List<ManagedChannel> channels = new ArrayList<>();
  @Parameter private DataSet data;
  private HttpClient http;
  private TestCluster cluster;
  private TestNode node;
  private NodeFiller filler;
  private ApiClient greedy;
  private ApiClient other;
  private Tally allQueries = Tally.NONE;
  private Tally allRequests = Tally.NONE;

  private enum Reading {
    AT_ONCE,

    /// No client reads before all clients have received the start of a reply or an error.
    STALLED
  }

  /// @param error the server's explanation; empty after a success
  private record Reply(String status, long bytes, String error) {}

  /// Sends one request.
  @FunctionalInterface
  private interface Client {
    /// @param beforeReading must run once, when the reply has started
    Reply call(int number, Runnable beforeReading) throws Exception;
  }

  private static boolean isSelected(String property, String name) {
    return Pattern.compile(System.getProperty(property, "")).matcher(name).find();
  }

  static Stream<DataSet> dataSets() {
    return Stream.of(DataSet.values())
        .filter(data -> ALL ? isSelected("replies.data", data.name()) : data == DataSet.SMALL);
  }

  @BeforeParameterizedClassInvocation
  void startNode() throws Exception {
    var start = Instant.now();
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    cluster = new TestCluster();
    cluster.configure(ApiClient.CONFIGURATION);
    node = cluster.found("n1");
    greedy = ApiClient.of(cluster, node, "greedy", "--level", "owner", "--manage-cluster");
    other = ApiClient.of(cluster, node, "other", "--zone", OtherClients.ZONE);
    // A connection carries at most 64 calls.
    for (int i = 0; i < 2; i++) {
      channels.add(LocalControlServer.connect(node.data().resolve("admin.sock")));
    }
    filler = new NodeFiller(node, greedy, AdminGrpc.newBlockingStub(channels.getFirst()));
    filler.importZone(OtherClients.ZONE, "");
    filler.fill(data);
    print("filled in %d ms".formatted(millisSince(start)));
  }

  @AfterParameterizedClassInvocation
  void stopNode() throws Exception {
    print("in total, DNS: %s; other credential: %s".formatted(allQueries, allRequests));
    allQueries = Tally.NONE;
    allRequests = Tally.NONE;
    channels.forEach(ManagedChannel::shutdownNow);
    channels.clear();
    http.shutdownNow();
    cluster.close();
    filler.close();
  }

  @TestFactory
  Stream<DynamicTest> concurrentHttpReadsAreAnsweredOrRejected() throws Exception {
    var lines = data == DataSet.SMALL ? List.of(TIMED_CHANGES, RECORDS) : allRequestLines();
    return lines.stream().flatMap(line -> test(line, (_, started) -> send(line, started)));
  }

  @TestFactory
  Stream<DynamicTest> concurrentGrpcReadsAreAnsweredOrRejected() throws Exception {
    var selection =
        data == DataSet.SMALL ? Pattern.compile("ListTimedChanges|Search") : READING_METHOD;
    var tests = new ArrayList<DynamicTest>();
    for (var method : AdminGrpc.getServiceDescriptor().getMethods()) {
      var name = String.valueOf(method.getBareMethodName());
      if (selection.matcher(name).matches()) {
        var request = request(method);
        test(name, (number, started) -> call(method, request, number, started)).forEach(tests::add);
      }
    }
    return tests.stream();
  }

  @Test
  void aLongResponseKeepsItsSupplementaryCharacters() throws Exception {
    assumeTrue(data == DataSet.SMALL);
    filler.importZone("comments.test.", "");
    // The odd number of characters moves the chunk boundaries into some of the surrogate pairs.
    var comment = "\uD83D\uDE00x".repeat(4_000);
    for (int i = 0; i < 24; i++) {
      greedy.expect(
          204,
          "PATCH zones/comments.test. {'rrsets':[{'name':'c%d.comments.test.','type':'A','ttl':60,'changetype':'REPLACE','records':[{'content':'192.0.2.1'}],'comments':[{'account':'','content':'%s'}]}]}"
              .formatted(i, comment));
    }
    var body = greedy.expect(200, "GET zones/comments.test.");
    assertEquals(24, Pattern.compile(comment, Pattern.LITERAL).matcher(body).results().count());
  }

  private Stream<DynamicTest> test(String operation, Client client) {
    return Stream.of(
            DynamicTest.dynamicTest(data + ": " + operation, () -> check(operation, client)))
        .filter(_ -> isSelected("replies.operations", operation));
  }

  private void check(String operation, Client client) throws Exception {
    int logLength = Files.readString(node.log()).length();
    var start = Instant.now();
    var alone = client.call(0, () -> {});
    boolean succeeds = SUCCESSES.contains(alone.status);
    print(
        succeeds
            ? "%s, alone: %d bytes in %d ms".formatted(operation, alone.bytes, millisSince(start))
            : "%s FAILS ALONE: %s %s".formatted(operation, alone.status, alone.error));
    // With this heap, a reply may exceed the share of a credential.
    assertTrue(
        succeeds || (data != DataSet.SMALL && alone.error.contains("-Xmx")), alone::toString);
    for (var reading : readings(operation, alone)) {
      for (var status : overload(operation, reading, client)) {
        assertTrue(SUCCESSES.contains(status) || REJECTIONS.contains(status), status);
      }
      var log = Files.readString(node.log()).substring(logLength);
      assertFalse(log.contains("OutOfMemoryError") || log.contains("Java heap space"));
      cluster.await(
          operation + " is served again",
          () -> client.call(0, () -> {}).status.equals(alone.status));
    }
  }

  private List<Reading> readings(String operation, Reply alone) {
    if (data == DataSet.SMALL) {
      boolean isLargest = operation.equals(TIMED_CHANGES) || operation.equals("ListTimedChanges");
      return List.of(isLargest ? Reading.STALLED : Reading.AT_ONCE);
    }
    return alone.bytes < BUFFERED_BYTES ? List.of(Reading.AT_ONCE) : List.of(Reading.values());
  }

  /// Returns a request for each GET route, and the most expensive variants and previews.
  private List<String> allRequestLines() throws Exception {
    var lines =
        new ArrayList<>(
            List.of(
                RECORDS + "?sort=data",
                "GET overview?sort=records&limit=10000",
                "GET api-keys?limit=10",
                "GET /api/docs",
                "PUT settings?dry_run&prune=api_keys,grants {'settings':{}}"));
    var document = JsonParser.parseString(greedy.send("GET /api/docs").body()).getAsJsonObject();
    for (var entry : document.getAsJsonObject("paths").entrySet()) {
      var path = entry.getKey().replace(SERVER, "");
      // The event stream has no end, and reading the secret of a key commits an audit entry.
      if (entry.getValue().getAsJsonObject().has("get")
          && !path.matches("/.*|events|(tsig)?keys/.*")) {
        lines.add("GET " + withArguments(path));
      }
    }
    return lines;
  }

  private String withArguments(String path) throws Exception {
    var signed = "zones/" + SIGNED_ZONE;
    return switch (path) {
      case "search-data" -> path + "?q=*&max=" + searchLimit();
      case "audit" -> path + "?limit=10000";
      case "explain" -> path + "?name=shop.steered.test.";
      case "may" -> path + "?verb=transfer&address=10.0.0.1&zone=" + ZONE;
      case "config/{name}" -> "config/api";
      case "secondaries/{address}" -> "secondaries/" + filler.secondary();
      case "networks/{ip}/{prefixlen}" -> "networks/10.0.0.0/32";
      case "zones/{zone}/history" -> "zones/" + ZONE + "/history?page_size=1000";
      case "zones/{zone}/diff" -> "zones/" + ZONE + "/diff?from_serial=" + oldestSerial();
      case "zones/{zone}/primaries" -> "zones/" + SECONDARY_ZONE + "/primaries";
      case "zones/{zone}/signing", "zones/{zone}/signing/check", "zones/{zone}/cryptokeys" ->
          path.replace("{zone}", SIGNED_ZONE);
      case "zones/{zone}/cryptokeys/{id}" -> {
        var keys = JsonParser.parseString(greedy.send("GET " + signed + "/cryptokeys").body());
        yield signed + "/cryptokeys/" + keys.getAsJsonArray().get(0).getAsJsonObject().get("id");
      }
      default ->
          path.replace("{zone}", ZONE)
              .replace("{kind}", "ALLOW-AXFR-FROM")
              .replaceAll("\\{\\w+}", NAME);
    };
  }

  /// The results of a search may have 3 MiB, and two data sets have RRsets of 2 kB.
  private int searchLimit() {
    return data == DataSet.SMALL || data == DataSet.LARGE_ZONE ? 1_000 : 10_000;
  }

  private int oldestSerial() {
    var request = HistoryRequest.newBuilder().setOrigin(ZONE).setPageSize(1_000).build();
    var history = AdminGrpc.newBlockingStub(channels.getFirst()).getHistory(request);
    return history.getEntriesList().getLast().getSerial();
  }

  /// Returns a valid request for the largest reply.
  private Message request(MethodDescriptor<?, ?> method) throws IOException {
    var request = ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
    var origin = request.getDescriptorForType().findFieldByName("origin");
    if (origin != null) {
      var zones =
          Map.of(
              "GetSigning", SIGNED_ZONE,
              "CheckSigning", SIGNED_ZONE,
              "GetPrimaries", SECONDARY_ZONE,
              "GetAudit", "",
              "ListTimedChanges", "");
      request.setField(origin, zones.getOrDefault(method.getBareMethodName(), ZONE));
    }
    switch (request) {
      case SearchRequest.Builder it -> it.setPattern("*").setLimit(searchLimit());
      case ListZonesRequest.Builder it -> it.setPageSize(10_000);
      case AuditRequest.Builder it -> it.setLimit(10_000);
      case HistoryRequest.Builder it -> it.setPageSize(1_000);
      case DiffRequest.Builder it -> it.setFromSerial(oldestSerial());
      case SteeringName.Builder it -> it.setName(NAME);
      case SteeringUsesRequest.Builder it -> it.setName(NAME);
      case ExplainRequest.Builder it -> it.setName("shop.steered.test.");
      case RightRequest.Builder it ->
          it.setVerb(Grant.Verb.TRANSFER).setZone(ZONE).setAddress("10.0.0.1");
      case NameLookup.Builder it -> it.addReferencedTrees(ZONE);
      case SavedZoneRequest.Builder it -> it.mergeFrom(filler.savedZone());
      case ApplySettingsRequest.Builder it ->
          it.setDryRun(true).addPrune("api_keys").addPrune("grants");
      case EditRequest.Builder it ->
          it.getChangesetBuilder().addZones(NodeFiller.textEdit(ZONE, "planned", IntStream.of(0)));
      case ObjectName.Builder it when method.equals(AdminGrpc.getGetObjectMethod()) ->
          it.setName(filler.largestBackupObject());
      default -> {}
    }
    return request.build();
  }

  private Reply send(String line, Runnable beforeReading) throws Exception {
    var response =
        http.send(
            greedy.request(line).timeout(REPLY_TIMEOUT).build(),
            HttpResponse.BodyHandlers.ofInputStream());
    beforeReading.run();
    assertTrue(
        response.statusCode() != 503 || response.headers().firstValue("Retry-After").isPresent());
    var status = String.valueOf(response.statusCode());
    try (var body = response.body()) {
      return response.statusCode() == 200
          ? new Reply(status, body.transferTo(OutputStream.nullOutputStream()), "")
          : new Reply(status, 0, new String(body.readAllBytes(), UTF_8));
    }
  }

  private <Q, R> Reply call(
      MethodDescriptor<Q, R> method, Message request, int number, Runnable beforeReading) {
    var replies =
        ClientCalls.blockingServerStreamingCall(
            channels.get(number % channels.size()),
            method,
            CallOptions.DEFAULT
                .withDeadlineAfter(REPLY_TIMEOUT)
                .withMaxInboundMessageSize(MESSAGE_BYTES_MAX),
            method.parseRequest(request.toByteString().newInput()));
    try {
      try {
        var _ = replies.hasNext();
      } finally {
        beforeReading.run();
      }
      long bytes = 0;
      while (replies.hasNext()) {
        bytes += ((Message) replies.next()).getSerializedSize();
      }
      return new Reply(Status.Code.OK.name(), bytes, "");
    } catch (StatusRuntimeException e) {
      return new Reply(
          e.getStatus().getCode().name(), 0, String.valueOf(e.getStatus().getDescription()));
    }
  }

  /// Runs all clients, checks meanwhile that the node serves others, and returns the statuses.
  private Set<String> overload(String operation, Reading reading, Client client) throws Exception {
    var start = Instant.now();
    var started = new CountDownLatch(CLIENTS);
    var mayRead = new CompletableFuture<Void>();
    if (reading == Reading.AT_ONCE) {
      mayRead.complete(null);
    }
    var results = new ArrayList<Future<Reply>>();
    var others = new OtherClients(node, other);
    try (others;
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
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
        boolean hasFailed = false;
        while (!hasFailed && !started.await(200, TimeUnit.MILLISECONDS)) {
          hasFailed = results.stream().anyMatch(it -> it.state() == Future.State.FAILED);
        }
        cluster.await(
            "the node answers queries",
            () -> node.answers("www." + OtherClients.ZONE, "192.0.2.1"));
        other.expect(200, "GET zones/" + OtherClients.ZONE);
      } finally {
        mayRead.complete(null);
      }
    }
    var counts = new TreeMap<String, Integer>();
    for (var result : results) {
      counts.merge(result.get().status, 1, Integer::sum);
    }
    print(
        "%s, %s: %s in %d ms; DNS: %s; other credential: %s"
            .formatted(
                operation,
                reading,
                counts,
                millisSince(start),
                others.queries(),
                others.requests()));
    allQueries = allQueries.plus(others.queries());
    allRequests = allRequests.plus(others.requests());
    assertEquals(0, others.requests().failures(), "failed requests of the other credential");
    // The short test shares its machine with other tests, which can delay an answer for too long.
    if (ALL) {
      assertEquals(0, others.queries().failures(), "lost DNS queries");
    }
    return counts.keySet();
  }

  private static long millisSince(Instant start) {
    return Duration.between(start, Instant.now()).toMillis();
  }

  private void print(String text) {
    if (ALL) {
      System.out.println(data + ": " + text);
    }
  }
}

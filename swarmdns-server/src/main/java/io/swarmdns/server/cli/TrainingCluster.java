package io.swarmdns.server.cli;

import io.grpc.ManagedChannel;
import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.channel.LocalControlServer;
import io.swarmdns.peer.enrolment.EnrolmentClient;
import io.swarmdns.peer.enrolment.JoinToken;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.AdminPolicy;
import io.swarmdns.proto.ApiKey;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.CreateTokenRequest;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.Wait;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// The part of the AOT training that covers changes: three nodes in this process import, change and
/// sign zones. Changes are rare in production, so without this training they would often wait for
/// class loading.
final class TrainingCluster implements AutoCloseable {
  private static final String ORIGIN = "edited.test";
  private static final String ZONE =
      "$TTL 3600\n@ SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ NS ns1\nns1 A 127.0.0.1\n";
  private static final int NODES = 3;
  private static final int ROUNDS = 40;
  private static final int SIGNED_ROUNDS = 10;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final long POLL_MILLIS = 50;
  private static final int PORT_MIN = 20_000;
  private static final int PORT_MAX = 30_000;
  private static final int PORT_ATTEMPTS = 1_000;

  private final Path directory;
  private final Deque<Node> nodes = new ArrayDeque<>();
  private final List<ManagedChannel> channels = new ArrayList<>();

  /// The API port of the node that was configured last.
  private int apiPort;

  TrainingCluster(Path directory) {
    this.directory = directory;
  }

  /// @param zones a directory with the zone file of `imported`
  void train(Path zones, ZoneId imported) throws Exception {
    ClusterFounder.found(
        files("n1"), "n1", directory.resolve("root.key"), directory.resolve("admin.pem"));
    var founder = configure("n1", zones);
    start(founder);
    await("the zone import", () -> nodes.getFirst().store().current().get(imported) != null);
    nodes.removeFirst().close(); // Train a restart too.
    start(founder);
    var admin = connect("n1");
    var noZones = Files.createDirectory(directory.resolve("empty"));
    for (int i = 2; i <= NODES; i++) {
      var token =
          JoinToken.parse(admin.createToken(CreateTokenRequest.getDefaultInstance()).getToken());
      new EnrolmentClient(InstantSource.system())
          .join(token, "n" + i)
          .write(files("n" + i).identity());
      start(configure("n" + i, noZones));
    }
    change(connect("n" + NODES));
  }

  private ClusterFiles files(String name) throws IOException {
    return new ClusterFiles(Files.createDirectories(directory.resolve(name)));
  }

  /// The longer timeouts of the `wan` profile make elections on a slow machine rare.
  private Configuration configure(String name, Path zones) throws Exception {
    apiPort = freePorts(5);
    var text =
        """
        node: {name: %s, data-directory: "%s"}
        api: {enabled: true, addresses: ["127.0.0.1:%d"], requests-per-second: 1000000}
        listen: {addresses: ["127.0.0.1:%d"], event-loops: 1}
        swarm:
          {address: 127.0.0.1, bind: 127.0.0.1, port: %d, profile: wan, follow: true,
           admin-socket: "%2$s/admin.sock"}
        zones: {directory: "%s"}
        metrics: {enabled: false}
        log: {level: warn}
        """
            .formatted(name, directory.resolve(name), apiPort, apiPort + 1, apiPort + 2, zones);
    return Configuration.read(Files.writeString(directory.resolve(name + ".yaml"), text), Map.of());
  }

  private void start(Configuration configuration) throws IOException, InterruptedException {
    var node = new Node(configuration);
    nodes.add(node);
    node.start();
    node.awaitReady(TIMEOUT);
  }

  private AdminGrpc.AdminBlockingStub connect(String name) {
    channels.add(LocalControlServer.connect(directory.resolve(name + "/admin.sock")));
    return AdminGrpc.newBlockingStub(channels.getLast())
        .withWaitForReady()
        .withDeadlineAfter(TIMEOUT);
  }

  private void change(AdminGrpc.AdminBlockingStub admin) throws IOException {
    var _ = admin.getStatus(StatusRequest.getDefaultInstance());
    var key =
        admin.createApiKey(
            ApiKey.newBuilder().setName("training").setLevel(AdminPolicy.Level.EDITOR).build());
    edit(admin, ZoneEdit.newBuilder().setCreate(ZoneText.newBuilder().setText(ZONE)), Wait.LIVE);
    for (int i = 0; i < ROUNDS + SIGNED_ROUNDS; i++) {
      if (i == ROUNDS) {
        var _ =
            admin.signZone(
                SignZoneRequest.newBuilder()
                    .setOrigin(ORIGIN)
                    .setIgnoreDs(true)
                    .addParents("127.0.0.1:" + (apiPort + 1))
                    .build());
      }
      var rrset =
          RRsetText.newBuilder().setOwner("n" + i).setType("A").addRecords("192.0.2." + i % 256);
      var operations = Operations.newBuilder().addOperations(Operation.newBuilder().setSet(rrset));
      edit(admin, ZoneEdit.newBuilder().setOperations(operations), Wait.COMMITTED);
      patch(key.getSecret(), i);
    }
  }

  private static void edit(AdminGrpc.AdminBlockingStub admin, ZoneEdit.Builder zone, Wait wait) {
    var changeset =
        Changeset.newBuilder()
            .addZones(zone.setOrigin(ORIGIN))
            .setRequestId(
                io.swarmdns.authority.edit.EditRequest.newId(ThreadLocalRandom.current()));
    admin
        .edit(EditRequest.newBuilder().setChangeset(changeset).setWait(wait).build())
        .forEachRemaining(progress -> {
          if (progress.hasRefused() || progress.hasUnknown()) {
            throw new IllegalStateException(
                "a change to the training zone was not committed: " + progress);
          }
        });
  }

  /// Uses a plain socket, because every node would load the cached classes of an HTTP client.
  private void patch(String key, int number) throws IOException {
    var body =
        """
        {"rrsets": [{"name": "h%d.%s.", "type": "A", "ttl": 60, "changetype": "REPLACE",
          "records": [{"content": "192.0.2.%d", "disabled": false}]}]}
        """
            .formatted(number, ORIGIN, number % 256);
    var request =
        String.join(
            "\r\n",
            "PATCH /api/v1/servers/localhost/zones/" + ORIGIN + ". HTTP/1.1",
            "Host: localhost",
            "Connection: close",
            "X-API-Key: " + key,
            "Content-Length: " + body.length(),
            "",
            body);
    try (var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), apiPort)) {
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      var response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!response.startsWith("HTTP/1.1 204")) {
        throw new IOException("a PATCH request for the training zone failed: " + response);
      }
    }
  }

  private static void await(String event, BooleanSupplier hasHappened) throws InterruptedException {
    long begun = System.nanoTime();
    while (!hasHappened.getAsBoolean()) {
      if (System.nanoTime() - begun > TIMEOUT.toNanos()) {
        throw new IllegalStateException("the training timed out waiting for " + event);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /// Finds `count` consecutive ports that are free for both UDP and TCP, and returns the first. The
  /// ports lie below the ephemeral range, because an outgoing connection could take an ephemeral
  /// port while the node restarts.
  static int freePorts(int count) throws IOException {
    for (int attempt = 0; attempt < PORT_ATTEMPTS; attempt++) {
      int first = ThreadLocalRandom.current().nextInt(PORT_MIN, PORT_MAX);
      if (IntStream.range(first, first + count).allMatch(TrainingCluster::isFree)) {
        return first;
      }
    }
    throw new IOException(
        "cannot find " + count + " consecutive free ports on the loopback address");
  }

  private static boolean isFree(int port) {
    var loopback = InetAddress.getLoopbackAddress();
    try (var tcp = new ServerSocket(port, 1, loopback);
        var udp = new DatagramSocket(port, loopback)) {
      return tcp.isBound() && udp.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    channels.forEach(ManagedChannel::shutdownNow);
    for (var node : nodes.reversed()) {
      node.close();
    }
  }
}

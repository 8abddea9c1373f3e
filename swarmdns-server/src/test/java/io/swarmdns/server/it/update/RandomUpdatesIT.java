package io.swarmdns.server.it.update;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Channel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.GeneratedConfigPeer.Kind;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.testkit.wire.TcpClient;
import io.swarmdns.testkit.wire.UdpClient;
import io.swarmdns.testkit.wire.WireRecord;
import io.swarmdns.testkit.wire.WireReply;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NodeNames;
import io.swarmdns.zone.store.NodeReader;
import io.swarmdns.zone.store.OwnerNode;
import io.swarmdns.zone.text.TextSource;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Sends random UPDATEs, well-formed and malformed, to a node that has BIND, Knot DNS and NSD as
/// secondary servers. After each accepted UPDATE, all three must serve the node's version of the
/// zone, and the zone's export must load with the same records.
///
/// Several zones are updated at once, each with its own sequence of UPDATEs. Every fourth zone is
/// signed. The system properties `updates.count` and `updates.seed` select the run.
final class RandomUpdatesIT {
  private static final int UPDATES = Integer.getInteger("updates.count", 200);
  private static final long SEED = Long.getLong("updates.seed", 1);
  private static final int ZONES = Math.clamp(UPDATES / 100, 20, 200);
  private static final int CONCURRENT_ZONES = 40;
  private static final String SECRET = "A".repeat(43) + "=";
  private static final String ZONE_TEXT =
      "@ 300 SOA ns.example.net. host 1 7200 3600 1209600 300\n@ 300 NS ns.example.net.\n";

  @TempDir private Path directory;
  private final List<RunningServer> secondaries = new ArrayList<>();
  private final Map<String, Integer> rcodes = new ConcurrentSkipListMap<>();
  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  private record Zone(String origin, boolean isSigned, RandomUpdates updates) {}

  @AfterEach
  void stop() {
    var _ = loops.shutdownGracefully();
    secondaries.forEach(RunningServer::close);
  }

  @Test
  @Timeout(3_600)
  void secondariesFollowEveryAcceptedUpdate(TestReporter reporter) throws Exception {
    var kinds = List.of(Kind.bind, Kind.knot, Kind.nsd);
    kinds.forEach(kind -> kind.program().assumeInstalled());
    reporter.publishEntry("seed", "" + SEED);
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.found("n1");
      var zones = createZones(node);
      for (var kind : kinds) {
        startSecondary(kind, node, zones);
      }
      updateAll(node, zones);
      reporter.publishEntry("responses", rcodes.toString());
      assertEquals(Set.of("FORMERR", "NOERROR", "REFUSED"), rcodes.keySet());
      assertTrue(rcodes.getOrDefault("NOERROR", 0) > UPDATES / 3, rcodes.toString());
      for (var zone : zones) {
        var text = node.ctl("zone", "export", zone.origin).mustSucceed();
        var file = Files.writeString(directory.resolve("export"), text);
        node.ctl("zone", "import", zone.origin, file.toString()).mustSucceed();
      }
    }
  }

  private List<Zone> createZones(TestNode node) throws IOException {
    var keys = Files.writeString(directory.resolve("keys"), "hmac-sha512:xfr:" + SECRET + "\n");
    node.ctl("key", "import", keys.toString()).mustSucceed();
    node.ctl("grant", "transfer", "--all-zones", "--key", "xfr").mustSucceed();
    for (var permission : List.of("transfer", "update")) {
      node.ctl("grant", permission, "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
    }
    for (var denial : List.of("nsec", "nsec3")) {
      node.ctl("dnssec", "policy", denial, "--denial", denial).mustSucceed();
    }
    var files = Files.createDirectory(directory.resolve("zones"));
    var seeds = new Random(SEED);
    var zones = new ArrayList<Zone>();
    for (int i = 0; i < ZONES; i++) {
      var origin = "z" + i + ".example.";
      Files.writeString(files.resolve(origin + "zone"), ZONE_TEXT);
      zones.add(new Zone(origin, i % 4 == 0, new RandomUpdates(origin, seeds.nextLong())));
    }
    node.ctl("apply", files.toString(), "--yes").mustSucceed();
    for (int i = 0; i < ZONES; i += 4) {
      var policy = i % 8 == 0 ? "nsec" : "nsec3";
      node.ctl("zone", "sign", zones.get(i).origin, "--policy", policy).mustSucceed();
    }
    return zones;
  }

  private void startSecondary(Kind kind, TestNode node, List<Zone> zones) throws Exception {
    int port = FreePort.choose();
    var empty = Files.writeString(directory.resolve("empty"), "");
    var origins = zones.stream().map(Zone::origin).toList();
    secondaries.add(
        RunningServer.start(
            new GeneratedConfigPeer(kind, configuration(kind, node.dns(), origins)),
            directory.resolve(kind.name()),
            port,
            origins.stream().map(origin -> new TestZoneFile(origin, empty)).toList()));
    node.ctl("secondary", "add", "127.0.0.1:" + port).mustSucceed();
  }

  /// The servers keep their default checks. Only their rate limits and delays are changed.
  private static String configuration(Kind kind, InetSocketAddress primary, List<String> origins) {
    var text =
        switch (kind) {
          case bind ->
              """
              options {
                notify no; allow-transfer { 127.0.0.1; }; allow-notify { 127.0.0.0/8; };
                serial-query-rate 10000; transfers-per-ns 50; transfers-in 50; transfers-out 50;
              };
              key xfr { algorithm hmac-sha512; secret "SECRET"; };
              |zone "ORIGIN" { type secondary; primaries { HOST port PORT key xfr; }; };
              """;
          case knot ->
              """
              key:
                - id: xfr
                  algorithm: hmac-sha512
                  secret: SECRET
              remote:
                - id: primary
                  address: HOST@PORT
                  key: xfr
              acl:
                - id: local
                  address: 127.0.0.0/8
                  action: [transfer, notify]
              zone:
              |  - domain: ORIGIN
                  master: primary
                  acl: local
                  zonefile-load: none
                  zonefile-sync: -1
                  journal-content: none
              """;
          case nsd ->
              """
              server:
                xfrd-reload-timeout: 0
                rrl-ratelimit: 0
              key:
                name: xfr
                algorithm: hmac-sha512
                secret: "SECRET"
              |zone:
                name: ORIGIN
                request-xfr: HOST@PORT xfr
                allow-notify: 127.0.0.0/8 NOKEY
                provide-xfr: 127.0.0.1 NOKEY
              """;
          case pdns -> throw new IllegalArgumentException("PowerDNS is not part of this test");
        };
    var sharedAndPerZone =
        text.replace("SECRET", SECRET)
            .replace("HOST", primary.getAddress().getHostAddress())
            .replace("PORT", "" + primary.getPort())
            .split("\\|", 2);
    return origins.stream()
        .map(origin -> sharedAndPerZone[1].replace("ORIGIN", origin))
        .collect(Collectors.joining("", sharedAndPerZone[0], ""));
  }

  private void updateAll(TestNode node, List<Zone> zones) throws Exception {
    // Starting `swarmctl` for each export would take longer than everything else.
    var admin =
        NettyChannelBuilder.forAddress(
                UnixDomainSocketAddress.of(node.data().resolve("admin.sock")))
            .channelType(NioDomainSocketChannel.class)
            .eventLoopGroup(loops)
            .overrideAuthority("localhost")
            .usePlaintext()
            .build();
    var threads = Executors.newFixedThreadPool(CONCURRENT_ZONES);
    try {
      var runs = new ExecutorCompletionService<Zone>(threads);
      for (var zone : zones) {
        var _ = runs.submit(() -> update(node, admin, zone));
      }
      for (int left = zones.size(); left > 0; left--) {
        runs.take().get();
      }
    } finally {
      threads.shutdownNow();
      admin.shutdownNow();
    }
  }

  private Zone update(TestNode node, Channel admin, Zone zone) throws IOException {
    try (var client = new TcpClient(node.dns(), Poll.TIMEOUT)) {
      for (int i = 0; i < UPDATES / ZONES; i++) {
        byte[] update = zone.updates.next();
        int rcode = client.query(update).orElseThrow()[3] & 0xf;
        rcodes.merge(Rcode.string(rcode), 1, Integer::sum);
        if (rcode == Rcode.NOERROR) {
          var hex = HexFormat.of().formatHex(update, 0, Math.min(update.length, 400));
          var context = "%s with seed %d after UPDATE %d: %s".formatted(zone.origin, SEED, i, hex);
          assertExportLoads(node, export(admin, zone), zone, context);
          for (var secondary : secondaries) {
            Poll.until(
                () -> context + "\n" + describeDifference(node, secondary, zone),
                Poll.TIMEOUT,
                () -> isInSync(node, secondary, zone));
          }
        }
      }
    }
    return zone;
  }

  private static boolean isInSync(TestNode node, RunningServer secondary, Zone zone) {
    try {
      return soa(node.dns(), zone).equals(soa(secondary.address(), zone))
          && difference(node, secondary, zone).isEmpty();
    } catch (IOException _) {
      return false; // a server may close connections while it loads another zone
    }
  }

  /// Queries over UDP, which is much cheaper than comparing transfers while a server is behind.
  private static List<WireRecord> soa(InetSocketAddress server, Zone zone) throws IOException {
    try (var client = new UdpClient(server, Duration.ofSeconds(1), 1)) {
      var reply = client.query(question(zone.origin, Type.SOA)).map(WireReply::of).orElse(null);
      return reply instanceof WireReply.Answered(var message) ? message.answer() : List.of();
    }
  }

  private static byte[] question(String name, int type) throws IOException {
    return Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)).toWire();
  }

  private static String describeDifference(TestNode node, RunningServer secondary, Zone zone) {
    try {
      return "%s has the node's records; the difference is %s\n%s"
          .formatted(secondary.name(), difference(node, secondary, zone), secondary.logTail());
    } catch (IOException e) {
      return secondary.name() + " has the node's records: " + e;
    }
  }

  /// Returns the records that only one of the two servers has. The SOA record is compared too.
  private static Set<String> difference(TestNode node, RunningServer secondary, Zone zone)
      throws IOException {
    var served = transfer(node.dns(), zone);
    // NSD 4.6 accepts and serves a record of more than 16 KiB, but cannot send it in an AXFR.
    boolean byQuery =
        secondary.name().equals("nsd")
            && served.stream().anyMatch(it -> it.rdata().length() > 16_000);
    var ours = comparable(byQuery ? soaAndLargeRRset(node.dns(), zone) : served);
    var theirs =
        comparable(
            byQuery
                ? soaAndLargeRRset(secondary.address(), zone)
                : transfer(secondary.address(), zone));
    var difference = new TreeSet<String>();
    ours.stream().filter(it -> !theirs.contains(it)).forEach(it -> difference.add("-" + it));
    theirs.stream().filter(it -> !ours.contains(it)).forEach(it -> difference.add("+" + it));
    return difference;
  }

  private static String export(Channel admin, Zone zone) {
    var text = new StringBuilder();
    AdminGrpc.newBlockingStub(admin)
        .exportZone(ExportRequest.newBuilder().setOrigin(zone.origin).build())
        .forEachRemaining(piece -> text.append(piece.getText()));
    return text.toString();
  }

  /// The export of a signed zone omits the DNSSEC records, and the signer may raise the serial at
  /// any time. These records are therefore not compared in a signed zone.
  private static void assertExportLoads(TestNode node, String export, Zone zone, String context)
      throws IOException {
    var origin = DomainName.parse(zone.origin);
    var loaded =
        new ZoneTextLoader(new NameHash(1), InstantSource.system())
            .load(TextSource.of("export", export), ZoneId.of(origin), _ -> {});
    assertTrue(loaded.version().isPresent(), () -> loaded.problems().list() + " in " + context);
    var version = loaded.version().orElseThrow();
    var imported = new ArrayList<WireRecord>();
    var reader = new NodeReader(origin);
    var nodes = version.nodes();
    for (long at = nodes.next(); at != 0; at = nodes.next()) {
      var owner = new String(NodeNames.absolute(at, origin).wire(), ISO_8859_1);
      if (OwnerNode.rrsetCount(at) > 0) {
        reader.read(
            at,
            (type, ttl, data, length) ->
                imported.add(
                    new WireRecord(owner, type, 1, ttl, new String(data, 0, length, ISO_8859_1))));
      }
    }
    version.release();
    var served = transfer(node.dns(), zone);
    var apex = served.getFirst().owner();
    for (var records : List.of(served, imported)) {
      records.removeIf(it ->
          zone.isSigned
              && (it.type() == RrType.SOA
                  || SigningPlan.isOurs(it.type(), it.owner().equals(apex))));
    }
    assertEquals(comparable(served), comparable(imported), context);
  }

  /// Ignores case in the RDATA, because the servers convert names to lower case in different types.
  /// Also ignores the TTL of signatures, which Knot DNS takes from their RDATA.
  private static Set<String> comparable(List<WireRecord> records) {
    return records.stream()
        .map(it ->
            it.owner().replaceAll("[^!-~]", ".")
                + (it.type() == RrType.RRSIG ? "" : " " + it.ttlSeconds())
                + (" " + Type.string(it.type()) + " ")
                + HexFormat.of()
                    .formatHex(it.rdata().toLowerCase(Locale.ROOT).getBytes(ISO_8859_1)))
        .collect(Collectors.toSet());
  }

  private static List<WireRecord> soaAndLargeRRset(InetSocketAddress server, Zone zone)
      throws IOException {
    var records = query(server, zone.origin, Type.SOA);
    records.addAll(query(server, RandomUpdates.LARGE_OWNER + zone.origin, Type.TXT));
    return records;
  }

  private static List<WireRecord> transfer(InetSocketAddress server, Zone zone) throws IOException {
    return query(server, zone.origin, Type.AXFR);
  }

  /// Returns the answer records, or none if a message of the response has none. dnsjava is not used
  /// to read them, because it rejects some RDATA that all four servers accept.
  private static List<WireRecord> query(InetSocketAddress server, String name, int type)
      throws IOException {
    byte[] query = question(name, type);
    var records = new ArrayList<WireRecord>();
    try (var socket = new Socket(server.getAddress(), server.getPort())) {
      socket.setSoTimeout((int) Poll.TIMEOUT.toMillis());
      // Resetting the connection keeps a long run from exhausting the ephemeral ports.
      socket.setSoLinger(true, 0);
      var framed = ByteBuffer.allocate(2 + query.length).putShort((short) query.length).put(query);
      socket.getOutputStream().write(framed.array());
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      do {
        var reply = WireReply.of(in.readNBytes(in.readUnsignedShort()));
        if (!(reply instanceof WireReply.Answered(var message))) {
          throw new AssertionError(server + " sent a malformed response for " + name + reply);
        }
        if (message.answer().isEmpty()) {
          return new ArrayList<>();
        }
        records.addAll(message.answer());
      } while (type == Type.AXFR && (records.size() < 2 || records.getLast().type() != Type.SOA));
    }
    return records;
  }
}

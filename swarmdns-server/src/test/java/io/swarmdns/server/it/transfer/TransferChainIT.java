package io.swarmdns.server.it.transfer;

import static io.swarmdns.server.it.transfer.IntermediateServer.DEFAULT_ALGORITHM;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.AllTypesZone;
import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.it.dnssec.SigningIT;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/// Transfers a zone from a node through a third-party server to a node of another cluster. Only
/// NOTIFY triggers the transfers. After each edit, all three servers must have the same records.
@Tag("long")
final class TransferChainIT {
  private static final int EDITS = Integer.getInteger("transfers.edits", 200);
  private static final int FEW_EDITS = 3;

  private static final List<String> OTHER_ALGORITHMS =
      List.of("hmac-sha1", "hmac-sha224", "hmac-sha384", "hmac-sha512");

  @TempDir static Path directory;
  private static TestCluster clusters;
  private static TestNode from;
  private static TestNode to;

  @BeforeAll
  static void start() throws Exception {
    for (var kind : GeneratedConfigPeer.Kind.values()) {
      kind.program().assumeInstalled();
    }
    SigningIT.run(
        directory,
        ("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out tls.pem"
                + " -subj /CN=tls.example -addext subjectAltName=DNS:tls.example")
            .split(" "));
    clusters = new TestCluster();
    from = clusters.add("from");
    Files.writeString(
        from.configuration(),
        "tls: {enabled: true, addresses: [\"%s:%d\"], certificate: %3$s/tls.pem, private-key: %3$s/tls.key}\n"
            .formatted(from.dns().getHostString(), IntermediateServer.NODE_TLS_PORT, directory),
        StandardOpenOption.APPEND);
    from.init();
    from.start();
    to = clusters.found("to");
    var keys =
        Files.write(
            directory.resolve("keys.conf"),
            Stream.concat(Stream.of(DEFAULT_ALGORITHM), OTHER_ALGORITHMS.stream())
                .map(name ->
                    "key %1$s { algorithm %1$s; secret \"%2$s\"; };"
                        .formatted(name, IntermediateServer.SECRET))
                .toList());
    for (var node : List.of(from, to)) {
      clusters.await(
          "the TSIG keys are imported",
          () -> node.ctl("key", "import", keys.toString()).code() == 0);
      node.ctl("grant", "transfer", "--all-zones", "--from", "127.0.0.0/8").mustSucceed();
    }
    from.ctl("grant", "update", "--all-zones", "--key", DEFAULT_ALGORITHM).mustSucceed();
    Files.writeString(directory.resolve("text"), AllTypesZone.text());
  }

  @AfterAll
  static void stop() throws IOException {
    if (clusters != null) {
      clusters.close();
    }
  }

  @Test
  void allServersMatchAfterEachEdit() throws Exception {
    transferThroughAll(DEFAULT_ALGORITHM, EDITS);
    assertTrue(from.metric("swarmdns_requests_total{outcome=\"differences\"}") >= 4 * EDITS);
    // PowerDNS answers IXFR with the whole zone.
    assertTrue(to.metric("swarmdns_zone_refreshes_total{outcome=\"differences\"}") >= 3 * EDITS);
  }

  @Test
  void transfersWorkWithEachTsigAlgorithm() throws Exception {
    for (var algorithm : OTHER_ALGORITHMS) {
      transferThroughAll(algorithm, FEW_EDITS);
    }
  }

  /// Knot DNS 3.2 and PowerDNS 4.7 do not support transfers over TLS.
  @ParameterizedTest
  @EnumSource(names = {"bind", "nsd"})
  void transfersWorkOverTls(GeneratedConfigPeer.Kind kind) throws Exception {
    var tls = new IntermediateServer.Tls(directory, FreePort.choose());
    transferThrough(
        new IntermediateServer(kind, DEFAULT_ALGORITHM, from, to, Optional.of(tls)), FEW_EDITS);
  }

  /// Tests all servers concurrently, because each zone sends at most one NOTIFY per second.
  private static void transferThroughAll(String algorithm, int edits) throws Exception {
    var checks = new ArrayList<Executable>();
    try (var threads = Executors.newCachedThreadPool()) {
      for (var kind : GeneratedConfigPeer.Kind.values()) {
        var peer = new IntermediateServer(kind, algorithm, from, to, Optional.empty());
        checks.add(
            threads.submit(() -> {
              transferThrough(peer, edits);
              return kind;
            })
                ::get);
      }
    }
    assertAll(checks);
  }

  private static void transferThrough(IntermediateServer peer, int edits) throws Exception {
    int port = FreePort.choose();
    var zone = peer.name() + port + ".example.";
    var text = directory.resolve("text");
    from.ctl("zone", "import", zone, text.toString()).mustSucceed();
    try (var middle =
        RunningServer.start(
            peer, directory.resolve(zone), port, List.of(new TestZoneFile(zone, text)))) {
      from.ctl("secondary", "add", "127.0.0.1:" + port, "--zone", zone, "--key", peer.algorithm())
          .mustSucceed();
      var follow =
          new ArrayList<>(
              List.of(
                  "zone",
                  "create",
                  zone,
                  "--key",
                  peer.algorithm(),
                  "--from",
                  "127.0.0.1:" + peer.tls().map(IntermediateServer.Tls::port).orElse(port)));
      if (peer.tls().isPresent()) {
        follow.addAll(List.of("--tls-pin", pin()));
      }
      to.ctl(follow.toArray(String[]::new)).mustSucceed();
      edit(Name.fromString(zone), peer, middle, edits);
    }
  }

  private static void edit(Name zone, IntermediateServer peer, RunningServer middle, int edits)
      throws Exception {
    var key = key(peer.algorithm());
    var first = records(zone, from.dns(), key);
    var client = new SimpleResolver(from.dns());
    client.setTSIGKey(key(DEFAULT_ALGORITHM));
    client.setTCP(true);
    var random = new SplittableRandom(1);
    for (int i = 0; i < edits; i++) {
      assertEquals(Rcode.NOERROR, client.send(AllTypesZone.edit(zone, first, random)).getRcode());
      var soa = from.query(zone.toString(), Type.SOA);
      clusters.await(
          "edit " + i + " is transferred through " + middle.name(),
          () -> {
            if (!peer.sendsNotify()) {
              sendNotify(zone);
            }
            return soa.equals(to.query(zone.toString(), Type.SOA));
          });
      var wanted = records(zone, from.dns(), key);
      for (var server : List.of(middle.address(), to.dns())) {
        var there = records(zone, server, key);
        assertEquals(
            difference(wanted, there),
            difference(there, wanted),
            zone + " at " + server + " after edit " + i);
      }
    }
  }

  private static void sendNotify(Name zone) throws IOException {
    var message = Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN));
    message.getHeader().setOpcode(Opcode.NOTIFY);
    assertEquals(Rcode.NOERROR, new SimpleResolver(to.dns()).send(message).getRcode());
  }

  private static Set<String> difference(List<Record> some, List<Record> others) {
    var lines = new TreeSet<String>();
    some.forEach(record -> lines.add(record.toString()));
    others.forEach(record -> lines.remove(record.toString()));
    return lines;
  }

  private static List<Record> records(Name zone, InetSocketAddress server, TSIG key)
      throws Exception {
    var transfer = ZoneTransferIn.newAXFR(zone, server, key);
    transfer.run();
    return transfer.getAXFR();
  }

  private static TSIG key(String algorithm) throws IOException {
    return new TSIG(Name.fromString(algorithm + "."), algorithm + ".", IntermediateServer.SECRET);
  }

  private static String pin() throws Exception {
    try (var in = Files.newInputStream(directory.resolve("tls.pem"))) {
      var key = CertificateFactory.getInstance("X.509").generateCertificate(in).getPublicKey();
      return Base64.getEncoder()
          .encodeToString(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
    }
  }
}

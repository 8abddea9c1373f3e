package io.swarmdns.server.it.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.GenericEDNSOption;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Tests dnstap with `fstrm_capture` and BIND's `dnstap-read`, and the ZONEVERSION option.
final class DnstapIT {
  private static final Program CAPTURE = new Program("fstrm_capture", "fstrm-bin");
  private static final Program READ = new Program("dnstap-read", "bind9-dnsutils");
  private static final int ZONE_VERSION = 19;

  @TempDir private Path home;

  private static TestNode start(TestCluster cluster, String sink) throws Exception {
    var node = cluster.add("alone");
    Files.writeString(
        Files.createDirectory(node.data().resolveSibling("zones")).resolve("a.test.zone"),
        "$TTL 60\n@ SOA ns.test. kim 258 7200 900 1209600 60\n@ NS ns.test.\nwww A 192.0.2.1\nchild NS ns.test.\n");
    node.configure("zones: {directory: zones}\ndnstap: {sink: '" + sink + "'}\n");
    node.start();
    cluster.await("the node answers", () -> node.answers("www.a.test.", "192.0.2.1"));
    return node;
  }

  private static Message query(TestNode node, String name, int type, EDNSOption... options)
      throws IOException {
    var resolver = new SimpleResolver(node.dns());
    resolver.setEDNS(0, 1232, 0, options);
    resolver.setTCP(type == Type.TXT);
    return resolver.send(
        Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
  }

  @Test
  void aFileHasEachRequestAndResponseOnce() throws Exception {
    READ.assumeInstalled();
    String server;
    try (var cluster = new TestCluster().inProcess()) {
      var node = start(cluster, "file:" + home.resolve("log"));
      server = node.address() + ":" + node.dns().getPort();
      node.ctl("grant", "transfer", "a.test", "--from", "127.0.0.0/8").mustSucceed();
      query(node, "one.a.test.", Type.A);
      query(node, "two.a.test.", Type.TXT);
      query(node, "a.test.", Type.AXFR);
      new SimpleResolver(node.dns()).send(new Update(Name.fromString("a.test.")));
      cluster.await(
          "the messages are written",
          () ->
              READ.run(home, List.of("log"))
                      .text()
                      .lines()
                      .filter(line -> !line.contains("www"))
                      .count()
                  >= 8);
    }
    var lines =
        READ.run(home, List.of("log"))
            .mustSucceed()
            .lines()
            .filter(line -> !line.contains("www"))
            .map(line -> line.split(" ", -1))
            .toList();
    lines.forEach(words -> assertEquals(server, words[5]));
    assertEquals(
        List.of(
            "AQ TCP a.test/IN/AXFR",
            "AQ TCP two.a.test/IN/TXT",
            "AQ UDP one.a.test/IN/A",
            "AR TCP a.test/IN/AXFR",
            "AR TCP two.a.test/IN/TXT",
            "AR UDP one.a.test/IN/A",
            "UQ UDP a.test/IN/SOA",
            "UR UDP a.test/IN/SOA"),
        lines.stream().map(words -> words[2] + " " + words[6] + " " + words[8]).sorted().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"unix", "tcp"})
  void aCollectorThatStartsLateOrRestartsGetsTheMessages(String kind) throws Exception {
    CAPTURE.assumeInstalled();
    READ.assumeInstalled();
    var port = String.valueOf(FreePort.choose());
    try (var cluster = new TestCluster().inProcess()) {
      var node =
          start(
              cluster, kind + ":" + (kind.equals("tcp") ? "127.0.0.1@" + port : home.resolve("s")));
      for (var file : List.of("first", "second")) {
        var command =
            new ArrayList<>(List.of(CAPTURE.path(), "-t", "protobuf:dnstap.Dnstap", "-w", file));
        command.addAll(
            kind.equals("tcp") ? List.of("-a", "127.0.0.1", "-p", port) : List.of("-u", "s"));
        var collector =
            new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
          cluster.await(
              "the collector has flushed messages",
              () -> {
                query(node, file + ".a.test.", Type.TXT);
                return home.resolve(file).toFile().length() > 1_000;
              });
        } finally {
          collector.destroy();
          collector.waitFor();
        }
        assertTrue(READ.run(home, List.of(file)).mustSucceed().contains(file + ".a.test/IN/TXT"));
      }
    }
  }

  @Test
  void theZoneVersionComesWithEveryResponseFromAZone() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = start(cluster, "");
      var request = new GenericEDNSOption(ZONE_VERSION, new byte[0]);
      var version = new GenericEDNSOption(ZONE_VERSION, new byte[] {2, 0, 0, 0, 1, 2});
      for (var name : List.of("www.a.test.", "a.test.", "absent.a.test.", "www.child.a.test.")) {
        assertEquals(
            List.of(version),
            query(node, name, Type.A, request).getOPT().getOptions(ZONE_VERSION),
            name);
      }
      assertEquals(List.of(), query(node, "www.a.test.", Type.A).getOPT().getOptions(ZONE_VERSION));
      for (var invalid : List.of(new EDNSOption[] {version}, new EDNSOption[] {request, request})) {
        var message =
            Message.newQuery(Record.newRecord(Name.fromString("a.test."), Type.A, DClass.IN));
        message.addRecord(new OPTRecord(1232, 0, 0, 0, invalid), Section.ADDITIONAL);
        try (var socket = new DatagramSocket()) {
          var packet = new DatagramPacket(message.toWire(), message.toWire().length, node.dns());
          socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
          socket.send(packet);
          socket.receive(packet);
          assertEquals(Rcode.FORMERR, packet.getData()[3] & 15);
        }
      }
      node.ctl("zone", "create", "hidden.test", "--ns", "ns.test.", "--private").mustSucceed();
      assertEquals(
          List.of(),
          query(node, "hidden.test.", Type.A, request).getOPT().getOptions(ZONE_VERSION));
    }
  }
}

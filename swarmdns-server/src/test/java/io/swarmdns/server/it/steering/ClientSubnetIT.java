package io.swarmdns.server.it.steering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.server.signing.ValidatingResolver;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Tests EDNS Client Subnet with a signed, steered zone that only one of two nodes holds. All
/// queries go to the other node, which relays them.
@Tag("long")
final class ClientSubnetIT {
  private static final Program KDIG = new Program("kdig", "knot-dnsutils");
  private static final String ZONE = "steer.test.";
  private static final long SEED = 7871;
  private static final int CLIENTS = 1_000;

  @TempDir Path directory;
  private final Random random = new Random(SEED);

  /// Unbound with its subnet module, which passes on its clients' ECS options.
  private record SubnetResolver(ValidatingResolver validating) implements ServerKind {
    @Override
    public String name() {
      return "unbound-with-ecs";
    }

    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var command = validating.prepare(directory, port, zones);
      var file = Path.of(command.getLast());
      String subnet =
          """
          module-config: "subnetcache validator iterator"
              send-client-subnet: 127.0.0.0/8
              max-ecs-tree-size-ipv4: 10000
              max-ecs-tree-size-ipv6: 10000
          """;
      Files.writeString(
          file, Files.readString(file).replace("module-config: \"validator iterator\"", subnet));
      return command;
    }
  }

  @Test
  void relayedAndCachedAnswersAreThoseOfTheClientsOwnNetwork() throws Exception {
    KDIG.assumeInstalled();
    ValidatingResolver.Kind.UNBOUND.program().assumeInstalled();
    try (var cluster = new TestCluster(name -> "region-" + name).inProcess()) {
      cluster.configure(
          """
          tls: {enabled: true, addresses: ["ADDRESS:8853"]}
          doh: {enabled: true, addresses: ["ADDRESS:8443"], tls: always}
          doq: {enabled: true, addresses: ["ADDRESS:8853"]}
          """);
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"));
      cluster.awaitStable();
      ctl(first, "group spread 1 --copies 1");
      String groups = first.ctl("group", "list").mustSucceed();
      var holder = cluster.named(groups.replaceFirst("(?s).*\n *1 [^\n]*?(n\\d).*", "$1"));
      var relay = nodes.get(holder.equals(first) ? 1 : 0);
      createZone(cluster, holder, relay);

      for (String transport : List.of("+notcp", "+tcp", "+tls", "+https", "+quic")) {
        String text = kdig(relay, transport, "fixed", "+subnet=203.0.113.0/24");
        assertTrue(text.contains("192.0.2.1") && text.contains("203.0.113.0/24/23"), text);
        assertTrue(kdig(relay, transport, "fixed", "+short").contains("192.0.2.2"), "the source");
        assertTrue(kdig(relay, transport, "region", "+short").contains("192.0.2.1"), "the region");
      }
      assertTrue(holder.answers("region." + ZONE, "192.0.2.3"));
      compareWithUnbound(holder, relay);
    }
  }

  private static void ctl(TestNode node, String command) {
    node.ctl(command.split(" ")).mustSucceed();
  }

  private void createZone(TestCluster cluster, TestNode holder, TestNode relay) throws Exception {
    for (String command :
        List.of(
            "pool create a --target 192.0.2.1",
            "pool create b --target 192.0.2.2",
            "pool create c --target 192.0.2.3",
            "pool create hashed --target 192.0.2.4 --target 192.0.2.5 --mode hashed",
            "steering create fixed --rule network=203.0.112.0/23 a --rule network=127.0.0.0/8 b"
                + " --default c",
            "steering create region --rule region=region-" + relay.name() + " a --default c",
            "steering create random --rule network=%s a --rule network=%s b --rule network=%s hashed"
                    .formatted(randomNetworks(), randomNetworks(), randomNetworks())
                + " --default c",
            "zone create " + ZONE + " --ns ns.example.net. --group 1",
            "record set " + ZONE + " fixed STEER fixed --ttl 3600",
            "record set " + ZONE + " region STEER region --ttl 3600",
            "record set " + ZONE + " random STEER random --ttl 3600",
            "zone sign " + ZONE)) {
      ctl(holder, command);
    }
    for (String name : List.of("fixed", "region", "random")) {
      cluster.await(
          name + " is steered and signed",
          () ->
              send(relay.dns(), name, new ClientSubnetOption(24, InetAddress.ofLiteral("11.0.0.0")))
                      .getSection(Section.ANSWER)
                      .size()
                  == 2);
    }
  }

  /// Returns networks no longer than /24 and /56, in the range of [#randomClient].
  private String randomNetworks() {
    return Stream.generate(
            () -> {
              int shift = random.nextInt(6);
              return network(random.nextInt(4096) >> shift << shift, shift);
            })
        .limit(100)
        .distinct()
        .collect(Collectors.joining(","));
  }

  /// Returns the network that starts at the /24 or /56 with this number.
  private String network(int number, int shift) {
    return random.nextBoolean()
        ? "11.%d.%d.0/%d".formatted(number >> 8, number & 255, 24 - shift)
        : "2001:db8:%x:%x::/%d".formatted(number >> 8, (number & 255) << 8, 56 - shift);
  }

  private ClientSubnetOption randomClient() {
    String[] parts = network(random.nextInt(4096), 0).split("/", 2);
    return new ClientSubnetOption(Integer.parseInt(parts[1]), InetAddress.ofLiteral(parts[0]));
  }

  private String kdig(TestNode node, String transport, String name, String option)
      throws Exception {
    int port =
        switch (transport) {
          case "+tls", "+quic" -> 8853;
          case "+https" -> 8443;
          default -> node.dns().getPort();
        };
    var arguments =
        List.of("@" + node.address(), "-p" + port, transport, option, name + "." + ZONE);
    return KDIG.run(directory, arguments).mustSucceed();
  }

  private void compareWithUnbound(TestNode holder, TestNode relay) throws Exception {
    var keys = new ArrayList<DNSKEYRecord>();
    var question = Record.newRecord(Name.fromString(ZONE), Type.DNSKEY, DClass.IN);
    for (var key :
        resolver(holder.dns()).send(Message.newQuery(question)).getSection(Section.ANSWER)) {
      keys.add((DNSKEYRecord) key);
    }
    var kind =
        new SubnetResolver(
            new ValidatingResolver(ValidatingResolver.Kind.UNBOUND, relay.dns(), keys));
    var zone = List.of(new TestZoneFile(ZONE, directory.resolve("unused")));
    try (var unbound = RunningServer.start(kind, directory, FreePort.choose(), zone)) {
      var clients = Stream.generate(this::randomClient).distinct().limit(CLIENTS).toList();
      var expected = new ArrayList<String>();
      for (var client : clients) {
        expected.add(address(send(holder.dns(), "random", client)));
      }
      assertEquals(5, expected.stream().distinct().count(), "every target has clients");
      assertAnswers(unbound.address(), clients, expected);
      holder.stop(); // from now on, Unbound can only answer from its cache
      assertAnswers(unbound.address(), clients, expected);
    }
  }

  private static void assertAnswers(
      InetSocketAddress unbound, List<ClientSubnetOption> clients, List<String> expected)
      throws IOException {
    for (int i = 0; i < clients.size(); i++) {
      var response = send(unbound, "random", clients.get(i));
      assertTrue(response.getHeader().getFlag(Flags.AD), response::toString);
      assertEquals(expected.get(i), address(response), "seed " + SEED + ", " + clients.get(i));
    }
  }

  private static SimpleResolver resolver(InetSocketAddress server) {
    var resolver = new SimpleResolver(server);
    resolver.setTimeout(TestCluster.TIMEOUT);
    return resolver;
  }

  private static Message send(InetSocketAddress server, String name, ClientSubnetOption client)
      throws IOException {
    var resolver = resolver(server);
    resolver.setEDNS(0, 1232, ExtendedFlags.DO, List.of(client));
    var question = Record.newRecord(Name.fromString(name + "." + ZONE), Type.A, DClass.IN);
    return resolver.send(Message.newQuery(question));
  }

  private static String address(Message response) {
    return response.getSection(Section.ANSWER).getFirst().rdataToString();
  }
}

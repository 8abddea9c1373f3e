package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSIDOption;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Follows one zone on n1 and n2 through faults of these holders, as the clients of n3 see it.
@Tag("long")
class RoutingIT {
  private static final String WWW = "www.placed.test.";
  private static final Name ZONE = Name.fromConstantString("placed.test.");

  @Test
  void aRelayingNodeAnswersAsLongAsAnyHolderDoes(@TempDir Path home) throws Exception {
    try (var cluster = new TestCluster().withFastFailover()) {
      var first = cluster.found("n1");
      var second = cluster.join(first, "n2");
      cluster.awaitStable();
      var owner = new Operator(first, home);
      owner.run("group spread 1 --copies 2");
      owner.load(
          "placed.test", "www A 192.0.2.1\nlarge TXT " + ("x".repeat(250) + " ").repeat(3) + "\n");
      owner.run("grant update placed.test --from 127.0.0.0/8");
      cluster.configure("answers: {udp-size-max: 512, nsid: relay}\n");
      var relay = cluster.join(first, "n3");
      cluster.awaitStable();
      var client = new Operator(relay, home);
      cluster.await("n3 relays", () -> relay.answers(WWW, "192.0.2.1"));

      checkResponseOptions(relay);
      checkUsage(client);
      regainGroup(cluster, client);
      var holders =
          Stream.of(first, second)
              .sorted(Comparator.comparing(node -> names(client, "voters").contains(node.name())))
              .toList();
      passPausedHolder(client, holders.getFirst());
      cluster.awaitStable();
      useLastHolder(cluster, client, holders.getFirst(), holders.getLast());
    }
  }

  private static Message send(TestNode node, Message message) throws IOException {
    var resolver = new SimpleResolver(node.dns());
    resolver.setIgnoreTruncation(true);
    resolver.setTimeout(Duration.ofSeconds(8));
    resolver.setEDNS(0, 1232, 0, new NSIDOption(new byte[0]));
    return resolver.send(message);
  }

  private static JsonObject group(Operator client) {
    var output = client.run("group list -o json");
    var json = output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1);
    return JsonParser.parseString(json)
        .getAsJsonObject()
        .getAsJsonArray("groups")
        .get(1)
        .getAsJsonObject();
  }

  private static List<String> names(Operator client, String column) {
    return group(client).getAsJsonArray(column).asList().stream()
        .map(JsonElement::getAsString)
        .sorted()
        .toList();
  }

  private static void checkResponseOptions(TestNode relay) throws IOException {
    var response =
        send(
            relay,
            Message.newQuery(
                Record.newRecord(Name.fromString("large", ZONE), Type.TXT, DClass.IN)));
    assertTrue(response.getHeader().getFlag(Flags.TC));
    assertEquals(
        List.of(new NSIDOption("relay".getBytes(StandardCharsets.US_ASCII))),
        response.getOPT().getOptions());
  }

  private static void checkUsage(Operator client) {
    var group = group(client);
    assertTrue(
        group.get("bytes").getAsLong() > 750 && group.get("queries").getAsLong() >= 2,
        group::toString);
    assertFalse(client.run("group list").contains("omits"));
    client.run("group spread 1", "with 2 primary nodes per group");
  }

  private static void regainGroup(TestCluster cluster, Operator client) throws Exception {
    for (int round = 0; round < 2; round++) {
      client.run("group spread 1 --copies 3");
      cluster.await("three nodes vote", () -> names(client, "voters").size() == 3);
      client.run("node drain n3"); // A drained node is the first to give up its copy.
      cluster.await("n3 is drained", () -> !client.node().isReady());
      client.run("group spread 1 --copies 2");
      cluster.await(
          "n3 has left the group",
          () ->
              names(client, "nodes").equals(List.of("n1", "n2"))
                  && names(client, "voters").size() == 1);
      client.run("node undrain n3");
      cluster.awaitStable();
    }
    var logs =
        Files.readString(cluster.named("n1").log()) + Files.readString(cluster.named("n2").log());
    Operator.assertHas(logs, "n3.1001", "n3.2001");
  }

  /// Without the router, these calls would wait for 15 seconds if they went to the paused holder.
  private static void passPausedHolder(Operator client, TestNode holder) throws Exception {
    var kill = new Program("kill", "procps");
    kill.run(client.home(), List.of("-STOP", "" + holder.pid())).mustSucceed();
    try {
      client.run("zone export placed.test --timeout 8s", "192.0.2.1");
      var update = new Update(ZONE);
      update.absent(Name.fromString("new", ZONE)); // A second application would fail.
      update.add(Name.fromString("new", ZONE), Type.A, 60, "192.0.2.2");
      assertEquals(Rcode.NOERROR, send(client.node(), update).getRcode());
    } finally {
      kill.run(client.home(), List.of("-CONT", "" + holder.pid())).mustSucceed();
    }
  }

  private static void useLastHolder(
      TestCluster cluster, Operator client, TestNode last, TestNode voter) throws Exception {
    var relay = client.node();
    client.run("node drain " + last.name());
    voter.kill();
    assertTrue(relay.answers(WWW, "192.0.2.1"), "a drained holder is used");

    last.kill();
    client.awaitRaised("no-holder");
    client.run("group list", "reported no statistics: n1, n2");
    assertFalse(relay.passes("/serving"));
    assertEquals(0, relay.metric("swarmdns_trail_open{node=\"" + last.name() + "\"}"));

    last.start();
    cluster.await("a holder without a leader is used", () -> relay.answers(WWW, "192.0.2.1"));
    cluster.await("n3 attracts queries again", () -> relay.passes("/serving"));
    client.awaitResolved("no-holder");
  }
}

package io.swarmdns.server.it.update;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Sends UPDATEs for a signed zone to a node that does not hold the zone. The first holder receives
/// its copy only after the client has got a response and has made further changes.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by JUnit
class SuspendedHolderIT {
  private static final Name ZONE = Name.fromConstantString("held.test.");
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";

  private TestCluster cluster;
  private TestNode forwarding;
  private Operator owner;
  private SuspendedHolder holder;

  @BeforeAll
  void start(@TempDir Path home) throws Exception {
    cluster = new TestCluster().inProcess();
    var first = cluster.found("n1");
    var nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
    cluster.awaitStable();
    owner = new Operator(first, home);
    owner.run("group spread 1 --copies 2");
    cluster.awaitStable();
    owner.load("held.test", "www A 192.0.2.1\n");
    owner.run("zone move held.test 1");
    owner.run("zone sign held.test");
    owner.run("grant update held.test --from 127.0.0.0/8");
    var keyFile = home.resolve("key");
    Files.writeString(
        keyFile, "key updater { algorithm hmac-sha256; secret \"%s\"; };".formatted(SECRET));
    owner.run("key import " + keyFile);
    cluster.awaitStable();
    var groups =
        JsonParser.parseString(first.ctl("group", "list", "-o", "json").mustSucceed())
            .getAsJsonObject();
    var holders = groups.getAsJsonArray("groups").get(1).getAsJsonObject().get("nodes").toString();
    forwarding =
        nodes.stream().filter(node -> !holders.contains(node.name())).findAny().orElseThrow();
    holder = new SuspendedHolder(forwarding);
  }

  @AfterAll
  void stop() throws IOException {
    cluster.close();
  }

  private static Update add(String label) throws IOException {
    var update = new Update(ZONE);
    update.add(Name.fromString(label, ZONE), Type.A, 60, "192.0.2.7");
    return update;
  }

  private static Update delete(String label) throws IOException {
    var update = new Update(ZONE);
    update.delete(Name.fromString(label, ZONE), Type.A);
    return update;
  }

  private String send(Update update) throws IOException {
    var client = new SimpleResolver(forwarding.dns());
    client.setTCP(true);
    client.setTimeout(TestCluster.TIMEOUT);
    return Rcode.string(client.send(update).getRcode());
  }

  private static String send(DatagramSocket socket, byte[] update) throws IOException {
    socket.send(new DatagramPacket(update, update.length));
    var response = new DatagramPacket(new byte[512], 512);
    socket.receive(response);
    return Rcode.string(response.getData()[3] & 0xf);
  }

  /// Gives the forwarding node a current fence, so that the delayed copy could be applied.
  private void suspendNextCall() throws IOException {
    assertEquals("NOERROR", send(new Update(ZONE)));
    holder.suspendNextCall();
  }

  private boolean has(String label) {
    return owner.run("zone export held.test").lines().anyMatch(line -> line.startsWith(label));
  }

  private void assertLateCopyHasNoEffect(String label) throws IOException {
    boolean before = has(label);
    assertEquals(1, holder.resume(), "delayed copies");
    assertEquals(
        "NOERROR", send(add("after-" + label))); // All holders now have any effect of the copy.
    assertEquals(before, has(label));
  }

  @Test
  void anotherHolderAppliesTheUpdateAndTheLateCopyDoesNotUndoItsReversal() throws IOException {
    suspendNextCall();
    assertEquals("NOERROR", send(add("reverted")));
    assertTrue(has("reverted"));
    owner.run("record list held.test reverted RRSIG", "reverted.held.test.");
    assertEquals("NOERROR", send(delete("reverted")));
    assertFalse(has("reverted"));
    assertLateCopyHasNoEffect("reverted");
  }

  @Test
  void aFailedPrerequisiteIsNotEvaluatedAgain() throws IOException {
    var update = add("conditional");
    update.present(Name.fromString("required", ZONE));
    suspendNextCall();
    assertEquals("NXDOMAIN", send(update));
    assertEquals("NOERROR", send(add("required")));
    assertLateCopyHasNoEffect("conditional");
  }

  @Test
  void anUpdateWithoutEffectDoesNotUndoALaterOne() throws IOException {
    suspendNextCall();
    assertEquals("NOERROR", send(delete("later")));
    assertEquals("NOERROR", send(add("later")));
    assertLateCopyHasNoEffect("later");
  }

  @Test
  void anUpdateWithAnUnknownResultGetsASignedServfail() throws IOException {
    var key = new TSIG(TSIG.HMAC_SHA256, "updater.", SECRET);
    var client = new SimpleResolver(forwarding.dns());
    client.setTSIGKey(key);
    client.setTimeout(TestCluster.TIMEOUT);
    assertEquals(Rcode.NOERROR, client.send(new Update(ZONE)).getRcode());
    holder.breakNextCalls(2);
    var response = client.send(add("unknown"));
    assertEquals(Rcode.SERVFAIL, response.getRcode());
    assertTrue(response.isVerified());
  }

  @Test
  void theLateCopyOfARetransmissionIsNotANewUpdate() throws IOException {
    try (var socket = new DatagramSocket()) {
      socket.connect(forwarding.dns());
      socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
      byte[] update = add("retransmitted").toWire();
      assertEquals("NOERROR", send(socket, update));
      holder.suspendNextCall();
      assertEquals("NOERROR", send(socket, update));
    }
    assertEquals("NOERROR", send(delete("retransmitted")));
    assertLateCopyHasNoEffect("retransmitted");
  }
}

package io.swarmdns.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.Pebble;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/// Obtains certificates from Pebble, and follows the doctor's advice.
final class CertificateIT {
  private static final String CHALLENGE = "_acme-challenge.ns1.acme.test.";

  @TempDir private Path home;

  @Test
  void theCertificateSurvivesAnOutageOfTheCaAndTheLossOfTheLeader() throws Exception {
    Pebble.PROGRAM.assumeInstalled();
    int port = FreePort.choose();
    try (var cluster = new TestCluster().withFastFailover();
        var ca = new Pebble(home)) {
      cluster.configure(
          "api: {enabled: true, addresses: [ADDRESS], tls: always}\ntls: {enabled: true, addresses: ['ADDRESS:%d']}\n"
              .formatted(port));
      var first = cluster.add("n1");
      first.init();
      first.start();
      cluster.awaitStable();
      cluster.inProcess();
      var second = cluster.join(first, "n2");
      var third = cluster.join(first, "n3");
      cluster.awaitStable();
      var leader = cluster.awaitLeader(first);
      var survivor = leader.equals(second) ? third : second;
      var owner = new Operator(survivor, home);
      owner.run("group spread 2");
      owner.load(
          "acme.test --group 1",
          "@ NS ns1\n@ NS outside\noutside A 127.0.0.1\nns1 A "
              + first.address()
              + "\n*.app A 192.0.2.1\n_acme-challenge TXT foreign\n_acme-challenge.www CNAME proof\n");

      owner.load("secret.acme.test --private", "");
      owner.run("zone sign acme.test");
      owner.run("zone set acme.test --protect");
      var request = "certificate request" + ca.options();
      expectRefusals(owner, request);

      request +=
          " --accept-terms --email a@acme.test NS1.acme.test. acme.test *.acme.test www.acme.test";
      owner.expect(1, request, "cannot reach the CA");
      owner.run("status", "the requested TLS certificate could not be obtained");
      try (var secondary = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
        Thread.startVirtualThread(() -> answerAsOutdatedSecondary(secondary));
        owner.run("grant transfer acme.test --from 127.0.0.1");
        owner.run("secondary add 127.0.0.1:" + secondary.getLocalPort());
        owner.expect(
            1,
            "doctor",
            "n3 has a self-signed or expired certificate for: api, tls",
            "lead to no node except n1",
            "www.acme.test NAME_OF_n2 NAME_OF_n3 --accept-terms",
            "refuses NOTIFY for acme.test. from n2",
            "no backups are created",
            "no drill");
        ca.start(survivor, Duration.ofSeconds(15));
        owner.run("certificate renew --no-wait");
        Poll.until(() ->
            survivor.query(CHALLENGE, Type.TXT).filter(records -> !records.isEmpty()).isPresent());
        leader.kill();
        owner.await("secondary remove 127.0.0.1:" + secondary.getLocalPort(), "code=0");
      }
      Poll.until(() ->
          ca.logged("Issued certificate") > 0
              || !owner.run("certificate show -o json").contains("'ordering':true"));
      owner.run("certificate show -o json", "'failure':null");
      assertEquals(1, ca.logged("Added order"));

      var issued = awaitCertificate(survivor, port, "");
      awaitCertificate(survivor, 8081, "");
      awaitCertificate(survivor, port, issued);
      Poll.until(() -> survivor.rcode("proof.acme.test.") == Rcode.NXDOMAIN);
      owner.run("record list acme.test _acme-challenge -o json", "foreign", "'ttl':300");
      ca.stop();
      owner.expect(1, "certificate renew", "cannot reach the CA");
      awaitCertificate(survivor, port, "");
      owner.run("secondary add 127.0.0.1:" + FreePort.choose());
      owner.expect(
          1,
          "doctor",
          "its replacement could not be obtained",
          "does not respond to NOTIFY from " + survivor.name(),
          leader.name() + " did not reply");
      owner.run("certificate remove --yes");
      owner.run("certificate show", "no certificate");
    }
  }

  private static void expectRefusals(Operator owner, String request) {
    Operator.assertHas(owner.node().ctl((request + " acme.test").split(" ")), "--accept-terms");
    Map.of(
            "db.secret.acme.test",
            "--allow-private",
            "elsewhere.example",
            "no public zone",
            "eu.app.acme.test",
            "would hide",
            "192.0.2.1",
            "not a host name")
        .forEach((name, reason) ->
            Operator.assertHas(
                owner.node().ctl((request + " --accept-terms " + name).split(" ")), reason));
    owner.run("certificate show", "no certificate");
  }

  /// Waits until a listener presents another certificate from the CA, and returns it.
  private String awaitCertificate(TestNode node, int port, String previous) throws Exception {
    var served = new AtomicReference<>("");
    Poll.until(() -> {
      served.set(
          new Program("bash", "bash")
              .run(
                  home,
                  List.of(
                      "-c",
                      "openssl s_client -connect %s:%d < /dev/null 2> /dev/null | openssl x509 -noout -issuer -serial -ext subjectAltName"
                          .formatted(node.address(), port)))
              .text());
      return String.valueOf(served.get()).contains("Pebble") && !previous.equals(served.get());
    });
    return Operator.assertHas(served, "DNS:ns1.acme.test", "DNS:*.acme.test");
  }

  /// Refuses NOTIFY and stays at serial 1, which holds up an order.
  private static void answerAsOutdatedSecondary(DatagramSocket socket) {
    try {
      while (true) {
        var packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        var message = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
        var header = message.getHeader();
        header.setFlag(Flags.QR);
        header.setFlag(Flags.AA);
        header.setRcode(header.getOpcode() == Opcode.NOTIFY ? Rcode.REFUSED : Rcode.NOERROR);
        message.addRecord(
            new SOARecord(
                message.getQuestion().getName(), DClass.IN, 1, Name.root, Name.root, 1, 1, 1, 1, 1),
            Section.ANSWER);
        packet.setData(message.toWire());
        socket.send(packet);
      }
    } catch (IOException e) {
      assertTrue(socket.isClosed(), e::toString);
    }
  }
}

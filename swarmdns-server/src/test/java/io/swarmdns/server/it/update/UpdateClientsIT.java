package io.swarmdns.server.it.update;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.SignedUpdate;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.OpenTofu;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.testkit.wire.UdpClient;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Runs OpenTofu and Ansible, imitates the UPDATE messages of other third-party clients, and checks
/// the log messages about misconfigured clients.
final class UpdateClientsIT {
  private static final String ZONE = "dynamic.example.";
  private static final String KEY = "client.example.";
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";
  private static final TSIG SIGNER = new TSIG(TSIG.HMAC_SHA256, KEY, SECRET);

  /// The number of A records that nearly fills a message of 64 KB.
  private static final int MANY = 2_000;

  /// The number of changes that external-dns sends in one datagram.
  private static final int CHANGES = 50;

  private static final Program ANSIBLE = new Program("ansible", "ansible");

  private static final String TOFU_ZONE = "tofu.example.";

  /// One resource of each type that the provider has. The argument is a digit in all their data.
  private static final String TOFU_RESOURCES =
      """
      locals {
        zone = "tofu.example."
        n    = %d
      }
      resource "dns_a_record_set" "www" {
        zone      = local.zone
        name      = "www"
        addresses = ["192.0.2.${local.n}", "192.0.2.80"]
      }
      resource "dns_aaaa_record_set" "www" {
        zone      = local.zone
        name      = "www"
        addresses = ["2001:db8::${local.n}"]
      }
      resource "dns_cname_record" "shop" {
        zone  = local.zone
        name  = "shop"
        cname = "shop${local.n}.example.net."
      }
      resource "dns_mx_record_set" "apex" {
        zone = local.zone
        mx {
          preference = 10
          exchange   = "mail${local.n}.example.net."
        }
      }
      resource "dns_ns_record_set" "child" {
        zone        = local.zone
        name        = "child"
        nameservers = ["ns${local.n}.example.net."]
      }
      resource "dns_ptr_record" "printer" {
        zone = local.zone
        name = "printer"
        ptr  = "printer${local.n}.example.net."
      }
      resource "dns_srv_record_set" "sip" {
        zone = local.zone
        name = "_sip._tcp"
        srv {
          priority = 10
          weight   = 1
          port     = 5060
          target   = "sip${local.n}.example.net."
        }
      }
      resource "dns_txt_record_set" "apex" {
        zone = local.zone
        txt  = ["version ${local.n}"]
      }
      """;

  private static TestCluster cluster;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.add("n1");
    Files.createDirectories(node.configuration().resolveSibling("zones"));
    node.start();
    cluster.await("the node accepts admin calls", () -> node.ctl("key", "list").code() == 0);
    var key = node.configuration().resolveSibling("client.key");
    Files.writeString(
        key, "key \"" + KEY + "\" { algorithm hmac-sha256; secret \"" + SECRET + "\"; };");
    node.ctl("key", "import", key.toString()).mustSucceed();
    node.ctl("zone", "create", ZONE, "--ns", "ns.example.net.").mustSucceed();
    node.ctl("grant", "update", ZONE, "--key", KEY).mustSucceed();
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  private static Name name(String owner) throws IOException {
    return new Name(owner, Name.fromString(ZONE));
  }

  private static Update update() throws IOException {
    return new Update(Name.fromString(ZONE));
  }

  private void assertRcode(int rcode, Update update, TSIG key) throws IOException {
    assertEquals(Rcode.string(rcode), Rcode.string(new SignedUpdate(update, key).send(node.dns())));
  }

  private void assertRcode(int rcode, Update update) throws IOException {
    assertRcode(rcode, update, SIGNER);
  }

  private void awaitLogLine(String text) throws Exception {
    cluster.await("the log contains: " + text, () -> node.logTail().contains(text));
  }

  @Test
  void openTofuCreatesChangesAndDestroysRecordsInAProtectedZone(@TempDir Path directory)
      throws Exception {
    OpenTofu.PROGRAM.assumeInstalled();
    node.ctl("zone", "create", TOFU_ZONE, "--ns", "ns.example.net.").mustSucceed();
    node.ctl("grant", "update", TOFU_ZONE, "--key", KEY).mustSucceed();
    node.ctl("zone", "set", TOFU_ZONE, "--protect", "--controller-key", KEY).mustSucceed();
    var tofu = OpenTofu.initialize(directory, node.dns(), new OpenTofu.TsigKey(KEY, SECRET));
    tofu.setTimeout(Poll.TIMEOUT);

    assertPrints("8 added, 0 changed, 0 destroyed", tofu.apply(TOFU_RESOURCES.formatted(1)));
    assertEquals(List.of("192.0.2.1", "192.0.2.80"), addresses("www." + TOFU_ZONE));

    assertPrints("0 added, 8 changed, 0 destroyed", tofu.apply(TOFU_RESOURCES.formatted(2)));
    assertEquals(List.of("192.0.2.2", "192.0.2.80"), addresses("www." + TOFU_ZONE));
    assertPrints("No changes.", tofu.plan());

    assertPrints("8 destroyed", tofu.destroy());
    for (var owner : List.of("www", "shop", "child", "printer", "_sip._tcp")) {
      assertEquals(Rcode.NXDOMAIN, node.rcode(owner + "." + TOFU_ZONE), owner);
    }
    assertEquals(List.of(), node.query(TOFU_ZONE, Type.MX).orElseThrow());
    assertEquals(List.of(), node.query(TOFU_ZONE, Type.TXT).orElseThrow());
  }

  @Test
  @Tag("long")
  void ansibleChangesARecordOnlyIfItDiffers(@TempDir Path home) throws Exception {
    ANSIBLE.assumeInstalled();
    var file = home.resolve("ansible.key");
    Files.writeString(file, "hmac-sha256:ansible:" + SECRET);
    node.ctl("key", "import", file.toString()).mustSucceed();
    node.ctl("grant", "update", ZONE, "--key", "ansible", "--name", "play", "--type", "A")
        .mustSucceed();

    assertPrints("\"changed\": true", runAnsible(home, "value=192.0.2.1"));
    assertEquals(List.of("192.0.2.1"), addresses("play." + ZONE));

    assertPrints("\"changed\": true", runAnsible(home, "value=192.0.2.2,192.0.2.3"));
    assertEquals(List.of("192.0.2.2", "192.0.2.3"), addresses("play." + ZONE));
    assertPrints("\"changed\": false", runAnsible(home, "value=192.0.2.2,192.0.2.3"));

    assertPrints("\"changed\": true", runAnsible(home, "state=absent"));
    assertEquals(Rcode.NXDOMAIN, node.rcode("play." + ZONE));
    assertPrints("\"changed\": false", runAnsible(home, "state=absent"));
  }

  /// Runs the nsupdate module, which has to find the zone of the record by itself.
  private static Program.Result runAnsible(Path home, String state) throws Exception {
    var options =
        "server=%s port=%d key_name=ansible key_algorithm=hmac-sha256 key_secret=%s record=play.%s %s"
            .formatted(node.address(), node.dns().getPort(), SECRET, ZONE, state);
    var command =
        List.of(
            "LC_ALL=C.UTF-8",
            "ANSIBLE_HOME=" + home,
            "ANSIBLE_REMOTE_TMP=" + home,
            ANSIBLE.path(),
            "localhost",
            "--connection=local",
            "--module-name=community.general.nsupdate",
            "--args=" + options);
    return new Program("env", "coreutils").run(home, command);
  }

  private static void assertPrints(String expected, Program.Result result) throws IOException {
    assertTrue(result.mustSucceed().contains(expected), result.text());
  }

  private static List<String> addresses(String owner) throws IOException {
    return node.query(owner, Type.A).orElseThrow().stream().sorted().toList();
  }

  @Test
  void updatesOfCommonClientsAreAccepted() throws Exception {
    manyChangesComeInOneMessage();
    manyChangesComeInOneDatagram();
    dhcidPrerequisitesProtectALeasedName();
  }

  /// Imitates octoDNS and nsupdate.
  private void manyChangesComeInOneMessage() throws Exception {
    var update = update();
    for (int i = 0; i < MANY; i++) {
      update.add(name("host" + i), Type.A, 60, "192.0.2.1");
    }
    assertRcode(Rcode.NOERROR, update);
    assertTrue(node.answers("host" + (MANY - 1) + "." + ZONE, "192.0.2.1"));
  }

  /// Imitates external-dns, which adds a TXT ownership record for each name.
  private void manyChangesComeInOneDatagram() throws Exception {
    var update = update();
    for (int i = 0; i < CHANGES; i++) {
      update.add(name("a-app" + i + ".k8s"), Type.TXT, 0, "\"" + "heritage=".repeat(16) + "\"");
    }
    SIGNER.apply(update, null);
    try (var client = new UdpClient(node.dns(), Duration.ofSeconds(10), 1)) {
      var answer = client.query(update.toWire());
      assertEquals(Rcode.NOERROR, new Message(answer.orElseThrow()).getRcode());
    }
  }

  /// Imitates Kea and ISC dhcpd, which record the holder of a name in a DHCID record (RFC 4703).
  private void dhcidPrerequisitesProtectALeasedName() throws Exception {
    var laptop = name("laptop");
    var first = dhcid(laptop, 1);
    assertRcode(Rcode.NOERROR, newLease(laptop, first, "192.0.2.20"));
    assertRcode(Rcode.YXDOMAIN, newLease(laptop, first, "192.0.2.21"));
    assertRcode(Rcode.NOERROR, renewedLease(laptop, first, "192.0.2.21"));
    assertRcode(Rcode.NXRRSET, renewedLease(laptop, dhcid(laptop, 2), "192.0.2.22"));
    assertTrue(node.answers(laptop.toString(), "192.0.2.21"));
    var over = update();
    over.present(first);
    over.absent(laptop, Type.A);
    over.delete(laptop);
    assertRcode(Rcode.YXRRSET, over);
  }

  private static Record dhcid(Name owner, int client) {
    byte[] data = HexFormat.of().parseHex("000101" + ("0" + client).repeat(32));
    return Record.newRecord(owner, Type.DHCID, DClass.IN, 0, data);
  }

  private static Update newLease(Name owner, Record client, String address) throws IOException {
    var update = update();
    update.absent(owner);
    update.add(owner, Type.A, 60, address);
    update.add(client);
    return update;
  }

  private static Update renewedLease(Name owner, Record client, String address) throws IOException {
    var update = update();
    update.present(client);
    update.delete(owner, Type.A);
    update.add(owner, Type.A, 60, address);
    return update;
  }

  /// Imitates Ansible's nsupdate module, which first tests whether the record exists.
  @Test
  void aKeyWithANarrowGrantMaySendOnlyPrerequisites() throws Exception {
    var file = node.configuration().resolveSibling("narrow.key");
    Files.writeString(file, "hmac-sha256:narrow:" + SECRET);
    node.ctl("key", "import", file.toString()).mustSucceed();
    node.ctl("grant", "update", ZONE, "--key", "narrow", "--name", "app", "--type", "A")
        .mustSucceed();

    var probe = update();
    probe.present(name("app"), Type.A);
    assertRcode(Rcode.NXRRSET, probe, new TSIG(TSIG.HMAC_SHA256, "narrow.", SECRET));
  }

  @Test
  void onlyAUdpRetransmissionOfTheLastChangeRepeatsItsResult() throws Exception {
    var owner = name("flip");
    var add = newLease(owner, dhcid(owner, 1), "192.0.2.5");
    var overTcp = new SignedUpdate(add, SIGNER);
    try (var socket = new DatagramSocket()) {
      socket.connect(node.dns());
      socket.setSoTimeout((int) Poll.TIMEOUT.toMillis());
      for (int round = 0; round < 2; round++) {
        assertEquals(Rcode.NOERROR, overTcp.send(node.dns()));
        assertEquals(Rcode.YXDOMAIN, overTcp.send(node.dns()));
        delete(owner);

        assertEquals(List.of(Rcode.NOERROR, Rcode.NOERROR), send(socket, add, 2));
        assertEquals(List.of(Rcode.NOERROR), send(socket, add, 1));
        assertTrue(node.answers(owner.toString(), "192.0.2.5"));
        delete(owner);
      }
    }
  }

  private void delete(Name owner) throws IOException {
    var update = update();
    update.present(owner);
    update.delete(owner);
    assertRcode(Rcode.NOERROR, update);
  }

  /// Sends copies of a message without waiting in between, and returns the RCODEs.
  private static List<Integer> send(DatagramSocket socket, Message message, int copies)
      throws IOException {
    byte[] wire = message.toWire();
    for (int i = 0; i < copies; i++) {
      socket.send(new DatagramPacket(wire, wire.length));
    }
    var rcodes = new ArrayList<Integer>();
    while (rcodes.size() < copies) {
      var response = new DatagramPacket(new byte[512], 512);
      socket.receive(response);
      rcodes.add(response.getData()[3] & 15);
    }
    return rcodes;
  }

  @Test
  void anUnknownEdnsVersionGetsBadvers() throws Exception {
    var update = update();
    update.add(name("edns"), Type.A, 60, "192.0.2.1");
    update.addRecord(new OPTRecord(1232, 0, 1), Section.ADDITIONAL);
    SIGNER.apply(update, null);
    try (var client = new UdpClient(node.dns(), Poll.TIMEOUT, 1)) {
      assertEquals(
          Rcode.BADVERS, new Message(client.query(update.toWire()).orElseThrow()).getRcode());
    }
    assertEquals(Rcode.NXDOMAIN, node.rcode("edns." + ZONE));
  }

  private static Update ordinary() throws IOException {
    var update = update();
    update.add(name("www"), Type.A, 60, "192.0.2.1");
    return update;
  }

  /// TSIG failures are logged at most once in ten seconds, so only the first is checked in the log.
  @Test
  void theLogExplainsRejectedUpdatesOfMisconfiguredClients() throws Exception {
    var late = Clock.fixed(Instant.now().minusSeconds(400), ZoneOffset.UTC);
    var secret = new SecretKeySpec(Base64.getDecoder().decode(SECRET), "HmacSHA256");
    var behind = new TSIG(TSIG.HMAC_SHA256, Name.fromString(KEY), secret, late);
    assertRcode(Rcode.NOTAUTH, ordinary(), behind);
    awaitLogLine("s behind");
    assertRcode(Rcode.NOTAUTH, ordinary(), new TSIG(TSIG.HMAC_SHA512, KEY, SECRET));

    var withoutZone = update();
    withoutZone.removeAllRecords(Section.QUESTION);
    assertRcode(Rcode.FORMERR, withoutZone);

    var elsewhere = new Update(name("www"));
    elsewhere.add(new Name("x", name("www")), Type.A, 60, "192.0.2.1");
    assertRcode(Rcode.NOTAUTH, elsewhere);
    awaitLogLine("the name is in zone " + ZONE);
    var notOurs = new Update(Name.fromString("example.net."));
    notOurs.add(Name.fromString("www.example.net."), Type.A, 60, "192.0.2.1");
    assertRcode(Rcode.REFUSED, notOurs);
    awaitLogLine("(REFUSED): no grant allows");
    var beside = update();
    beside.add(name("@"), Type.CNAME, 60, "www.example.net.");
    assertRcode(Rcode.NOERROR, beside);
    awaitLogLine("such as a CNAME at a name with other records");
  }
}

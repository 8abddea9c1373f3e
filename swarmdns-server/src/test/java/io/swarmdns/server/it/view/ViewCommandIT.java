package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.ScriptedResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Tests `swarmctl view`, `swarmctl explain` and ALIAS records in views on one node. Each test uses
/// its own views and zones.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ViewCommandIT {
  private TestCluster cluster;
  private TestNode node;
  private ScriptedResolver resolver;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
    resolver = new ScriptedResolver(new InetSocketAddress(node.address(), TestNode.RESOLVER_PORT));
  }

  @AfterAll
  void stop() throws Exception {
    resolver.close();
    cluster.close();
  }

  private String run(String line) {
    var result = node.ctl(line.split(" "));
    result.mustSucceed();
    return result.text();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void assertFails(int code, String part, String line) {
    var result = node.ctl(line.split(" "));
    assertEquals(code, result.code(), result.text());
    assertContains(part, result.text());
  }

  @Test
  void theClientsKeepTheOrderOfTheCommandLine(@TempDir Path directory) throws Exception {
    run("key create order-key");
    var file =
        Files.writeString(
            directory.resolve("nets"), "# lab\n10.2.0.0/16 key Order-Key\n\n! 10.2.0.0/16\n");
    run(
        "view create order --from !10.1.0.0/16 --from-file %s --not-from 10.3.0.1 --from 10.0.0.0/8 --key order-key --no-inherit"
            .formatted(file));
    assertContains(
        "\"clients\":[\"!10.1.0.0/16\",\"10.2.0.0/16 key order-key.\",\"!10.2.0.0/16\","
            + "\"!10.3.0.1/32\",\"10.0.0.0/8\",\"key order-key.\"],\"local\":[],\"inherit\":false",
        run("view show order -o json"));
    assertContains("view order created: sort key", run("audit"));
    assertFails(3, "still used by view order", "key delete order-key --yes");

    assertContains(
        "\"clients\":[\"!key order-key.\",\"10.0.0.0/8\"],\"local\":[\"192.0.2.53/32\"],\"inherit\":true",
        run(
            "view set order --key !order-key --from 10.0.0.0/8 --local 192.0.2.53 --inherit -o json"));
    run("view delete order");
  }

  @Test
  void invalidInputIsRejected() {
    assertFails(2, "specify the view's clients", "view create bad");
    assertFails(2, "write 10.0.0.0/8", "view create bad --from 10.0.0.1/8");
    assertFails(2, "is not valid", "view create bad --not-from !any");
    assertFails(3, "not a valid view name", "view create Bad --from any");
    assertFails(3, "TSIG key none. not found", "view create bad --key none");
    assertFails(3, "view none not found", "view create bad --from any --before none");
    assertFails(3, "its own zone", "view create bad --from any --reference a.test..bad");
    assertFails(3, "view bad not found", "view show bad");
  }

  @Test
  void anExclusionAfterAWiderNetworkGetsAWarning() {
    assertContains(
        "'!10.9.1.0/24' has no effect, because '10.9.0.0/16' matches first",
        run("view create late --from 10.9.0.0/16 --not-from 10.9.1.0/24"));
    run("view delete late");
  }

  @Test
  void aViewThatIsInUseCannotBeDeleted() {
    run("view create used --from 192.0.2.1");
    run("zone create used.test --view used --ns ns.example.net.");
    assertFails(3, "it holds used.test..used", "view delete used --force");
    run("zone delete used.test --view used --yes");

    assertContains(
        "used.test..used does not exist",
        run("view create user --from 192.0.2.2 --reference used.test..used"));
    assertFails(3, "other views refer to its zones: user", "view delete used --force");
    run("view set user --remove-reference used.test..used");
    run("view delete used");
    run("view delete user");
  }

  private void createZone(String zone, String... records) {
    run("zone create " + zone + " --ns ns.example.net.");
    for (var record : records) {
      run("record set " + zone.split(" ", -1)[0] + " " + record);
    }
  }

  private List<String> addresses(String client, String name) throws IOException {
    var stub = new SimpleResolver(node.dns());
    stub.setLocalAddress(InetAddress.ofLiteral(client));
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
    return stub.send(query).getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
  }

  private void awaitAddresses(String client, String name, String... expected) throws Exception {
    cluster.await(
        name + " has " + List.of(expected) + " for " + client,
        () -> addresses(client, name).equals(List.of(expected)));
  }

  @Test
  void explainNamesTheViewAndTheZoneThatAnswer() throws Exception {
    run("view create shown --from 127.1.0.0/16");
    createZone("shown.test", "www.corp A 192.0.2.1");
    createZone("shown.test..shown", "www.corp A 192.0.2.2");
    createZone("corp.shown.test --private", "www A 192.0.2.3");
    run("grant query corp.shown.test --from 127.1.1.0/24");
    var explain = "explain www.corp.shown.test -o json --client ";

    awaitAddresses("127.0.0.1", "www.corp.shown.test.", "192.0.2.1");
    assertContains(
        "\"view\":null,\"zone\":\"shown.test.\",\"skipped\":[\"private zone corp.shown.test. is skipped: no grant",
        run(explain + "127.0.0.1"));
    awaitAddresses("127.1.0.1", "www.corp.shown.test.", "192.0.2.2");
    assertContains("\"view\":\"shown\",\"zone\":\"shown.test..shown\"", run(explain + "127.1.0.1"));
    assertContains("\"zone\":\"shown.test..shown\"", run(explain + "127.0.0.1 --view shown"));
    awaitAddresses("127.1.1.1", "www.corp.shown.test.", "192.0.2.3");
    assertContains("\"zone\":\"corp.shown.test.\",\"skipped\":[]", run(explain + "127.1.1.1"));
  }

  @Test
  void anAliasInAViewUsesThePoolsAndTargetsOfThatView() throws Exception {
    run("view create inner --from 127.2.0.0/16");
    createZone("target.test", "lb A 192.0.2.1");
    createZone("target.test..inner");
    run("pool create own --zone target.test --view inner --target 10.0.0.1");
    run("record set target.test..inner lb POOL own");
    createZone("outer.test", "@ ALIAS lb.target.test.");
    createZone("inner.test..inner", "@ ALIAS lb.target.test.");

    awaitAddresses("127.2.0.1", "inner.test.", "10.0.0.1");
    awaitAddresses("127.0.0.1", "outer.test.", "192.0.2.1");
    assertContains("POOL own", run("explain lb.target.test --client 127.2.0.1"));
    assertFails(
        3,
        "lb.target.test. in zone target.test..inner",
        "pool delete own --zone target.test..inner");
  }

  @Test
  void anAliasLosesTheAddressesOfATargetThatBecomesPrivate() throws Exception {
    resolver.respond("lb.later.test. A", Rcode.NOERROR, "lb.later.test. 9 A 192.0.2.9");
    run("pool create later --target 192.0.2.8");
    createZone("later.test", "lb POOL later", "@ ALIAS lb.later.test.");
    createZone("public.test", "@ ALIAS lb.later.test.");
    awaitAddresses("127.0.0.1", "public.test.", "192.0.2.8");

    run("zone set later.test --private");
    run("grant query later.test --from 127.0.0.0/8");
    run("pool set later --target 192.0.2.7");
    awaitAddresses("127.0.0.1", "later.test.", "192.0.2.7");
    awaitAddresses("127.0.0.1", "public.test.");
    cluster.await("a warning", () -> run("status").contains("in the private zone later.test."));

    run("zone set later.test --public --yes");
    awaitAddresses("127.0.0.1", "public.test.", "192.0.2.7");
  }

  @Test
  @Tag("long")
  void anAliasRejectsInternalAddressesThatAResolverMayHaveFromAView() throws Exception {
    run("view create split --from 127.3.0.0/16");
    createZone("split.test..split");
    resolver.respond("in.split.test. A", Rcode.NOERROR, "in.split.test. 9 A 10.0.0.1");
    resolver.respond("out.split.test. A", Rcode.NOERROR, "out.split.test. 9 A 192.0.2.1");
    createZone("via.test", "in ALIAS in.split.test.", "out ALIAS out.split.test.");

    awaitAddresses("127.0.0.1", "out.via.test.", "192.0.2.1");
    cluster.await(
        "a warning", () -> run("status").contains("may come from zone split.test..split"));
    assertEquals(List.of(), addresses("127.0.0.1", "in.via.test."));
    run("zone delete via.test --yes");
  }

  @Test
  @Tag("long")
  void aZoneThatBecomesPrivateLosesItsBootstrappingSignal(@TempDir Path directory)
      throws Exception {
    var text = "$TTL 1\n@ SOA ns.example.net. host 1 60 1 600 1\n@ NS ns.example.net.\nns A ";
    var file = Files.writeString(directory.resolve("zone"), text + node.address());
    run("dnssec policy default --key-ttl 1 --propagation 1 --bootstrap true");
    for (var zone : List.of("example.net", "boot.test")) {
      run("zone import " + zone + " " + file);
      run("zone sign " + zone);
    }
    var signal = "_dsboot.boot.test._signal.ns.example.net.";
    cluster.await(
        "the signal is published", () -> !node.query(signal, Type.CDS).orElse(List.of()).isEmpty());

    run("zone set boot.test --private");
    cluster.await("the signal is withdrawn", () -> node.rcode(signal) == Rcode.NXDOMAIN);
  }
}

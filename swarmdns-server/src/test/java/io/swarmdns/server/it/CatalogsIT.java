package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.testkit.peer.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;

/// BIND, Knot and PowerDNS have the zones that a catalog of this swarm lists, whoever leads.
final class CatalogsIT {
  private static final String CATALOG = "catalog.example";
  private static final String KEY = "transfer.example";
  private static final List<PastedPeer.Kind> CONSUMERS =
      List.of(PastedPeer.Kind.bind, PastedPeer.Kind.knot, PastedPeer.Kind.pdns);
  private static final Pattern SECRET = Pattern.compile("secret \"([^\"]+)\"");

  @TempDir Path directory;
  private final List<RunningServer> consumers = new ArrayList<>();

  private static int rcode(Daemon node, TSIG key) throws IOException {
    var resolver = new SimpleResolver(node.nameServer());
    resolver.setTSIGKey(key);
    var question = Record.newRecord(Name.fromString(CATALOG + "."), Type.SOA, DClass.IN);
    return resolver.send(Message.newQuery(question)).getRcode();
  }

  private static void create(Daemon node, String zone) throws Exception {
    node.ctl("zone", "create", zone, "--ns", "ns1.example.net.").mustSucceed();
  }

  private boolean allHave(String zone) throws IOException {
    for (var consumer : consumers) {
      if (!PastedConfigurationIT.has(consumer.address(), zone)) {
        return false;
      }
    }
    return true;
  }

  private boolean noneHas(String zone) throws IOException {
    for (var consumer : consumers) {
      if (PastedConfigurationIT.has(consumer.address(), zone)) {
        return false;
      }
    }
    return true;
  }

  @Test
  void othersHaveWhatTheCatalogListsWhoeverLeads() throws Exception {
    try (var swarm = new Daemons()) {
      var first = swarm.found("n1");
      var second = swarm.join(first, "n2");
      var third = swarm.join(first, "n3");
      swarm.until("all are ready", () -> second.isReady() && third.isReady());
      offer(swarm, first);
      for (var kind : CONSUMERS) {
        kind.program().assumeInstalled();
        consumers.add(PastedPeer.start(kind, first, KEY, directory, CATALOG));
      }
      swarm.until("they have the first zone", () -> allHave("one.org"));

      var leader = swarm.named(swarm.leader(first));
      leader.kill();
      var left = leader == first ? second : first;
      create(left, "two.org");
      left.ctl("zone", "delete", "one.org", "--yes").mustSucceed();
      swarm.until("they have the second zone", () -> allHave("two.org"));
      swarm.until("the first is gone", () -> noneHas("one.org"));
      assertTrue(noneHas("one.net"));
    } finally {
      consumers.forEach(RunningServer::close);
    }
  }

  /// Makes the catalog, which only those see who may transfer it.
  private static void offer(Daemons swarm, Daemon node) throws Exception {
    swarm.until(
        "every node knows catalogs",
        () -> node.ctl("catalog", "create", CATALOG, "--zone", "org").code() == 0);
    var secret = SECRET.matcher(node.ctl("key", "create", KEY).mustSucceed());
    assertTrue(secret.find());
    node.ctl("grant", "transfer", "--all-zones", "--key", KEY).mustSucceed();
    create(node, "one.org");
    create(node, "one.net");
    swarm.until("the catalog is there", () -> node.ctl("zone", "show", CATALOG).code() == 0);
    assertEquals(Rcode.REFUSED, node.rcode(CATALOG + "."));
    var key = new TSIG(TSIG.HMAC_SHA256, KEY + ".", secret.group(1));
    assertEquals(Rcode.NOERROR, rcode(node, key));
    var edit = node.ctl("record", "set", CATALOG, "a", "A", "192.0.2.1");
    assertFalse(edit.code() == 0);
    assertTrue(edit.text().contains("keeps up to date"), edit.text());
    // PowerDNS asks for the listed zones without the key.
    node.ctl("grant", "transfer", "org", "--from", "127.0.0.1").mustSucceed();
  }
}

package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Tests that zones keep their view and their privacy through moves, restarts and restores.
@Tag("long")
class ViewRestoreIT {
  private static final String OFFICE = "127.77.0.1";
  private static final String LAB = "127.77.0.2";
  private static final String OUTSIDE = "127.77.0.3";

  @TempDir private Path directory;

  @SuppressWarnings("NullAway.Init") // set when the test has founded its cluster
  private TestNode node;

  private Result attempt(String command) {
    return node.ctl(command.replace("DIR", directory.toString()).split(" ", -1));
  }

  private String run(String command) {
    return attempt(command).mustSucceed();
  }

  private List<String> addresses(String client, String name) throws IOException {
    var resolver = new SimpleResolver(node.dns());
    resolver.setLocalAddress(new InetSocketAddress(client, 0));
    var question = Record.newRecord(Name.fromString(name + "."), Type.A, DClass.IN);
    return resolver.send(Message.newQuery(question)).getSection(Section.ANSWER).stream()
        .map(Record::rdataToString)
        .toList();
  }

  private void awaitAnswer(TestCluster cluster, String client, String name, String address)
      throws Exception {
    cluster.await(
        client + " gets " + address + " for " + name,
        () -> node.isReady() && addresses(client, name).equals(List.of(address)));
  }

  private void assertServed(TestCluster cluster) throws Exception {
    awaitAnswer(cluster, OUTSIDE, "www.example.org", "192.0.2.1");
    awaitAnswer(cluster, OFFICE, "www.example.org", "10.0.0.1");
    awaitAnswer(cluster, LAB, "www.example.org", "10.0.0.2");
    awaitAnswer(cluster, OFFICE, "www.corp.test", "10.0.0.3");
    assertEquals(List.of(), addresses(OUTSIDE, "www.corp.test"));
  }

  private void createZones() {
    run("group spread 1 --copies 1");
    run("view create office --from " + OFFICE);
    run("view create lab --from " + LAB);
    for (var zone : List.of("example.org", "example.org..office", "corp.test")) {
      run("zone create " + zone + " --ns ns.example.net --group 0");
    }
    run("zone create example.org..lab --ns ns.example.net");
    run("record set example.org www A 192.0.2.1");
    run("record set example.org..office www A 10.0.0.1");
    run("record set example.org..lab www A 10.0.0.2");
    run("record set corp.test www A 10.0.0.3");
    run("grant query corp.test --from " + OFFICE);
    run("backup keygen DIR/alice");
    run("backup recipients add alice DIR/alice.pub");
  }

  private Instant backUp() {
    run("backup now --wait 60s");
    return Instant.now();
  }

  @Test
  void zonesKeepTheirViewAndTheirPrivacy() throws Exception {
    try (var cluster = new TestCluster(_ -> "default", List.of()).inProcessExcept("n1")) {
      node = cluster.found("n1");
      Files.createDirectories(node.sharedVault());
      createZones();
      var whilePublic = backUp();
      run("zone set corp.test --private");
      for (var zone : List.of("example.org..office", "corp.test")) {
        run("zone move " + zone + " 1");
      }
      assertServed(cluster);
      assertTrue(run("zone show example.org -o json").contains("\"group\":0"));

      node.stop();
      node.start();
      assertServed(cluster);

      restoreZones(cluster, whilePublic, backUp());
      backUp();
      assertTrue(run("backup drill --key DIR/alice.key").contains("good"));

      var vault = node.vault().toString();
      var key = directory.resolve("alice.key");
      node.stop();
      for (var options : List.of(List.<String>of(), List.of("--until", "" + whilePublic))) {
        node = cluster.add("restored" + options.size());
        node.restore(vault, key, options.toArray(String[]::new)).mustSucceed();
        node.start();
        assertServed(cluster);
        node.stop();
      }
    }
  }

  private void restoreZones(TestCluster cluster, Instant whilePublic, Instant saved)
      throws Exception {
    var restore = "backup restore --key DIR/alice.key --yes --until ";
    for (var zone : List.of("example.org..office", "example.org..lab", "corp.test")) {
      run("zone delete " + zone + " --yes");
    }
    run("view delete office");
    var withoutView = attempt(restore + saved + " --zone example.org --view office").text();
    assertTrue(withoutView.contains("swarmctl view create office"), withoutView);

    run("view create office --from " + OFFICE);
    run(restore + saved + " --zone example.org --view office");
    run(restore + saved + " --zone example.org..lab");
    run(restore + saved + " --zone corp.test");
    assertServed(cluster);

    run(restore + whilePublic + " --zone corp.test --as copy.test");
    assertTrue(run("zone list copy").contains("private"));
    run(restore + saved + " --zone example.org..office --as old.test");
    awaitAnswer(cluster, OFFICE, "www.old.test", "10.0.0.1");
    assertEquals(List.of(), addresses(OUTSIDE, "www.old.test"));
  }
}

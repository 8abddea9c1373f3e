package io.swarmdns.server.it.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the zone commands of `swarmctl` on zones that share their origin with a public zone.
class ViewCommandsIT {
  private static final String OFFICE = "example.org..office";

  @TempDir private Path directory;

  @SuppressWarnings("NullAway.Init") // set when the test has founded its cluster
  private TestNode node;

  private Result attempt(String command) {
    return node.ctl(command.replace("DIR", directory.toString()).split(" ", -1));
  }

  private String run(String command) {
    return attempt(command).mustSucceed();
  }

  private String inOffice(String command) {
    return run(command + " --view office");
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  private List<String> otherZones() {
    return List.of(
        run("zone export example.org"),
        run("zone history example.org"),
        run("zone export example.org..lab"),
        run("zone history example.org..lab"));
  }

  @Test
  void commandsInAViewLeaveTheOtherViewsUntouched() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      node = cluster.found("n1");
      run("view create office --from 10.1.0.0/16");
      run("view create lab --from 10.2.0.0/16");
      run("zone create example.org --ns ns.example.net");
      run("zone create example.org..lab --ns ns.example.net");
      var before = otherZones();
      assertContains(attempt("zone show " + OFFICE).text(), "zone create " + OFFICE);
      inOffice("zone create example.org --ns ns.example.net");

      editRecords();
      exportAndApply();
      deleteAndUndelete();
      sign(cluster);

      assertEquals(before, otherZones());
      assertNotEquals(0, attempt("dnssec status example.org").code());
      run("zone sign example.org");
      assertContains(
          attempt("dnssec import-response example.org DIR/response").text(),
          "is for a different zone, " + OFFICE);
      keepPrivateZonesPrivate();
    }
  }

  private void editRecords() throws Exception {
    var edit = inOffice("record set example.org www.example.org A 10.0.0.1");
    assertContains(edit, "to undo: swarmctl zone undo " + OFFICE + " 2");
    inOffice("record add --zones * www A 10.0.0.2 --yes");
    inOffice("record set example.org www --ttl 77");
    inOffice("record rename example.org www web");
    Files.writeString(directory.resolve("batch"), "add @ MX 10 web\ndelete web A 10.0.0.1\n");
    inOffice("record batch example.org DIR/batch");
    inOffice("zone edit example.org --contact office@example.net");
    inOffice("record delete example.org @ MX");
    inOffice("zone rollback example.org --yes");

    assertContains(inOffice("record list example.org @ MX"), "10 web.example.org.");
    assertContains(inOffice("record get example.org web"), "77");
    assertContains(inOffice("record search 10.0.0.2"), OFFICE);
    assertFalse(run("record search 10.0.0.2 --view lab").contains(OFFICE));
    assertContains(inOffice("zone diff example.org"), "+example.org.");
    assertContains(inOffice("zone history example.org web A"), "edited");
    assertContains(inOffice("audit --zone example.org"), "changed " + OFFICE + ": ");
  }

  private void exportAndApply() throws Exception {
    inOffice("zone export --all DIR/zones");
    var file = directory.resolve("zones/" + OFFICE + ".zone");
    Files.writeString(file, Files.readString(file).replace("10.0.0.2", "10.0.0.3"));

    assertContains(run("apply DIR/zones --yes"), "zone undo " + OFFICE);
    assertContains(inOffice("record list example.org web"), "10.0.0.3");
  }

  private void deleteAndUndelete() {
    assertContains(inOffice("zone delete example.org --yes"), "zone undelete " + OFFICE);
    assertEquals("no zones\n", inOffice("zone list"));
    assertContains(inOffice("zone list --deleted"), OFFICE);
    inOffice("zone undelete example.org");
    assertContains(run("zone list"), OFFICE);
  }

  private void sign(TestCluster cluster) throws Exception {
    inOffice("zone sign example.org");
    cluster.await(
        "the zone is signed",
        () -> inOffice("record list example.org @ DNSKEY").contains("DNSKEY"));
    assertContains(inOffice("dnssec status"), OFFICE);
    assertContains(inOffice("dnssec export example.org DIR/keys"), "keys/office/Kexample.org.+");

    var sum =
        inOffice("dnssec request example.org DIR/request --days 20")
            .split("CHECKSUM: +|\nnext", -1)[1];
    var signed = run("dnssec sign-request DIR/request DIR/response --new-key DIR/ksk");
    assertContains(signed, sum);
    assertContains(signed, "ksk/office/Kexample.org.+");
    assertContains(signed, "import-response " + OFFICE);
    inOffice("dnssec import-response example.org DIR/response");
  }

  private void keepPrivateZonesPrivate() throws Exception {
    run("zone create secret.test --ns ns.example.net --private");
    run("zone export secret.test --file DIR/secret.test.zone");
    run("zone delete secret.test --yes");
    run("apply DIR/secret.test.zone --yes");
    assertContains(run("zone list secret"), "private");

    var metrics = node.httpGet("/metrics");
    assertContains(metrics, "zone=\"example.org.\"");
    for (var page : List.of(metrics, node.httpGet("/ready"))) {
      assertFalse(page.contains("secret.test") || page.contains("..office"), page);
    }
  }
}

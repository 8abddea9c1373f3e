package io.swarmdns.server.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Tests `swarmctl view` on one node. Each test uses its own views and zones.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // initialized by start()
final class ViewCommandIT {
  private TestCluster cluster;
  private TestNode node;

  @BeforeAll
  void start() throws Exception {
    cluster = new TestCluster().inProcess();
    node = cluster.found("n1");
  }

  @AfterAll
  void stop() throws Exception {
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
    assertContains("view order created: position", run("audit"));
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
}

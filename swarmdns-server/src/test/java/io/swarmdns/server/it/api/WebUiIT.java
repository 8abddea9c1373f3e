package io.swarmdns.server.it.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.server.it.ApiClient;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.geo.MmdbWriter;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the web page in Chromium against a cluster of three nodes. The user journeys are defined
/// in swarmdns-admin, and their screenshots are saved in target/page.
final class WebUiIT {
  /// The same engine as the full browser, whose user interface would cost much CPU time.
  private static final Program CHROMIUM =
      new Program("chromium-headless-shell", "chromium-headless-shell");

  @Test
  void userJourneysPassInABrowser(@TempDir Path home) throws Exception {
    CHROMIUM.assumeInstalled();
    var node = installPageTools();
    try (var cluster =
        new TestCluster(name -> name.equals("n3") ? "america" : "europe")
            .withFastFailover()
            .inProcessExcept("n3")) {
      int provider = FreePort.choose();
      var geo = new MmdbWriter().add("203.0.113.0/24", "EU", "DE", "").write(home.resolve("geo"));
      cluster.configure(
          ApiClient.CONFIGURATION
              + "geo: {database: %s}\n".formatted(geo)
              + "health: {allow-networks: [127.0.0.1/32]}\n"
              + "openid: {issuer: \"http://127.0.0.1:%d\", readers: [\"group:ops\"], owners: [boss@example.org]}\n"
                  .formatted(provider));
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      cluster.awaitStable();
      var api = ApiClient.of(cluster, first, "deploy", "--level", "owner");
      var alice = home.resolve("alice").toString();
      first.ctl("backup", "keygen", alice).mustSucceed();
      first
          .ctl("admin", "create", "lee", "--out", home.resolve("lee.pem").toString())
          .mustSucceed();
      var manager = ApiClient.of(cluster, first, "setup", "--level", "owner", "--manage-cluster");
      var link = first.ctl("web").mustSucceed().strip();
      System.out.println(
          api.run(
              Path.of("."),
              "LINK=" + link,
              "BACKUP_KEY=" + alice,
              "CLUSTER_KEY=" + manager.key(),
              "PROVIDER_PORT=" + provider,
              "VICTIM=" + nodes.getLast().pid(),
              "CHROMIUM=" + CHROMIUM.path(),
              node,
              "--test-reporter=spec",
              "../swarmdns-admin/src/test/page/journeys.js"));
      assertTrue(first.answers("www.example.org.", "192.0.2.80"));
      assertFalse(nodes.getLast().isAlive());
    }
  }

  /// Returns the path of Node.js. Skips the test if Node.js cannot be installed.
  private static String installPageTools() throws Exception {
    var node = runToolchain("require_node");
    assumeTrue(node.code() == 0, node.text());
    var output = runToolchain("require_page_tools && command -v node").mustSucceed();
    return output.lines().toList().getLast();
  }

  private static Program.Result runToolchain(String commands) throws Exception {
    return new Program("bash", "bash")
        .run(Path.of(".."), List.of("-c", ". scripts/lib/toolchain.sh && " + commands));
  }
}

package io.swarmdns.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.identity.AdminIdentityPem;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.Swarmctl;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.system.pki.Pkcs10Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces the cluster's issuing key while queries and edits continue.
class IssuerRotationIT {
  private static final String WWW = "www.example.test.";
  private static final Duration QUERY_PAUSE = Duration.ofMillis(50);
  private static final Duration EDIT_PAUSE = Duration.ofMillis(500);

  @TempDir private Path directory;
  private volatile boolean ended;

  @Test
  void onlyCertificatesIssuedByARemovedPrimaryAreRejected() throws Exception {
    try (var cluster = new TestCluster().withFastFailover().inProcessExcept("n4");
        var work = Executors.newVirtualThreadPerTaskExecutor()) {
      var n1 = cluster.found("n1");
      var nodes = new ArrayList<>(List.of(n1));
      for (var name : List.of("n2", "n3", "n4")) {
        nodes.add(cluster.join(n1, name));
      }
      cluster.awaitStable();
      n1.ctl("zone", "create", "example.test", "--ns", "ns.example.net.").mustSucceed();
      n1.ctl("record", "set", "example.test", "www", "A", "192.0.2.1", "--wait", "live")
          .mustSucceed();
      Path alice = directory.resolve("alice.pem");
      n1.ctl("admin", "create", "alice", "--level", "owner", "--out", alice.toString())
          .mustSucceed();

      var removed = nodes.removeLast();
      var kept = new IdentityDirectory(removed.data().resolve("identity")).load();
      removed.kill();
      String advice = n1.ctl("node", "remove", "n4", "--yes", "--force").mustSucceed();
      assertTrue(advice.contains("swarmctl issuer replace"), advice);
      Path forged = directory.resolve("forged.pem");
      var keys = Pkcs10Request.newKeys();
      PrivateFiles.create(
          forged,
          AdminIdentityPem.encode(
              keys.getPrivate(),
              kept.authority(InstantSource.system())
                  .orElseThrow()
                  .certify(subject(alice), Pkcs10Request.of(keys))));
      assertEquals(
          0,
          as(forged, n1, "admin", "list").code(),
          "the old issuing key must be trusted until it is replaced");

      var busy = new ArrayList<Future<Integer>>();
      busy.add(work.submit(() -> edit(alice, nodes)));
      nodes.forEach(node -> busy.add(work.submit(() -> query(node))));
      try {
        replace(n1, "--days", "300");
        for (var node : nodes) {
          var refused = as(forged, node, "admin", "list");
          assertNotEquals(0, refused.code(), node.name() + ": " + refused.text());
        }
      } finally {
        ended = true;
      }
      for (var each : busy) {
        assertTrue(each.get() > 0);
      }

      restarted(cluster, nodes.get(2));
      var late = cluster.join(nodes.get(1), "n5");
      cluster.await("a new node has joined", late::isReady);
      as(alice, late, "admin", "list").mustSucceed();
      assertTrue(n1.ctl("status").text().contains("issuing certificate expires"));
      replace(n1);
      assertFalse(n1.ctl("status").text().contains("issuing certificate expires"));
      removed.start();
      cluster.await(
          "the removed node has detected its removal and exited", () -> !removed.isAlive());
    }
  }

  private static void replace(TestNode at, String... options)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of("issuer", "replace"));
    command.addAll(List.of("--root-key", at.rootKey().toString()));
    command.addAll(List.of(options));
    at.ctl(command.toArray(new String[0])).mustSucceed();
    String issuer = at.ctl("issuer", "show", "-o", "json").mustSucceed();
    assertTrue(issuer.contains("\"former_at\":[]"), issuer);
  }

  private static void restarted(TestCluster cluster, TestNode node) throws Exception {
    node.stop();
    node.start();
    cluster.await(node.name() + " is ready again", node::isReady);
  }

  /// Sends edits to each node in turn, using a certificate from the previous issuing key.
  private int edit(Path identity, List<TestNode> nodes) throws IOException, InterruptedException {
    int edits = 0;
    while (!ended) {
      var node = nodes.get(edits % nodes.size());
      as(identity, node, "record", "set", "example.test", "e" + edits, "A", "192.0.2.2")
          .mustSucceed();
      edits++;
      Thread.sleep(EDIT_PAUSE);
    }
    return edits;
  }

  private int query(TestNode node) throws IOException, InterruptedException {
    int answers = 0;
    while (!ended) {
      assertTrue(node.answers(WWW, "192.0.2.1"), node.name());
      answers++;
      Thread.sleep(QUERY_PAUSE);
    }
    return answers;
  }

  private static JavaProgram.Result as(Path identity, TestNode node, String... command)
      throws IOException, InterruptedException {
    var arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--server", node.control(), "--identity", identity.toString()));
    return Swarmctl.run(arguments);
  }

  private static CertifiedSubject subject(Path identity) throws Exception {
    String text = Files.readString(identity);
    String certificate = text.substring(text.indexOf("-----BEGIN CERTIFICATE"));
    return CertifiedSubject.of(
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII))));
  }
}

package io.swarmdns.server.it.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.JavaProgram.Result;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs as processes the commands that the other tests call in their own JVM. This covers exit
/// codes, flushing of the output, and the reduced class path that `bin/swarmctl` builds.
final class LauncherIT {
  @Test
  void theProgramsFoundJoinAndAdministerACluster(@TempDir Path home) throws Exception {
    try (var cluster = new TestCluster()) {
      var first = cluster.add("n1");
      swarmdnsd(first, "init").mustSucceed();
      first.start();
      cluster.await("n1 is ready", first::isReady);
      swarmdnsd(cluster.add("n2"), "join", cluster.token(first)).mustSucceed();

      swarmctl(first, "zone", "create", "example.org", "--ns", "ns.example.net.").mustSucceed();
      swarmctl(first, "record", "set", "example.org", "www", "A", "192.0.2.1").mustSucceed();
      var exported = swarmctl(first, "zone", "export", "example.org").mustSucceed();
      assertTrue(exported.contains("192.0.2.1"), exported);
      var nodes = swarmctl(first, "node", "list", "-o", "json").mustSucceed();
      assertTrue(nodes.contains("\"n2\""), nodes);

      var key = home.resolve("alice").toString();
      swarmctl(first, "backup", "keygen", key).mustSucceed();
      swarmctl(first, "backup", "recipients", "add", "alice", key + ".pub").mustSucceed();
      swarmctl(first, "backup", "now", "--wait", "60s").mustSucceed();
      swarmctl(first, "backup", "verify", first.vault().toString(), "--key", key + ".key")
          .mustSucceed();

      var refused = swarmctl(first, "record", "set", "example.org", "www", "A", "nonsense");
      assertEquals(3, refused.code(), refused.text());
      assertTrue(refused.text().contains("nonsense"), refused.text());
      assertEquals(2, swarmctl(first, "nonsense").code());
    }
  }

  private static Result swarmdnsd(TestNode node, String... arguments) throws Exception {
    return run(JavaProgram.SWARMDNSD, arguments, "--config", node.configuration().toString());
  }

  private static Result swarmctl(TestNode node, String... arguments) throws Exception {
    return run(
        JavaProgram.SWARMCTL,
        arguments,
        "--server",
        node.control(),
        "--identity",
        node.administrator().toString());
  }

  private static Result run(JavaProgram program, String[] arguments, String... options)
      throws Exception {
    List<String> all = Stream.concat(Stream.of(arguments), Stream.of(options)).toList();
    return program.run(all);
  }
}

package io.swarmdns.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `swarmctl admin sockets`.
class SocketsCommandTest {
  @TempDir Path directory;

  @Test
  void theSocketPolicyIsShownAndChanged() throws Exception {
    var cluster = new FakeAdminService();
    Path socket = directory.resolve("admin.sock");
    try (var _ = FakeNode.onSocket(socket, cluster)) {
      var cli = new Cli(directory).socket(socket);
      var open = cli.run("admin", "sockets");
      assertTrue(open.out().startsWith("open: "), open.out());
      assertEquals(0, cli.run("admin", "sockets", "guarded").code());
      assertTrue(cluster.sockets.getGuarded());
      assertEquals("{\"sockets\":\"guarded\"}", json(cli.run("admin", "sockets", "-o", "json")));
      assertEquals(2, cli.run("admin", "sockets", "shut").code());
    }
  }

  private static String json(Cli.Run run) {
    return run.out().replaceAll("\\s", "");
  }
}

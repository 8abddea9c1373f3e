package io.swarmdns.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemPathsTest {
  @TempDir private Path root;

  @Test
  void aNewNodeUsesTheServiceDataDirectory() {
    var places = new SystemPaths(root);
    assertEquals(root.resolve("var/lib/swarmdns/data"), places.dataDirectory());
    assertEquals(root.resolve("etc/swarmdns/queries.log"), places.queryLog());
    assertEquals(Optional.empty(), places.adminSocket());
  }

  @Test
  void anExistingDataDirectoryIsKept() throws IOException {
    for (String used : new String[] {"etc/swarmdns/data", "var/lib/swarmdns"}) {
      var data = Files.createDirectories(root.resolve(used));
      Files.createFile(data.resolve("lock"));
      assertEquals(data, new SystemPaths(root).dataDirectory());
    }
  }

  @Test
  void writableServiceDirectoriesAreUsed() throws IOException {
    Files.createDirectories(root.resolve("run/swarmdns"));
    Files.createDirectories(root.resolve("var/log/swarmdns"));
    var places = new SystemPaths(root);
    assertEquals(Optional.of(root.resolve("run/swarmdns/admin.sock")), places.adminSocket());
    assertEquals(root.resolve("var/log/swarmdns/queries.log"), places.queryLog());
  }

  @Test
  void systemPathsApplyOnlyToAConfigurationInEtc() {
    assertEquals(Optional.empty(), SystemPaths.of(root.resolve("etc/swarmdns")));
    assertEquals(
        Optional.of(new SystemPaths(Path.of("/"))), SystemPaths.of(Path.of("/etc/swarmdns")));
  }
}

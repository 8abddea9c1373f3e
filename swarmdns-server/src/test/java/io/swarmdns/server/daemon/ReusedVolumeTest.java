package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReusedVolumeTest {
  private static final Map<String, String> ORCHESTRATED =
      Map.of(
          "SWARMDNS_SWARM_BOOTSTRAP_PEERS",
          "n1=127.0.0.1",
          "SWARMDNS_SWARM_BOOTSTRAP_SECRET_FILE",
          "secret",
          "SWARMDNS_SWARM_BOOTSTRAP_SIZE_FILE",
          "size");

  @TempDir Path directory;

  private ClusterFiles member() throws Exception {
    var files = new ClusterFiles(directory.resolve("data"));
    var keys = Files.createTempDirectory(directory, "keys");
    var _ = ClusterFounder.found(files, "n1", keys.resolve("root.key"), keys.resolve("admin.pem"));
    return files;
  }

  private BootstrapFiles prepare(Map<String, String> environment) throws Exception {
    var configuration = Configuration.fromEnvironment(directory, environment);
    var file = directory.resolve("swarmdns.yaml");
    ReusedVolume.prepare(configuration, file);
    return new BootstrapFiles(configuration, file);
  }

  private void setModes(int directories, int files) throws IOException {
    for (var path : FileTrees.bottomUp(directory)) {
      Files.setAttribute(path, "unix:mode", Files.isDirectory(path) ? directories : files);
    }
  }

  @Test
  void onlyTheModesThatFsGroupSetsAreRepaired() throws Exception {
    var files = member();
    setModes(0755, 0644);
    prepare(Map.of());
    assertThrows(IdentityException.class, files.identity()::load);

    setModes(02770, 0660);
    prepare(Map.of());
    assertEquals("n1", files.identity().load().subject().name());
  }

  @Test
  void aRemovedNodeIsResetOnlyUnderAnOrchestratorAndThenCannotFoundACluster() throws Exception {
    for (int removal = 0; removal < 2; removal++) {
      var files = member();
      var subject = files.identity().load().subject();
      prepare(ORCHESTRATED);
      Files.createFile(files.removedMarker());
      prepare(Map.of());
      assertTrue(files.isMember());

      assertTrue(prepare(ORCHESTRATED).evidence().isPresent());
      assertTrue(files.isStandalone());
      var kept = new ClusterFiles(directory.resolve("data/removed")).identity().load();
      assertEquals(subject, kept.subject());
      assertTrue(kept.issuerKey().isEmpty());
    }
  }
}

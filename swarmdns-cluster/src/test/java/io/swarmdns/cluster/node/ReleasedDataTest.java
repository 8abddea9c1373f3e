package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.replica.LeaderContact;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.IncarnationFile;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterId;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Verifies that the data directory of version 0.1.0 can still be read, apart from the log and
/// backups, which other tests cover. The tests use the time at which the files were written,
/// because the node's certificate expires.
class ReleasedDataTest {
  private static final String RELEASED = "/released/0.1.0/data";
  private static final String CLUSTER_ID = "83df3e337ce45cb10f51ce1b3e5bcbe5";
  private static final Instant WRITTEN = Instant.ofEpochMilli(1_797_799_324_090L);

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  /// Copies the released files and makes them readable only by their owner. A node requires these
  /// permissions, but Git does not store them.
  private ClusterFiles released() throws IOException, URISyntaxException {
    var from = Path.of(Objects.requireNonNull(getClass().getResource(RELEASED)).toURI());
    try (var files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path to = directory.resolve("data").resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(to);
        } else {
          Files.copy(file, to);
          Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rw-------"));
        }
      }
    }
    return new ClusterFiles(directory.resolve("data"));
  }

  @Test
  void theIdentityOfAReleasedVersionIsRead() throws Exception {
    var files = released();
    assertTrue(files.isMember());
    var identity = files.identity().load();
    assertEquals(CLUSTER_ID, ClusterId.of(identity.root()));
    assertFalse(identity.isExpired(WRITTEN));
    assertTrue(
        identity.authority(() -> WRITTEN).isPresent(),
        "the node must be able to issue certificates");
    var admission = Admission.read(directory.resolve("data").resolve("identity"));
    assertEquals(0, admission.predecessors());
    var group = LogLocation.id(identity.subject().cluster(), 0, 0);
    assertEquals(1, new IncarnationFile(files.incarnation(), files.log(), group).read());
  }

  @Test
  void theLeaderContactFileOfAReleasedVersionIsRead() throws Exception {
    var contact =
        new LeaderContact(released().leaderContact(), () -> WRITTEN.plusSeconds(5), () -> 42);
    assertEquals(Duration.ofSeconds(5), contact.silence());
  }
}

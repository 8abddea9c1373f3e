package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.gossip.identity.Admission;
import io.swarmdns.gossip.identity.ClusterId;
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

/// What a node of version 0.1.0 has in its data directory beside log and backups, as every later
/// version must read it. Its certificate has expired since: the clock is that of the day.
class ReleasedDataTest {
  private static final String RELEASED = "/released/0.1.0/data";
  private static final String CLUSTER_ID = "83df3e337ce45cb10f51ce1b3e5bcbe5";
  private static final Instant WRITTEN = Instant.ofEpochMilli(1_797_799_324_090L);

  @TempDir
  @SuppressWarnings("NullAway.Init") // JUnit sets it
  Path directory;

  /// A copy that nobody else can read, as a node demands it; Git keeps no such rights.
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
    assertTrue(identity.authority(() -> WRITTEN).isPresent(), "it can let others join");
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

package io.swarmdns.server.daemon;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.config.Configuration;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BindOptionsTest {
  /// The JVM rejects this host without a DNS query.
  private static final String UNRESOLVABLE = "'127.0.0.2:7530'";

  @TempDir Path directory;

  @Test
  void anUnresolvableBindHostNeverSelectsTheWildcard() {
    assertThrows(IOException.class, () -> listeningAddress("bind: " + UNRESOLVABLE));
  }

  @Test
  void anUnresolvableAdvertisedHostSelectsTheWildcard() throws Exception {
    assertTrue(listeningAddress("address: " + UNRESOLVABLE).isAnyLocalAddress());
  }

  private InetAddress listeningAddress(String key) throws Exception {
    Path file = Files.writeString(directory.resolve("swarmdns.yaml"), "swarm: {" + key + "}");
    var options = new NodeOptions(Configuration.read(file, Map.of()));
    return options.cluster(new ClusterFiles(directory)).binder().availableAddress(0).getAddress();
  }
}

package io.swarmdns.cluster.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DuplicateNodeMonitorTest {
  private final List<ServerSocketChannel> peers = new ArrayList<>();
  private final List<Runnable> checks = new ArrayList<>();
  private DuplicateNodeMonitor guard;

  @BeforeEach
  void createGuardWithSilentPeers(@TempDir Path directory) throws Exception {
    var files = new ClusterFiles(Files.createDirectory(directory.resolve("data")));
    ClusterFounder.found(
        files, "n1", directory.resolve("root.key"), directory.resolve("admin.pem"));
    var trust = new ClusterTrust(files.identity().load(), _ -> false, InstantSource.system());
    var loopback = InetAddress.getLoopbackAddress();
    var seeds = new ArrayList<HostPort>();
    for (int i = 0; i < 20; i++) {
      var peer = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0));
      peer.configureBlocking(false);
      peers.add(peer);
      seeds.add(new HostPort(loopback.getHostAddress(), peer.socket().getLocalPort()));
    }
    guard =
        new DuplicateNodeMonitor(
            files,
            trust,
            seeds.getFirst(),
            seeds,
            new PeerPoller(_ -> Optional.empty()),
            new SecureRandom());
  }

  @AfterEach
  void closePeers() throws IOException {
    for (var peer : peers) {
      peer.close();
    }
  }

  @Test
  void aNormalElectionCausesNoCheck() {
    tick(60, true);
    tick(63, false);
    tick(64, true);
    tick(68, false);
    assertEquals(0, checks.size());
    tick(69, false);
    assertEquals(1, checks.size());
  }

  @Test
  void aCheckConnectsToThreeOfTwentyPeers() throws IOException {
    tick(60, true);
    tick(65, false);
    checks.getFirst().run();
    var called = new HashSet<ServerSocketChannel>();
    Poll.until("three peers are called", () -> acceptConnections(called) >= 3);
    assertEquals(3, acceptConnections(called));
  }

  /// Adds the peers that have a pending connection, and returns the size of the set.
  private int acceptConnections(Set<ServerSocketChannel> called) throws IOException {
    for (var peer : peers) {
      try (var connection = peer.accept()) {
        if (connection != null) {
          called.add(peer);
        }
      }
    }
    return called.size();
  }

  private void tick(int second, boolean hasLeader) {
    guard.checkIfDue(hasLeader, TimeUnit.SECONDS.toNanos(second), checks::add, Assertions::fail);
  }
}

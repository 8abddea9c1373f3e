package io.swarmdns.server.it.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.server.it.FakeClock;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.peer.MemoryBucket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the locks that a node with a wrong clock sets in a minimal S3 store, whose clock is
/// right.
class ObjectLockIT {

  @Test
  void aQuietClusterCanAlwaysBeRestoredFromRecentlyLockedObjects(@TempDir Path home)
      throws Exception {
    var store = new MemoryBucket();
    var vault = store.url(home);
    try (store;
        var cluster = new TestCluster(_ -> "default", List.of(vault))) {
      var clock = new FakeClock(home.resolve("clock"));
      clock.set(Instant.now());
      var node = cluster.add("n1");
      node.init();
      node.start(clock.environment());
      cluster.awaitStable();
      var owner = new Operator(node, home);
      owner.run("group spread 1 --copies 1");
      cluster.awaitStable();
      owner.load("quiet.test --group 1", "");
      owner.run("backup keygen " + home.resolve("alice"));
      owner.run("backup recipients add alice " + home.resolve("alice.pub"));
      owner.run("backup now");
      node.stop();
      var old = Set.copyOf(store.objects.keySet());

      clock.set(Instant.now().plus(Duration.ofHours(13)));
      node.start(clock.environment());
      for (var prefix :
          List.of(ObjectName.points(0), ObjectName.points(1), ObjectName.files("n1"))) {
        cluster.await(
            prefix + " is renewed",
            () ->
                store.objects.keySet().stream()
                    .anyMatch(name -> name.contains(prefix) && !old.contains(name)));
      }
      node.stop();
      store.objects.keySet().removeAll(old);
      Operator.assertHas(
          cluster.add("restored").restore(vault, home.resolve("alice.key")).mustSucceed(),
          "restoring 1 zone (");
      store.locks.forEach(
          (name, end) -> assertEquals(23, Duration.between(Instant.now(), end).toHours(), name));
    }
  }
}

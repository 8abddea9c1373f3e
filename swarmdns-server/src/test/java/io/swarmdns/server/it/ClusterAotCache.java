package io.swarmdns.server.it;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/// Creates the AOT cache that the nodes of the integration tests start with.
///
/// `swarmdnsd prepare` loads a large zone, and its training does not include backups. These tests
/// start over a hundred nodes with small zones, so they use their own training.
final class ClusterAotCache {
  private static boolean attempted;

  private ClusterAotCache() {}

  /// Does nothing if the tests run from the class path, or if the cache exists.
  static synchronized void createOnce() throws Exception {
    if (attempted || JavaProgram.INSTALL.isEmpty()) {
      return;
    }
    attempted = true;
    Path cache = JavaProgram.INSTALL.get().resolve("cache/swarmdnsd.aot");
    if (!Files.exists(cache)) {
      Path partial = Files.createDirectories(cache.getParent()).resolve("partial.aot");
      train(partial);
      Files.move(partial, cache, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /// The JVM writes the cache when the node exits.
  private static void train(Path cache) throws Exception {
    try (var cluster = new TestCluster()) {
      cluster.configure(ApiClient.CONFIGURATION);
      var node = cluster.add("n1");
      node.init();
      node.start(
          Map.of(
              "JAVA_TOOL_OPTIONS",
              "-XX:AOTCacheOutput=" + cache,
              "JDK_AOT_VM_OPTIONS",
              "-XX:TieredStopAtLevel=1"));
      cluster.await("n1 is ready", node::isReady);
      var other = cluster.join(node, "n2");
      var key = node.configuration().resolveSibling("key").toString();
      node.ctl("backup", "keygen", key).mustSucceed();
      node.ctl("backup", "recipients", "add", "training", key + ".pub").mustSucceed();
      ApiClient.of(cluster, node, "training", "--level", "owner")
          .expect(201, ApiClient.create("example.org."));
      node.ctl("zone", "sign", "example.org").mustSucceed();
      cluster.await("n2 is ready", other::isReady);
      other.ctl("record", "set", "example.org", "www", "A", "192.0.2.1").mustSucceed();
      node.ctl("backup", "now", "--wait", "60s").mustSucceed();
      node.ctl("status").mustSucceed();
      node.httpGet("/metrics");
      other.kill();
      node.stop();
    }
  }
}

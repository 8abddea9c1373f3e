package io.swarmdns.server.it.monitoring;

import io.swarmdns.server.it.FakeClock;
import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.Pebble;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.geo.MmdbWriter;
import io.swarmdns.testkit.peer.MemoryBucket;
import io.swarmdns.testkit.peer.ScriptedResolver;
import io.swarmdns.testkit.peer.SoftHsmToken;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.xbill.DNS.Rcode;

/// Three nodes that use every kind of outside dependency. The third node has its own file system.
final class DependentCluster implements AutoCloseable {
  final MemoryBucket bucket = new MemoryBucket();
  final List<TestNode> nodes = new ArrayList<>();
  final List<ScriptedResolver> resolvers = new ArrayList<>();
  final Path home;
  final Pebble ca;
  final SoftHsmToken hsm;
  final TestCluster cluster;
  final TestCluster outside = new TestCluster();

  /// The primary server of `theirs.test`, and a secondary server of `ours.test`.
  final TestNode partner;

  private final List<Path> mounts = new ArrayList<>();

  DependentCluster(Path home) throws Exception {
    this.home = home;
    ca = new Pebble(home);
    hsm = SoftHsmToken.create(home);
    cluster = new TestCluster(name -> name, List.of(bucket.url(home), vault().toString()));
    partner = outside.found("partner");
  }

  void start() throws Exception {
    mount(home.resolve("share"));
    Files.createDirectory(vault());
    for (var name : List.of("n1", "n2", "n3")) {
      add(name);
    }
    startResolvers();
    var owner = owner();
    var other = new Operator(partner, home);
    owner.run("backup keygen " + home.resolve("alice"));
    owner.run("backup recipients add alice " + home.resolve("alice.pub"));
    owner.load("ours.test", "");
    owner.run("record set ours.test web ALIAS target.example.");
    owner.load("signed.test", "");
    owner.await("dnssec policy default --device true", "code=0");
    owner.run("zone sign signed.test");
    other.load("theirs.test", "");
    other.run("grant transfer theirs.test --from 127.0.0.0/8");
    owner.run("zone create theirs.test --from " + address(partner));
    owner.run("grant transfer ours.test --from 127.0.0.0/8");
    other.run(
        "zone create ours.test"
            + nodes.stream().map(node -> " --from " + address(node)).collect(Collectors.joining()));
    owner.run("secondary add " + address(partner) + " --zone ours.test");
    owner.load("acme.test", "");
    startCa();
    owner.run("certificate request" + ca.options() + " --accept-terms acme.test");
    owner.run("backup now --strict");
  }

  private void add(String name) throws Exception {
    var node = cluster.add(name);
    var files = node.configuration();
    Files.copy(home.resolve("pebble.pem"), files.resolveSibling("tls.pem"));
    Files.copy(home.resolve("pebble.key"), files.resolveSibling("tls.key"));
    Files.writeString(files.resolveSibling("pin"), SoftHsmToken.PIN);
    new MmdbWriter().add("192.0.2.0/24", "EU", "FR", "").write(files.resolveSibling("geo.mmdb"));
    node.configure(
        """
        tls: {enabled: true, addresses: ["ADDRESS:8530"], certificate: tls.pem, private-key: tls.key}
        signing: {device-library: %s, device-token: %s, device-pin-file: pin}
        geo: {database: geo.mmdb}
        """
            .formatted(SoftHsmToken.LIBRARY, SoftHsmToken.LABEL));
    SoftHsmToken.configure(node.softHsmConfig(), hsm.tokens());
    if (name.equals("n3")) {
      mount(node.data());
      clock().set(Instant.now());
      node.runWith(JavaProgram.INSTALL, clock().environment());
    }
    if (nodes.isEmpty()) {
      node.init();
    } else {
      node.join(cluster.token(nodes.getFirst())).mustSucceed();
    }
    nodes.add(node);
    node.start();
    cluster.awaitStable();
  }

  private void mount(Path directory) throws Exception {
    var image = home.resolve("disk" + mounts.size());
    run("mkfs.ext4 -q -m 0 " + image + " 1G");
    run("mount -o loop " + image + " " + Files.createDirectories(directory));
    mounts.add(directory);
    Files.delete(directory.resolve("lost+found"));
    run("chmod 700 " + directory);
  }

  void startResolvers() throws IOException {
    for (var node : nodes) {
      resolvers.add(
          new ScriptedResolver(new InetSocketAddress(node.address(), TestNode.RESOLVER_PORT)));
      resolvers
          .getLast()
          .respond("target.example. A", Rcode.NOERROR, "target.example. 5 A 192.0.2.1");
    }
  }

  void startCa() throws Exception {
    ca.start(nodes.getFirst(), Duration.ofDays(90));
  }

  void run(String command) throws IOException {
    if (new ProcessBuilder(command.split(" ")).inheritIO().start().onExit().join().exitValue()
        != 0) {
      throw new IOException("failed: " + command);
    }
  }

  static String address(TestNode node) {
    return node.address() + ":" + node.dns().getPort();
  }

  Operator owner() {
    return new Operator(nodes.getFirst(), home);
  }

  Path vault() {
    return home.resolve("share/vault");
  }

  FakeClock clock() {
    return new FakeClock(home.resolve("clock"));
  }

  @Override
  public void close() throws IOException {
    try (bucket;
        ca;
        outside;
        cluster) {
      nodes.forEach(TestNode::close);
      resolvers.forEach(ScriptedResolver::close);
      for (var directory : mounts) {
        run("umount " + directory);
      }
    }
  }
}

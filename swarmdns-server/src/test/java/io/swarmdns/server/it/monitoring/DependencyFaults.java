package io.swarmdns.server.it.monitoring;

import io.swarmdns.server.it.AgingCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.MemoryBucket;
import io.swarmdns.testkit.peer.ScriptedResolver;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/// Breaks the dependencies of a [DependentCluster].
record DependencyFaults(DependentCluster site) {
  /// @param injection breaks the dependency, causes an attempt to use it, and returns the remedy
  /// @param code the expected problem, which has this subject and mentions this cause
  record Fault(
      String name, Callable<AutoCloseable> injection, String code, String subject, String cause) {}

  List<Fault> refusals() {
    return List.of(
        new Fault(
            "bucket",
            () -> backUp(bucket(MemoryBucket.Mode.READ_ONLY)),
            "vault-unusable",
            "vault s3://b/",
            "AccessDenied"),
        new Fault(
            "directory",
            () -> backUp(remove(site.vault())),
            "vault-unusable",
            "vault " + site.vault(),
            "does not exist"),
        new Fault("ca", () -> renew(stopCa()), "tls-certificate", "cluster", "refused"),
        new Fault("hsm", () -> remove(site.hsm.tokens()), "hsm", "node n3", "HSM"),
        new Fault(
            "primary",
            () -> refresh(stopPartner()),
            "primaries",
            "zone theirs.test.",
            site.partner.address()),
        new Fault(
            "secondary",
            () -> change(stopPartner()),
            "secondaries",
            "server " + DependentCluster.address(site.partner),
            "out of date"),
        new Fault(
            "resolvers",
            this::stopResolvers,
            "alias",
            "record web.ours.test.",
            ":" + TestNode.RESOLVER_PORT),
        new Fault("geo", () -> remove(file("geo.mmdb")), "geo-file", "node n3", "geo.mmdb"),
        new Fault(
            "dnstap",
            () -> dnstap(() -> {}, FreePort.choose()),
            "task-failing",
            "task dnstap",
            "refused"),
        new Fault(
            "certificate", () -> remove(file("tls.pem")), "restart-unsafe", "node n3", "tls.pem"),
        new Fault("key", () -> remove(key()), "restart-unsafe", "node n3", key().toString()),
        new Fault("disk", () -> change(fillDisk()), "disk-full", "node n3", "full"),
        new Fault(
            "clock", () -> shiftClock(Duration.ofMinutes(10)), "clock-skew", "node n3", "ahead"));
  }

  List<Fault> hangs() {
    return List.of(
        new Fault(
            "bucket",
            () -> backUp(bucket(MemoryBucket.Mode.HANGING)),
            "vault-unusable",
            "vault s3://b/",
            "has not finished"),
        new Fault(
            "directory",
            () -> backUp(freeze(site.vault())),
            "vault-unusable",
            "vault " + site.vault(),
            "has not finished"),
        new Fault(
            "ca", () -> renew(suspend(site.ca.pid())), "tls-certificate", "cluster", "timed out"),
        new Fault("hsm", this::lockToken, "hsm", "node n3", "did not respond"),
        new Fault(
            "primary",
            () -> refresh(suspend(site.partner.pid())),
            "primaries",
            "zone theirs.test.",
            site.partner.address()),
        new Fault(
            "secondary",
            () -> change(suspend(site.partner.pid())),
            "secondaries",
            "server " + DependentCluster.address(site.partner),
            "out of date"),
        new Fault(
            "resolvers",
            this::silenceResolvers,
            "alias",
            "record web.ours.test.",
            ":" + TestNode.RESOLVER_PORT),
        new Fault(
            "geo", () -> block(file("geo.mmdb")), "geo-file", "node n3", "not a regular file"),
        new Fault("dnstap", this::silentCollector, "task-failing", "task dnstap", "no response"),
        new Fault(
            "certificate",
            () -> block(file("tls.pem")),
            "restart-unsafe",
            "node n3",
            "tls.certificate"),
        new Fault("key", () -> block(key()), "restart-unsafe", "node n3", "identity"),
        new Fault("disk", () -> change(freeze(node().data())), "slow-disk", "node n3", "hangs"),
        new Fault(
            "clock", () -> shiftClock(Duration.ofMinutes(-10)), "clock-skew", "node n3", "behind"));
  }

  private TestNode node() {
    return site.nodes.getLast();
  }

  private Path file(String name) {
    return node().configuration().resolveSibling(name);
  }

  private Path key() {
    return AgingCluster.identity(node()).path().resolve("node.key");
  }

  private void attempt(String command) {
    var _ = site.nodes.getFirst().ctl((command + " --timeout 3s").split(" "));
  }

  private AutoCloseable backUp(AutoCloseable remedy) {
    attempt("backup now");
    return remedy;
  }

  private AutoCloseable change(AutoCloseable remedy) {
    attempt("record set ours.test counter TXT " + System.nanoTime());
    return remedy;
  }

  private AutoCloseable renew(AutoCloseable remedy) {
    return attemptTwice("certificate renew", remedy);
  }

  private AutoCloseable refresh(AutoCloseable remedy) {
    return attemptTwice("zone refresh theirs.test", remedy);
  }

  /// Runs a command now, and again as the last step of the remedy.
  private AutoCloseable attemptTwice(String command, AutoCloseable remedy) {
    attempt(command);
    return () -> {
      remedy.close();
      attempt(command);
    };
  }

  private AutoCloseable bucket(MemoryBucket.Mode mode) {
    site.bucket.mode = mode;
    return () -> site.bucket.mode = MemoryBucket.Mode.WORKING;
  }

  private static AutoCloseable remove(Path path) throws IOException {
    var away = Files.move(path, Path.of(path + ".away"));
    return () -> Files.move(away, path, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Replaces a file with a named pipe, which blocks any reader that does not reject it.
  private AutoCloseable block(Path path) throws IOException {
    var restore = remove(path);
    site.run("mkfifo -m 600 " + path);
    return () -> {
      try (var _ = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        restore.close();
      }
    };
  }

  private AutoCloseable freeze(Path directory) throws IOException {
    site.run("fsfreeze --freeze " + directory);
    return () -> site.run("fsfreeze --unfreeze " + directory);
  }

  private AutoCloseable suspend(long pid) throws IOException {
    site.run("kill -STOP " + pid);
    return () -> site.run("kill -CONT " + pid);
  }

  private AutoCloseable stopCa() {
    site.ca.stop();
    return site::startCa;
  }

  private AutoCloseable stopPartner() throws InterruptedException {
    site.partner.stop();
    return () -> {
      site.partner.start();
      site.outside.awaitStable();
    };
  }

  /// SoftHSM waits for a lock on each file that it reads.
  private AutoCloseable lockToken() throws IOException {
    var open = new ArrayList<FileChannel>();
    try (var files = Files.walk(site.hsm.tokens())) {
      for (var path : files.filter(Files::isRegularFile).toList()) {
        open.add(FileChannel.open(path, StandardOpenOption.WRITE));
        var _ = open.getLast().lock();
      }
    }
    return () -> {
      for (var channel : open) {
        channel.close();
      }
    };
  }

  private AutoCloseable stopResolvers() {
    site.resolvers.forEach(ScriptedResolver::close);
    return site::startResolvers;
  }

  private AutoCloseable silenceResolvers() throws Exception {
    var restart = stopResolvers();
    Thread.sleep(Duration.ofSeconds(1)); // A socket closes when its reader has woken.
    var sockets = new ArrayList<DatagramSocket>();
    for (var node : site.nodes) {
      sockets.add(
          new DatagramSocket(new InetSocketAddress(node.address(), TestNode.RESOLVER_PORT)));
    }
    return () -> {
      sockets.forEach(DatagramSocket::close);
      restart.close();
    };
  }

  private AutoCloseable silentCollector() throws IOException {
    var socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    return dnstap(socket, socket.getLocalPort());
  }

  private AutoCloseable dnstap(AutoCloseable collector, int port) throws IOException {
    var before = Files.readString(node().configuration());
    reload(before + "dnstap: {sink: 'tcp:127.0.0.1:" + port + "'}\n");
    return () -> {
      collector.close();
      reload(before);
    };
  }

  private void reload(String configuration) throws IOException {
    Files.writeString(node().configuration(), configuration);
    site.run("kill -HUP " + node().pid());
  }

  private AutoCloseable fillDisk() throws IOException {
    var ballast = node().data().resolve("ballast");
    site.run(
        "fallocate -l "
            + (Files.getFileStore(node().data()).getUsableSpace() - (1 << 20))
            + " "
            + ballast);
    return () -> Files.delete(ballast);
  }

  private AutoCloseable shiftClock(Duration offset) throws IOException {
    site.clock().set(Instant.now().plus(offset));
    return () -> site.clock().set(Instant.now());
  }
}

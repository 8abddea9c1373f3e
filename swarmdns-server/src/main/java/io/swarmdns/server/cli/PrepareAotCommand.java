package io.swarmdns.server.cli;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.daemon.Signals;
import io.swarmdns.server.log.Logging;
import io.swarmdns.system.FileTrees;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Commit;
import io.swarmdns.zone.store.RRsetEdit;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `swarmdnsd prepare`: runs a training workload while the JVM records an ahead-of-time (AOT) cache
/// (`-XX:AOTCacheOutput`, set by the launcher; JEP 514 and 515). The cache holds the loaded and
/// linked classes and the method profiles, so nodes that use the cache start faster.
///
/// The workload must include edited zones, a large import and queries. If the profiles contain no
/// edited zone, the JVM discards the compiled query code at the node's first edit, and queries take
/// several times as long until that code is recompiled. Training with bursts of queries or with TCP
/// gave no measurable gain.
///
/// Without the launcher, the command writes no cache.
@Command(
    name = "prepare",
    description = "Builds a JVM cache that halves the startup time of nodes of this installation.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Runs temporary nodes on loopback ports for about half a minute, and writes the JVM's"
          + " ahead-of-time (AOT) cache to cache/swarmdnsd.aot in the installation directory. Run"
          + " this command after installing SwarmDNS and after every Java update, because the JVM"
          + " ignores a cache from another Java version.",
      "",
      "Example:",
      "  swarmdnsd prepare"
    })
public final class PrepareAotCommand implements Callable<Integer> {
  private static final String ORIGIN = "prepare";
  private static final int NAMES = 100_000;
  private static final int QUERIES = 20_000;
  private static final int EDITS = 500;
  private static final int TTL_SECONDS = 3600;
  private static final int ANSWER_MAX = 1500;
  private static final int ANSWER_TIMEOUT_MILLIS = 200;
  private static final int UNANSWERED_MAX = 10;

  @Override
  public Integer call() throws Exception {
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT);
    Path directory = Files.createTempDirectory("swarmdns-prepare");
    try {
      Path zones = Files.createDirectory(directory.resolve("zones"));
      writeZone(zones.resolve(ORIGIN + ".zone"));
      int port = TrainingCluster.freePorts(1);
      var configuration = configuration(directory, zones, port);
      // RunCommand does this before it creates the node.
      new Signals(Thread.currentThread()).handle();
      var _ = Configuration.unknownVariables(System.getenv());
      var _ = ConfigFileChecks.ambiguousAddresses(configuration).toList();
      runNode(configuration, port); // parses the zone file
      runNode(configuration, port); // reads the zone image that the first run wrote
      try (var cluster = new TrainingCluster(directory)) {
        cluster.train(zones, ZoneId.ofOrigin(ORIGIN));
      }
    } finally {
      FileTrees.delete(directory);
    }
    return 0;
  }

  private static Configuration configuration(Path directory, Path zones, int port)
      throws Exception {
    Path file = directory.resolve("swarmdns.yaml");
    Files.writeString(
        file,
        """
        node: {data-directory: "%s"}
        listen: {addresses: ["127.0.0.1:%d"], event-loops: 1}
        zones: {directory: "%s"}
        metrics: {address: "127.0.0.1:0"}
        log: {level: warn}
        """
            .formatted(directory.resolve("data"), port, zones));
    return Configuration.read(file, Map.of());
  }

  private static void runNode(Configuration configuration, int port) throws Exception {
    try (var node = new Node(configuration)) {
      node.start();
      sendQueries(port);
      // Train with edited zones: otherwise the first edit makes the JVM recompile the query path.
      edit(node.store());
      sendQueries(port);
      node.reload(configuration);
    }
  }

  /// Writes a zone file with a typical mix of host records and delegations.
  private static void writeZone(Path file) throws IOException {
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      out.write("$ORIGIN " + ORIGIN + ".\n$TTL 3600\n");
      out.write("@ SOA ns1 hostmaster 1 14400 3600 1209600 300\n@ NS ns1\nns1 A 192.0.2.1\n");
      for (int i = 0; i < NAMES; i++) {
        switch (i % 4) {
          case 0 -> out.write("n" + i + " A 192.0.2.1\n");
          case 1 -> out.write("n" + i + " AAAA 2001:db8::1\nn" + i + " MX 10 n0\n");
          case 2 -> out.write("n" + i + " NS ns1.n" + i + "\nns1.n" + i + " A 192.0.2.1\n");
          default -> out.write("n" + i + " NS ns1.example.\nn" + i + " NS ns2.example.\n");
        }
      }
    }
  }

  private static void edit(ZoneStore store) {
    var zone = ZoneId.ofOrigin(ORIGIN);
    for (int i = 0; i < EDITS; i++) {
      var owner = DomainName.parse((i % 5 == 0 ? "x" : "n") + i + "." + ORIGIN);
      var edit = new RRsetEdit(owner, RrType.A, TTL_SECONDS, List.of(new byte[] {10, 0, 0, 1}));
      if (store.commit(List.of(new ZoneChange.Edit(zone, List.of(edit))))
          instanceof Commit.Refused refused) {
        throw new IllegalStateException(
            "a change to the training zone was rejected: " + refused.errors());
      }
    }
  }

  /// Sends queries for both existing and nonexistent names.
  private static void sendQueries(int port) throws IOException {
    int unanswered = 0;
    try (var socket = new DatagramSocket()) {
      socket.connect(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(ANSWER_TIMEOUT_MILLIS);
      var answer = new DatagramPacket(new byte[ANSWER_MAX], ANSWER_MAX);
      for (int i = 0; i < QUERIES; i++) {
        byte[] query = query((i % 5 == 0 ? "x" : "n") + i);
        socket.send(new DatagramPacket(query, query.length));
        try {
          socket.receive(answer);
        } catch (SocketTimeoutException e) {
          if (++unanswered > UNANSWERED_MAX) {
            throw new IOException(
                "the temporary node does not answer queries on 127.0.0.1 port " + port, e);
          }
        }
      }
    }
  }

  /// Builds an EDNS query for the A records of `label` in the training zone.
  private static byte[] query(String label) {
    String question = wire(label) + wire(ORIGIN) + "\0\0\1\0\1";
    String opt = "\0\0\51\4\320\0\0\0\0\0\0";
    return ("\0\1\0\0\0\1\0\0\0\0\0\1" + question + opt).getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String wire(String label) {
    return (char) label.length() + label;
  }
}

package io.swarmdns.server.it.dnssec;

import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.DelayProxy;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;

/// A BIND secondary server that reaches each node through a slow link, and therefore serves each
/// change late.
final class DistantSecondary implements ServerKind, AutoCloseable {
  /// The links by their local ports.
  private final Map<Integer, DelayProxy> links = new LinkedHashMap<>();

  private final RunningServer server;

  /// Starts the server, and waits until it has the zones.
  DistantSecondary(Path directory, List<TestNode> nodes, List<String> zones, Duration delay)
      throws IOException, InterruptedException {
    for (var node : nodes) {
      var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.choose());
      links.put(
          address.getPort(),
          DelayProxy.start(address, node.dns(), Math.toIntExact(delay.toMillis())));
    }
    var files =
        zones.stream()
            .map(zone -> new TestZoneFile(zone, directory.resolve(zone + "zone")))
            .toList();
    server = RunningServer.start(this, directory, FreePort.choose(), files);
  }

  InetSocketAddress address() {
    return server.address();
  }

  /// Returns the address in the syntax of `swarmctl secondary add`.
  String configuredAddress() {
    return "127.0.0.1:" + address().getPort();
  }

  /// Returns the records that the server has for a name and type.
  List<Record> query(String name, int type) throws IOException {
    var question = Record.newRecord(Name.fromString(name), type, DClass.IN);
    var resolver = new SimpleResolver(address());
    resolver.setTimeout(Poll.TIMEOUT);
    return resolver.send(Message.newQuery(question)).getSection(Section.ANSWER);
  }

  @Override
  public String name() {
    return "distant-bind";
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var primaries =
        links.keySet().stream()
            .map("127.0.0.1 port %d;"::formatted)
            .collect(Collectors.joining(" "));
    var text =
        new StringBuilder(
            """
            options {
              directory "%s";
              pid-file none;
              session-keyfile none;
              listen-on port %d { 127.0.0.1; };
              listen-on-v6 { none; };
              recursion no;
              notify no;
              dnssec-validation no;
              min-refresh-time 1;
              min-retry-time 1;
              transfers-per-ns 10;
            };
            controls { };
            server 127.0.0.1 { tcp-only yes; };
            """
                .formatted(directory, port));
    for (var zone : zones) {
      text.append(
          "zone %s { type secondary; primaries { %s }; };\n".formatted(zone.origin(), primaries));
    }
    var file = Files.writeString(directory.resolve("named.conf"), text);
    return List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file.toString());
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (var link : links.values()) {
      link.close();
    }
  }
}

package io.swarmdns.bench.change;

import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A Knot DNS or BIND server that is edited by dynamic updates (RFC 2136). The server uses its
/// default durability settings: it writes each change to its journal before acknowledging it.
record DynamicUpdatePeer(PeerProcess process, UpdateClients clients) implements AutoCloseable {
  static DynamicUpdatePeer knot(Path home, int port) throws IOException, InterruptedException {
    Files.createDirectories(home);
    Files.writeString(home.resolve(UpdateClients.ZONE + "zone"), UpdateClients.ZONE_TEXT);
    Path configuration = home.resolve("knot.conf");
    Files.writeString(
        configuration,
        PeerProcess.knotPreamble(home, port)
            + """
            acl:
              - id: local
                address: 127.0.0.1
                action: update
            template:
              - id: default
                storage: "%1$s"
                zonefile-sync: -1
                zonefile-load: whole
                acl: local
            zone:
              - domain: %2$s
            """
                .formatted(home.toAbsolutePath(), UpdateClients.ZONE));
    return start(home, port, Knot.PROGRAM.path(), "-c", configuration.toString());
  }

  static DynamicUpdatePeer bind(Path home, int port) throws IOException, InterruptedException {
    Files.createDirectories(home);
    Files.writeString(home.resolve("zone"), UpdateClients.ZONE_TEXT);
    Path configuration = home.resolve("named.conf");
    Files.writeString(
        configuration,
        """
        options {
          directory "%1$s"; pid-file none; session-keyfile none;
          listen-on port %2$d { 127.0.0.1; }; listen-on-v6 { none; };
          recursion no; dnssec-validation no; notify no;
        };
        controls { };
        zone "%3$s" { type primary; file "zone"; allow-update { 127.0.0.1; }; };
        """
            .formatted(home.toAbsolutePath(), port, UpdateClients.ZONE));
    return start(
        home, port, Bind.PROGRAM.path(), "-g", "-c", configuration.toAbsolutePath().toString());
  }

  private static DynamicUpdatePeer start(Path home, int port, String... command)
      throws IOException, InterruptedException {
    var process = PeerProcess.start(home.resolve("log"), List.of(command));
    var clients = new UpdateClients(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    process.await(clients::first);
    return new DynamicUpdatePeer(process, clients);
  }

  ClosedLoop.Writer writer(int index) throws IOException {
    return clients.writer(index);
  }

  @Override
  public void close() {
    clients.close();
    process.close();
  }
}

package io.swarmdns.server.it;

import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.xbill.DNS.TSIG;

/// Runs BIND as the cluster's primary server for one zone and as its secondary server for another.
///
/// @param nodes the DNS addresses of the nodes
/// @param secondaryZone the zone that BIND transfers from the nodes
public record BindTransferPeer(List<InetSocketAddress> nodes, String secondaryZone)
    implements ServerKind {
  public static final String KEY = "transfer.example.";
  private static final String SECRET = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0MDA=";
  public static final TSIG TSIG_KEY = new TSIG(TSIG.HMAC_SHA256, KEY, SECRET);
  public static final String CONFIGURATION = "named.conf";

  @Override
  public String name() {
    return "bind";
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var given = zones.getFirst();
    var file =
        Files.writeString(
            directory.resolve(CONFIGURATION),
            """
            key "%1$s" { algorithm hmac-sha256; secret "%2$s"; };
            options {
              directory "%3$s"; pid-file none; session-keyfile none;
              listen-on port %4$d { 127.0.0.1; }; listen-on-v6 { none; };
              recursion no; dnssec-validation no; notify explicit; notify-delay 1;
              allow-transfer { key "%1$s"; };
            };
            controls { };
            zone "%5$s" {
              type primary; file "%6$s"; allow-update { key "%1$s"; };
              also-notify { %7$s };
            };
            zone "%8$s" { type secondary; file "taken.zone"; primaries { %9$s }; };
            """
                .formatted(
                    KEY,
                    SECRET,
                    directory,
                    port,
                    given.origin(),
                    given.file(),
                    nodes(";"),
                    secondaryZone,
                    nodes(" key \"" + KEY + "\";")));
    return List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file.toString());
  }

  private String nodes(String end) {
    return nodes.stream()
        .map(node -> node.getAddress().getHostAddress() + " port " + node.getPort() + end)
        .collect(Collectors.joining(" "));
  }
}

package io.swarmdns.bench.availability;

import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.servers.PeerProcess;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs lego with its `rfc2136` provider, against the local ACME CA Pebble. Both programs send all
/// their DNS messages to one server.
final class Lego {
  private static final Program LEGO = new Program("lego", "lego");
  private static final Program PEBBLE = new Program("pebble", "pebble");
  private static final Program ENV = new Program("env", "coreutils");

  private static final String CREATE_CERTIFICATE =
      "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble"
          + " -addext subjectAltName=IP:127.0.0.1 -keyout pebble.key -out pebble.pem";

  private Lego() {}

  /// Obtains a certificate for one name. The result is a failure if lego could not add or remove
  /// the challenge's record.
  static Program.Result obtainCertificate(
      Path home, InetSocketAddress server, String label, String origin)
      throws IOException, InterruptedException {
    String nameServer = server.getAddress().getHostAddress() + ":" + server.getPort();
    int port = FreePort.choose();
    try (var pebble = startPebble(home, port, nameServer)) {
      pebble.await(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
      var result =
          ENV.run(
              home,
              List.of(
                  "--ignore-environment",
                  "LEGO_CA_CERTIFICATES=pebble.pem",
                  "RFC2136_NAMESERVER=" + nameServer,
                  "RFC2136_TSIG_ALGORITHM=hmac-sha256.",
                  "RFC2136_TSIG_KEY=" + UpdatedZone.KEY_NAME,
                  "RFC2136_TSIG_SECRET=" + UpdatedZone.KEY_SECRET,
                  LEGO.path(),
                  "--server=https://127.0.0.1:" + port + "/dir",
                  "--accept-tos",
                  "--email=hostmaster@example.org",
                  "--domains=" + label + "." + origin.substring(0, origin.length() - 1),
                  "--dns=rfc2136",
                  "--dns.resolvers=" + nameServer,
                  // Otherwise lego would query port 53 of the addresses of the zone's NS records.
                  "--dns.disable-cp",
                  "run"));
      // After a failed removal, lego only prints a warning.
      return result.text().contains("cleaning up failed")
          ? new Program.Result(1, result.text())
          : result;
    }
  }

  private static PeerProcess startPebble(Path home, int port, String nameServer)
      throws IOException, InterruptedException {
    ExternalCommand.run(home, CREATE_CERTIFICATE.split(" "));
    Path configuration = home.resolve("pebble.json");
    Files.writeString(
        configuration,
        """
        {"pebble": {"listenAddress": "127.0.0.1:%d", "certificate": "%s", "privateKey": "%s"}}
        """
            .formatted(port, home.resolve("pebble.pem"), home.resolve("pebble.key")));
    return PeerProcess.start(
        home.resolve("pebble.log"),
        List.of(
            ENV.path(),
            "PEBBLE_VA_NOSLEEP=1",
            "PEBBLE_WFE_NONCEREJECT=0",
            PEBBLE.path(),
            "-config=" + configuration,
            "-dnsserver=" + nameServer));
  }
}

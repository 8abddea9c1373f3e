package io.swarmdns.bench.transfer;

import io.swarmdns.bench.Bench;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.SigningMode;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.PeerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Update;

/// Runs Knot DNS as the primary server for all measured servers, on the load generator's core. The
/// test zone changes only through [#replaceAll] and [#edit].
final class KnotPrimary implements AutoCloseable {
  private static final int TTL_SECONDS = 3600;

  /// A command prefix that runs Knot DNS on the second core at the lowest priority, so that Knot
  /// DNS gets only the CPU time that the load generator leaves unused.
  private static final List<String> LOW_PRIORITY_PREFIX =
      List.of("taskset", "-c", "1", "nice", "-n", "19");

  private final BenchZone zone;
  private final int port;
  private final Path original;
  private final Path file;
  private final PeerProcess process;
  private int serial = 1;

  private KnotPrimary(BenchZone zone, int port, Path original, Path file, PeerProcess process) {
    this.zone = zone;
    this.port = port;
    this.original = original;
    this.file = file;
    this.process = process;
  }

  /// Starts Knot DNS and waits until it serves the zone.
  static KnotPrimary start(Bench bench, BenchZone zone, int port)
      throws IOException, InterruptedException {
    Path original = zone.file(bench.home().data(), SigningMode.UNSIGNED);
    Path home = bench.freshDirectory("primary");
    Path file = home.resolve(original.getFileName());
    Files.copy(original, file);
    Path configuration = home.resolve("knot.conf");
    Files.writeString(configuration, configuration(home, port, zone, file));
    var command = new ArrayList<>(LOW_PRIORITY_PREFIX);
    command.addAll(BenchServer.KNOT.command(bench.home().install(), configuration));
    var process = PeerProcess.start(home.resolve("log"), command);
    var primary = new KnotPrimary(zone, port, original, file, process);
    process.await(() -> primary.client().awaitSerial(1));
    return primary;
  }

  /// Returns the Knot DNS configuration. The TCP timeouts are one minute, because a secondary
  /// server that is short of CPU time can stall a transfer for that long.
  private static String configuration(Path home, int port, BenchZone zone, Path file) {
    return PeerProcess.knotPreamble(home, port)
        + """
            tcp-io-timeout: 60000
            tcp-remote-io-timeout: 60000
        acl:
          - id: here
            address: 127.0.0.1
            action: [transfer, update]
        zone:
          - domain: "%s"
            file: "%s"
            acl: here
            zonefile-sync: -1
            zonefile-load: whole
            semantic-checks: off
        """
            .formatted(zone.origin(), file.toAbsolutePath());
  }

  private BenchXfrClient client() {
    return new BenchXfrClient(port, zone.origin());
  }

  int port() {
    return port;
  }

  int serial() {
    return serial;
  }

  /// Loads a new version of the zone in which every delegation points to different name servers.
  void replaceAll() throws IOException, InterruptedException {
    serial++;
    String text = Files.readString(original).replace(" 1 14400 ", " " + serial + " 14400 ");
    Path unfinished = file.resolveSibling("unfinished");
    Files.writeString(unfinished, serial % 2 == 0 ? text.replace("hoster", "server") : text);
    Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    var _ = ExternalCommand.run("kill", "-HUP", "" + process.process().pid());
    client().awaitSerial(serial);
  }

  /// Changes the addresses of the given number of hosts in one dynamic update, which increments the
  /// serial by one.
  void edit(int hosts) throws IOException, InterruptedException {
    var origin = Name.fromString(zone.origin());
    var update = new Update(origin);
    for (int i = 0; i < hosts; i++) {
      byte[] address = {11, (byte) serial, (byte) (i >>> 8), (byte) i};
      update.replace(
          new ARecord(
              new Name("h" + i, origin),
              DClass.IN,
              TTL_SECONDS,
              InetAddress.getByAddress(address)));
    }
    var line = new SimpleResolver(InetAddress.getLoopbackAddress());
    line.setPort(port);
    line.setTCP(true);
    int code = line.send(update).getRcode();
    if (code != Rcode.NOERROR) {
      throw new IOException("the primary server rejected the UPDATE with " + Rcode.string(code));
    }
    serial++;
    client().awaitSerial(serial);
  }

  @Override
  public void close() {
    process.close();
  }
}

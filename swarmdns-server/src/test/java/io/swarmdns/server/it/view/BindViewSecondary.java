package io.swarmdns.server.it.view;

import io.swarmdns.testkit.time.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// A BIND secondary server in which each TSIG key selects a view, and transfers its zones.
final class BindViewSecondary implements AutoCloseable {
  private final ReferenceBind process;
  private final InetSocketAddress address;
  private final InetSocketAddress primary;
  private final Map<String, List<String>> zonesByKey;

  BindViewSecondary(
      Path directory, int port, InetSocketAddress primary, Map<String, List<String>> zonesByKey)
      throws IOException {
    this.primary = primary;
    this.zonesByKey = zonesByKey;
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    var text =
        new StringBuilder(
            """
            controls { };
            options {
              directory "%s"; pid-file none; session-keyfile none;
              listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; allow-notify { any; };
              recursion no; dnssec-validation no; notify no; max-cache-size 2m;
            };
            """
                .formatted(Files.createDirectories(directory), port));
    zonesByKey.forEach((key, zones) -> {
      text.append(keyStatement(key))
          .append("view %s { match-clients { key %1$s; };\n".formatted(key));
      zones.forEach(zone ->
          text.append(
              "zone %s { type secondary; primaries { %s port %d key %s; }; };\n"
                  .formatted(zone, primary.getAddress().getHostAddress(), primary.getPort(), key)));
      text.append("};\n");
    });
    process = new ReferenceBind(Files.writeString(directory.resolve("named.conf"), text), port);
  }

  static String keyStatement(String key) {
    return "key %s { algorithm hmac-sha256; secret \"%s\"; };\n"
        .formatted(key, RandomViewConfig.SECRET);
  }

  /// Returns the records of a zone; none if the transfer is refused.
  static Set<String> transfer(InetSocketAddress server, String zone, String key)
      throws IOException {
    var transfer =
        ZoneTransferIn.newAXFR(
            Name.fromString(zone),
            server,
            new TSIG(TSIG.HMAC_SHA256, key, RandomViewConfig.SECRET));
    try {
      transfer.run();
    } catch (ZoneTransferException _) {
      return Set.of();
    }
    return transfer.getAXFR().stream().map(Object::toString).collect(Collectors.toSet());
  }

  /// Waits until every copy equals the primary server's zone. Only NOTIFY can cause a refresh in
  /// time.
  void awaitCurrent() throws Exception {
    for (var view : zonesByKey.entrySet()) {
      for (var zone : view.getValue()) {
        Poll.until(
            "BIND has " + zone + " for key " + view.getKey(),
            () -> {
              var copy = transfer(address, zone, view.getKey());
              return !copy.isEmpty() && copy.equals(transfer(primary, zone, view.getKey()));
            });
      }
    }
  }

  @Override
  public void close() {
    process.close();
  }
}

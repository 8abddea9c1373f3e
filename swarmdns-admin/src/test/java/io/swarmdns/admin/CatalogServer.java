package io.swarmdns.admin;

import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Primary servers that serve catalog zones and their member zones. They allow any transfer that is
/// signed with the test's TSIG key.
enum CatalogServer implements ServerKind {
  /// BIND serves each catalog as an ordinary zone, which tests change with UPDATE.
  BIND {
    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var text = new StringBuilder();
      text.append(
          """
          key "%3$s" { algorithm hmac-sha256; secret "%4$s"; };
          options {
            directory "%1$s"; pid-file none; session-keyfile none;
            listen-on port %2$d { 127.0.0.1; }; listen-on-v6 { none; };
            recursion no; notify no; dnssec-validation no;
            allow-transfer { key "%3$s"; };
          };
          controls { };
          """
              .formatted(directory, port, PrimaryServer.KEY, PrimaryServer.SECRET));
      for (var zone : zones) {
        text.append(
            "zone \"%s\" { type primary; file \"%s\"; allow-update { key \"%s\"; }; };\n"
                .formatted(zone.origin(), zone.file(), PrimaryServer.KEY));
      }
      var file = Files.writeString(directory.resolve("named.conf"), text);
      return List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file.toString());
    }
  },

  /// Knot DNS generates the catalog from all of its zones.
  KNOT {
    @Override
    public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
        throws IOException {
      var text = new StringBuilder(Knot.preamble(directory, port));
      text.append(
          """
          key:
            - id: %1$s
              algorithm: hmac-sha256
              secret: %2$s
          acl:
            - id: all
              key: %1$s
              action: transfer
          zone:
            - domain: %3$s
              acl: all
              catalog-role: generate
          """
              .formatted(PrimaryServer.KEY, PrimaryServer.SECRET, CatalogsTest.CATALOG));
      for (var zone : zones) {
        text.append(
            """
              - domain: %s
                file: "%s"
                acl: all
                catalog-role: member
                catalog-zone: %s
            """
                .formatted(zone.origin(), zone.file(), CatalogsTest.CATALOG));
      }
      return Knot.command(directory, text);
    }
  }
}

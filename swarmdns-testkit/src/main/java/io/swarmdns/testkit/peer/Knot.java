package io.swarmdns.testkit.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs Knot DNS, by CZ.NIC, as a reference server.
public record Knot() implements ServerKind {
  public static final Program PROGRAM = new Program("knotd", "knot");

  @Override
  public String name() {
    return "knot";
  }

  /// Configures Knot DNS with soft semantic checks. With strict checks, Knot DNS would reject zones
  /// that have names below a DNAME, and the comparison must cover such zones too.
  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var text = new StringBuilder(preamble(directory, port));
    text.append(
        """
        server:
            udp-max-payload: %2$d
            version: ""
            identity: ""
        template:
          - id: default
            storage: "%1$s"
            semantic-checks: soft
            zonefile-load: whole
            zonefile-sync: -1
            journal-content: none
        zone:
        """
            .formatted(directory, UDP_ANSWER_MAX_BYTES));
    for (TestZoneFile zone : zones) {
      text.append("  - domain: \"%s\"\n    file: \"%s\"\n".formatted(zone.origin(), zone.file()));
    }
    return command(directory, text);
  }

  /// Returns the start of a configuration for a small server on 127.0.0.1 that keeps its state in
  /// the directory. A later section of the same name adds to these settings.
  public static String preamble(Path directory, int port) {
    return """
    server:
        listen: 127.0.0.1@%2$d
        rundir: "%1$s"
        udp-workers: 1
        tcp-workers: 1
        background-workers: 1
    database:
        storage: "%1$s/db"
        journal-db-max-size: 32M
        kasp-db-max-size: 16M
        timer-db-max-size: 16M
        catalog-db-max-size: 16M
    log:
      - target: stderr
        any: notice
    """
        .formatted(directory, port);
  }

  /// Writes `knot.conf` in the directory, and returns the command that starts the server.
  public static List<String> command(Path directory, CharSequence configuration)
      throws IOException {
    Path file = Files.writeString(directory.resolve("knot.conf"), configuration);
    return List.of(PROGRAM.path(), "-c", file.toString());
  }
}

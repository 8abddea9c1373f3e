package io.swarmdns.testkit.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs NSD, by NLnet Labs, as a reference server.
public record Nsd() implements ServerKind {
  public static final Program PROGRAM = new Program("nsd", "nsd");

  @Override
  public String name() {
    return "nsd";
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var text = new StringBuilder(preamble(directory, port));
    text.append(
        """
        server:
          minimal-responses: yes
          refuse-any: no
          rrl-ratelimit: 0
          ipv4-edns-size: %d
          hide-version: yes
          hide-identity: yes
        """
            .formatted(UDP_ANSWER_MAX_BYTES));
    for (TestZoneFile zone : zones) {
      text.append(
          "zone:\n  name: \"%s\"\n  zonefile: \"%s\"\n".formatted(zone.origin(), zone.file()));
    }
    return command(directory, text);
  }

  /// Returns the start of a configuration for a small server on 127.0.0.1 that keeps its state in
  /// the directory. A later section of the same name adds to these settings.
  public static String preamble(Path directory, int port) {
    return """
    server:
      ip-address: 127.0.0.1@%2$d
      username: ""
      zonesdir: "%1$s"
      database: ""
      pidfile: "%1$s/nsd.pid"
      xfrdfile: "%1$s/xfrd.state"
      zonelistfile: "%1$s/zone.list"
      xfrdir: "%1$s"
      server-count: 1
      tcp-count: 50
    remote-control:
      control-enable: no
    """
        .formatted(directory, port);
  }

  /// Writes `nsd.conf` in the directory, and returns the command that starts the server.
  public static List<String> command(Path directory, CharSequence configuration)
      throws IOException {
    Path file = Files.writeString(directory.resolve("nsd.conf"), configuration);
    return List.of(PROGRAM.path(), "-d", "-c", file.toString());
  }
}

package io.swarmdns.server.it;

import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Nsd;
import io.swarmdns.testkit.peer.Program;
import io.swarmdns.testkit.peer.RunningServer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A third-party DNS server that runs with a minimal base configuration, followed by the output of
/// `swarmctl zone show --peer`.
///
/// @param generated the output of that command
public record GeneratedConfigPeer(Kind kind, String generated) implements ServerKind {
  private static final String ZONE = "\n\n# For ";
  private static final Path POWERDNS_SCHEMA =
      Path.of("/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql");

  public enum Kind {
    bind("named-checkconf %s/peer.conf"),
    knot("knotc -c %s/peer.conf conf-check"),
    nsd("nsd-checkconf %s/peer.conf"),
    pdns("sh -e %s/peer.conf");

    private final String check;

    Kind(String check) {
      this.check = check;
    }

    public Program program() {
      return switch (this) {
        case bind -> Bind.PROGRAM;
        case knot -> Knot.PROGRAM;
        case nsd -> Nsd.PROGRAM;
        case pdns -> new Program("pdns_server", "pdns-backend-sqlite3");
      };
    }
  }

  /// Starts a server on a free port. The server is also the cluster's primary server for one zone,
  /// which is named after the program.
  ///
  /// @param key the TSIG key that the server shares with the cluster
  /// @param zones the zones that the server transfers from the cluster
  public static RunningServer start(
      Kind kind, TestNode node, String key, Path directory, String... zones)
      throws IOException, InterruptedException {
    int port = FreePort.choose();
    var address = "127.0.0.1:" + port;
    var own = kind + ".example";
    node.ctl("secondary", "add", address, "--key", key).mustSucceed();
    // The first transfer fails, because the primary server is not running yet.
    node.ctl("zone", "create", own, "--from", address, "--key", key, "--timeout", "5s");
    var file =
        Files.writeString(
            directory.resolve(kind + ".zone"),
            """
            $ORIGIN %s.
            @ 300 SOA ns hostmaster 1 7200 3600 1209600 300
            @ 300 NS ns
            ns 300 A 192.0.2.1
            """
                .formatted(own));
    var all = Stream.concat(Stream.of(zones), Stream.of(own)).toArray(String[]::new);
    return RunningServer.start(
        of(kind, node, all),
        directory.resolve(kind.name()),
        port,
        List.of(new TestZoneFile(own + ".", file)));
  }

  /// Combines the configurations for several zones. The shared part is included only once.
  private static GeneratedConfigPeer of(Kind kind, TestNode node, String... zones)
      throws IOException, InterruptedException {
    var text = new StringBuilder();
    for (var zone : zones) {
      var printed =
          node.ctl("zone", "show", zone, "--peer", kind.name())
              .mustSucceed()
              .replaceAll("(?m)^swarmctl: warning.*\n", "");
      text.append(text.isEmpty() ? printed : printed.substring(printed.indexOf(ZONE)));
    }
    return new GeneratedConfigPeer(kind, text.toString());
  }

  @Override
  public String name() {
    return kind.name();
  }

  /// @param zones the zones that the server loads from files
  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    for (var zone : zones) {
      var origin = zone.origin().replaceFirst("\\.$", "");
      Files.copy(zone.file(), directory.resolve(origin + ".zone"));
    }
    var file = directory.resolve("peer.conf");
    Files.writeString(file, text(directory, port, zones));
    run(directory, kind.check.formatted(directory).split(" ", -1));
    return switch (kind) {
      case bind -> command("-g", "-n", "1", "-c", file.toString());
      case knot -> command("-c", file.toString());
      case nsd -> command("-d", "-c", file.toString());
      case pdns -> command("--config-dir=" + directory);
    };
  }

  private List<String> command(String... arguments) {
    var command = new ArrayList<>(List.of(kind.program().path()));
    command.addAll(List.of(arguments));
    return command;
  }

  public static void run(Path directory, String... command) throws IOException {
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new AssertionError(String.join(" ", command) + ": " + said);
    }
  }

  private String text(Path directory, int port, List<TestZoneFile> zones) throws IOException {
    return switch (kind) {
      case bind -> bind(directory, port);
      case knot ->
          Knot.preamble(directory, port)
              + "template:\n  - id: default\n    storage: \"%s\"\n".formatted(directory)
              + generated.replace("id: member\n", "id: member\n    storage: " + directory + "\n");
      case nsd -> Nsd.preamble(directory, port) + generated;
      case pdns -> powerDns(directory, port, zones);
    };
  }

  /// BIND allows only one `options` statement, so the generated options are merged into it.
  private String bind(Path directory, int port) {
    var options =
        """
        options {
          directory "%1$s"; pid-file none; session-keyfile none;
          listen-on port %2$d { 127.0.0.1; }; listen-on-v6 { none; };
          recursion no; dnssec-validation no; notify-delay 0;
        """
            .formatted(directory, port);
    return "controls { };\n"
        + (generated.contains("options {")
            ? generated.replace("options {", options)
            : options + "};\n" + generated);
  }

  /// Writes `pdns.conf` and returns the shell commands that set up the database in that directory.
  private String powerDns(Path directory, int port, List<TestZoneFile> zones) throws IOException {
    Files.writeString(
        directory.resolve("pdns.conf"),
        """
        launch=gsqlite3
        gsqlite3-database=%1$s/pdns.db
        gsqlite3-dnssec=yes
        socket-dir=%1$s
        local-address=127.0.0.1
        local-port=%2$d
        primary=yes
        secondary=yes
        xfr-cycle-interval=1
        security-poll-suffix=
        """
            .formatted(directory, port));
    var commands = new StringBuilder();
    commands.append("sqlite3 %s/pdns.db < %s\n".formatted(directory, POWERDNS_SCHEMA));
    commands.append(
        "pdnsutil() { command pdnsutil --config-dir=%s \"$@\"; }\n".formatted(directory));
    for (var zone : zones) {
      commands.append("pdnsutil load-zone %s %s\n".formatted(zone.origin(), zone.file()));
    }
    return commands + generated;
  }
}

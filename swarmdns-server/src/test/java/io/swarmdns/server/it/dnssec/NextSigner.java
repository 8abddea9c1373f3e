package io.swarmdns.server.it.dnssec;

import io.swarmdns.server.it.GeneratedConfigPeer;
import io.swarmdns.testkit.peer.ServerKind;
import io.swarmdns.testkit.peer.TestZoneFile;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;

/// A third-party DNS server that continues to sign zones with the keys from `swarmctl dnssec
/// export`. The keys are installed as the manual and the exported files describe.
///
/// Each zone's key files must be in the directory `exported`, next to its zone file.
record NextSigner(GeneratedConfigPeer.Kind kind) implements ServerKind {
  @Override
  public String name() {
    return kind.name();
  }

  @Override
  public List<String> prepare(Path directory, int port, List<TestZoneFile> zones)
      throws IOException {
    var configuration = new StringBuilder(header());
    for (var zone : zones) {
      configuration.append(configuration(zone));
    }
    var command =
        new GeneratedConfigPeer(kind, configuration.toString()).prepare(directory, port, zones);
    for (var zone : zones) {
      new ZoneShell(zone.origin(), directory).run(importCommands(zone));
    }
    return command;
  }

  private String header() {
    return switch (kind) {
      case bind -> "options { notify no; allow-transfer { 127/8; }; };\n";
      case knot ->
          """
          acl:
            - id: here
              address: 127.0.0.0/8
              action: transfer
          """;
      case pdns, nsd -> "";
    };
  }

  private static List<Path> files(TestZoneFile zone, String extension) throws IOException {
    try (var files = Files.list(zone.file().resolveSibling("exported"))) {
      return files.filter(file -> file.toString().endsWith(extension)).toList();
    }
  }

  /// Returns the fields of the state file of each key that is not being retired.
  private static List<Properties> liveKeys(TestZoneFile zone) throws IOException {
    var keys = new ArrayList<Properties>();
    for (var file : files(zone, ".state")) {
      var state = new Properties();
      state.load(new StringReader(Files.readString(file)));
      if ("omnipresent".equals(state.getProperty("GoalState"))) {
        keys.add(state);
      }
    }
    return keys;
  }

  private static String role(Properties key) {
    return "no".equals(key.getProperty("KSK"))
        ? "zsk"
        : "no".equals(key.getProperty("ZSK")) ? "ksk" : "csk";
  }

  /// Returns a policy with the same algorithms and key roles as the exported keys.
  private String configuration(TestZoneFile zone) throws IOException {
    var keys = liveKeys(zone);
    return switch (kind) {
      case bind ->
          """
          dnssec-policy "%1$s" { dnskey-ttl 300; keys { %2$s }; };
          zone "%1$s" { type primary; file "%1$szone"; dnssec-policy "%1$s"; inline-signing yes; };
          """
              .formatted(
                  zone.origin(),
                  keys.stream().map(NextSigner::bindKey).collect(Collectors.joining(" ")));
      case knot ->
          // An automatic policy of Knot DNS has one CSK, or one KSK and one ZSK.
          """
          policy:
            - id: %1$s
              manual: %2$b
              single-type-signing: %3$b
              algorithm: %4$s
              ksk-size: %5$s
              zsk-size: %5$s
          zone:
            - domain: %1$s
              dnssec-signing: on
              dnssec-policy: %1$s
              acl: here
          """
              .formatted(
                  zone.origin(),
                  !List.of(List.of("csk"), List.of("ksk", "zsk"))
                      .contains(keys.stream().map(NextSigner::role).sorted().toList()),
                  keys.size() == 1,
                  SigningAlgorithm.of(algorithm(keys.getFirst()))
                      .orElseThrow()
                      .name()
                      .toLowerCase(Locale.ROOT),
                  keys.getFirst().getProperty("Length"));
      case pdns, nsd -> "";
    };
  }

  private static int algorithm(Properties key) {
    return Integer.parseInt(key.getProperty("Algorithm"));
  }

  private static String bindKey(Properties key) {
    return "%s lifetime unlimited algorithm %d %s;"
        .formatted(role(key), algorithm(key), algorithm(key) < 13 ? key.getProperty("Length") : "");
  }

  private String importCommands(TestZoneFile zone) throws IOException {
    return switch (kind) {
      case bind, nsd -> "cp " + zone.file().resolveSibling("exported") + "/K* .";
      case knot ->
          commands(zone, "; Knot DNS: ")
              .replace("keymgr", "keymgr -c peer.conf")
              .replaceAll("(?m)^.* import-bind .*$", "ID=\\$($0 | head -1)");
      case pdns -> commands(zone, "; PowerDNS: ") + "pdnsutil rectify-zone $ZONE";
    };
  }

  /// Returns the commands that the comments in the public key files list for one server.
  private static String commands(TestZoneFile zone, String prefix) throws IOException {
    var script = new StringBuilder();
    for (var file : files(zone, ".key")) {
      Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(prefix))
          .map(line -> line.substring(prefix.length()).replaceAll("\\b(ZONE|ID)\\b", "\\$$1"))
          .map(line -> line.replace("FILE", file.toString().replaceFirst("\\.key$", "")))
          .forEach(line -> script.append(line).append('\n'));
    }
    return script.toString();
  }
}

package io.swarmdns.bench.servers;

import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.testkit.peer.Bind;
import io.swarmdns.testkit.peer.Knot;
import io.swarmdns.testkit.peer.Nsd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A DNS server to benchmark, with its configuration and start command. The configuration templates
/// are in `swarmdns-bench/peers`. They contain `@NAME@` placeholders and include a generated list
/// of zones.
public enum BenchServer {
  OURS("swarmdns.yaml", 1),
  NSD("nsd.conf", 2),
  KNOT("knot.conf", 3),
  BIND("named.conf", 4),
  /// PowerDNS with its BIND backend, which keeps the zone files in memory.
  POWERDNS("pdns.conf", 5);

  /// SwarmDNS and the servers that it is compared with by default.
  public static final List<BenchServer> DEFAULTS = List.of(OURS, NSD, KNOT);

  private static final int TLS_PORT_OFFSET = 10;

  private final String template;
  private final int portOffset;

  BenchServer(String template, int portOffset) {
    this.template = template;
    this.portOffset = portOffset;
  }

  /// The offset of the server's port from the benchmark's first port. The echo server has offset 0.
  public int portOffset() {
    return portOffset;
  }

  public String label() {
    return name().toLowerCase(java.util.Locale.ROOT);
  }

  /// Returns the command that runs the server in the foreground.
  ///
  /// @param install the unpacked SwarmDNS archive
  public List<String> command(Path install, Path configuration) {
    String file = configuration.toString();
    return switch (this) {
      case OURS -> List.of(install.resolve("bin/swarmdnsd").toString(), "run", "--config", file);
      case NSD -> List.of(Nsd.PROGRAM.path(), "-d", "-c", file);
      case KNOT -> List.of(Knot.PROGRAM.path(), "-c", file);
      case BIND -> List.of(Bind.PROGRAM.path(), "-g", "-n", "1", "-c", file);
      case POWERDNS ->
          List.of(PowerDnsServer.SERVER.path(), "--config-dir=" + configuration.resolveSibling(""));
    };
  }

  /// Returns the configuration lines that declare a zone.
  private String zoneLines(String origin, Path file) {
    return switch (this) {
      case OURS -> "";
      case NSD -> "zone:\n  name: \"%s\"\n  zonefile: \"%s\"\n".formatted(origin, file);
      case KNOT -> "zone:\n  - domain: \"%s\"\n    file: \"%s\"\n".formatted(origin, file);
      case BIND, POWERDNS -> "zone \"%s\" { type master; file \"%s\"; };\n".formatted(origin, file);
    };
  }

  /// Returns the first line of the server's version output.
  public String version(Path install) throws IOException, InterruptedException {
    String[] command =
        switch (this) {
          case OURS -> new String[] {install.resolve("bin/swarmdnsd").toString(), "--version"};
          case NSD -> new String[] {Nsd.PROGRAM.path(), "-v"};
          case KNOT -> new String[] {Knot.PROGRAM.path(), "-V"};
          case BIND -> new String[] {Bind.PROGRAM.path(), "-v"};
          case POWERDNS -> new String[] {PowerDnsServer.UTILITY.path(), "--version"};
        };
    return ExternalCommand.run(command).lines().findFirst().orElse("");
  }

  /// Returns the port for DNS over TLS, for servers that support it.
  ///
  /// @param port the server's port for plain DNS
  public static int tlsPort(int port) {
    return port + TLS_PORT_OFFSET;
  }

  /// Writes the server's configuration file, and the list of zones as `zones.conf` in the same
  /// directory.
  ///
  /// @param templates the directory of the configuration templates
  /// @param home the server's state directory, initially empty
  /// @param port the port to listen on, at the loopback address
  public Path configure(
      BenchZone zone, Path zoneFile, CookieMode cookies, Path templates, Path home, int port)
      throws IOException {
    Files.createDirectories(home);
    String text = Files.readString(templates.resolve(template));
    text = fill(text, "PORT", "" + port);
    text = fill(text, "TLS_PORT", "" + tlsPort(port));
    text = fill(text, "HOME", home.toAbsolutePath().toString());
    text = fill(text, "COOKIES", cookies == CookieMode.ANSWERED ? "yes" : "no");
    text = fill(text, "ZONES", zoneFile.toAbsolutePath().resolveSibling("").toString());
    var zones = new StringBuilder();
    for (int index = 0; index < zone.zones(); index++) {
      zones.append(zoneLines(zone.origin(index), zone.sibling(zoneFile.toAbsolutePath(), index)));
    }
    Files.writeString(home.resolve("zones.conf"), zones);
    Path file = home.resolve(template).toAbsolutePath();
    Files.writeString(file, text);
    return file;
  }

  private static String fill(String text, String key, String value) {
    return text.replace("@" + key + "@", value);
  }
}

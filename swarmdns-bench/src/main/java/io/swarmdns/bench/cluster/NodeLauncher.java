package io.swarmdns.bench.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The command line that starts `swarmdnsd`.
///
/// @param command the words that precede the program's arguments
public record NodeLauncher(List<String> command) {
  public NodeLauncher {
    command = List.copyOf(command);
  }

  /// Returns the launcher for an unpacked SwarmDNS archive.
  public static NodeLauncher installed(Path install) {
    return new NodeLauncher(List.of(install.resolve("bin/swarmdnsd").toString()));
  }

  /// Returns a launcher for tests that runs the server from this JVM's class path.
  public static NodeLauncher onClassPath() {
    return new NodeLauncher(
        List.of(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "--sun-misc-unsafe-memory-access=allow",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:-UsePerfData",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx512m",
            "-cp",
            System.getProperty("java.class.path"),
            "io.swarmdns.server.Main"));
  }

  /// Returns this launcher prefixed with a wrapper command, such as `ip netns exec NAME`.
  public NodeLauncher wrappedIn(List<String> wrapper) {
    var all = new ArrayList<>(wrapper);
    all.addAll(command);
    return new NodeLauncher(all);
  }

  /// Returns a launcher for nodes that apply the default rate limits to IPv4 loopback clients.
  public NodeLauncher withRateLimits() {
    return wrappedIn(
        List.of("env", "SWARMDNS_RATE_LIMIT_ENABLED=true", "SWARMDNS_RATE_LIMIT_EXEMPT=::1"));
  }

  List<String> with(List<String> arguments) {
    var all = new ArrayList<>(command);
    all.addAll(arguments);
    return all;
  }
}

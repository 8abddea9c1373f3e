package io.swarmdns.server.cli;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.MemberMarkerFile;
import io.swarmdns.server.log.Logging;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The option that names the configuration file, for commands that need a node's configuration.
final class ConfigOption {
  static final String DEFAULT_TEXT = "/etc/swarmdns/swarmdns.yaml";

  /// That of the service.
  static final Path DEFAULT = Path.of(DEFAULT_TEXT);

  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description =
          "The configuration file. Default: /etc/swarmdns/swarmdns.yaml, or if that is not there, what"
              + " holds without one, in the current directory.")
  private Path file = DEFAULT;

  /// Reads it, and has libraries be silent but for warnings: what the command prints is for people.
  ///
  /// @throws ConfigurationException with every problem there is
  Configuration read() throws ConfigurationException {
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT);
    if (file.equals(DEFAULT) && !Files.exists(file)) {
      return Configuration.fromEnvironment(Path.of(""), System.getenv());
    }
    return Configuration.read(file, System.getenv());
  }

  /// Whether this is the configuration that the machine's service runs with.
  boolean isServiceConfig() {
    return file.equals(DEFAULT) && Files.exists(file);
  }

  /// Notes beside the file that this machine is a node of a swarm.
  void writeMemberMarker(String node, String cluster, Path dataDirectory) {
    if (Files.exists(file)) {
      MemberMarkerFile.forConfig(file).write(node, cluster, dataDirectory);
    }
  }
}

package io.swarmdns.server.cli;

import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.MemberMarkerFile;
import io.swarmdns.server.log.Logging;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// The `--config` option, shared by the commands that need the node's configuration.
final class ConfigOption {
  static final String DEFAULT_TEXT = "/etc/swarmdns/swarmdns.yaml";

  /// The configuration file that the system service uses.
  static final Path DEFAULT = Path.of(DEFAULT_TEXT);

  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description =
          "The configuration file. Default: /etc/swarmdns/swarmdns.yaml."
              + " If that file does not exist, the built-in defaults apply,"
              + " with paths relative to the current directory.")
  private Path file = DEFAULT;

  /// Reads the configuration. Also limits logging to warnings and errors, so that log lines of
  /// libraries do not clutter the command's output.
  ///
  /// @throws ConfigurationException with all problems found
  Configuration read() throws ConfigurationException {
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT);
    if (file.equals(DEFAULT) && !Files.exists(file)) {
      return Configuration.fromEnvironment(Path.of(""), System.getenv());
    }
    return Configuration.read(file, System.getenv());
  }

  Path file() {
    return file;
  }

  /// Returns whether the selected file is the configuration of this machine's system service.
  boolean isServiceConfig() {
    return file.equals(DEFAULT) && Files.exists(file);
  }

  /// Writes the [MemberMarkerFile] next to the configuration file, to record that this machine is a
  /// cluster member. Does nothing if the configuration file does not exist.
  void writeMemberMarker(String node, String cluster, Path dataDirectory) {
    if (Files.exists(file)) {
      MemberMarkerFile.forConfig(file).write(node, cluster, dataDirectory);
    }
  }
}

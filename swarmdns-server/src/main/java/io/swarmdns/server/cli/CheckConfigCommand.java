package io.swarmdns.server.cli;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.config.ConfigProblem;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.Bootstrap;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.server.daemon.FailureText;
import io.swarmdns.server.daemon.MemberMarkerFile;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.log.Logging;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmdnsd check-config`: validates a configuration as `run` would, without starting the node.
@Command(
    name = "check-config",
    description = {
      "Checks a configuration file for errors, without starting the node.",
      "The check includes the environment variables that override the file, and the files"
          + " that the configuration refers to. To check zone files, use check-zone."
    },
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Run this command as the user that runs the node, so that file permissions are"
          + " checked correctly. Each error is printed on its own line. Warnings include files"
          + " that backups would omit and a hardware security module (HSM) that does not work.",
      "",
      "Exit codes: 0 the configuration is valid, with or without warnings; 1 it has errors.",
      "",
      "Example:",
      "  swarmdnsd check-config /etc/swarmdns/swarmdns.yaml"
    })
public final class CheckConfigCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The configuration file to check. Default: " + ConfigOption.DEFAULT_TEXT + ".")
  private Path file = ConfigOption.DEFAULT;

  @Override
  public Integer call() {
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT); // the TLS check loads Netty
    PrintWriter err = spec.commandLine().getErr();
    for (ConfigProblem warning : Configuration.unknownVariables(System.getenv())) {
      err.println("warning: " + warning);
    }
    List<String> problems = problems(err);
    if (!problems.isEmpty()) {
      problems.forEach(err::println);
      return 1;
    }
    spec.commandLine().getOut().println(file + ": no errors");
    return 0;
  }

  private List<String> problems(PrintWriter err) {
    try {
      var configuration = Configuration.read(file, System.getenv());
      ConfigFileChecks.warnings(configuration)
          .forEach(warning -> err.println("warning: " + warning));
      return Stream.concat(
              ConfigFileChecks.problems(configuration).stream(),
              membershipProblem(configuration).stream())
          .toList();
    } catch (ConfigurationException e) {
      return e.problems().stream().map(ConfigProblem::toString).toList();
    }
  }

  /// Returns the error, if any, that would prevent startup because of the node's cluster membership
  /// or bootstrap configuration.
  private Optional<String> membershipProblem(Configuration configuration) {
    var files = new ClusterFiles(configuration.node().dataDirectory());
    try {
      new NodeOptions(configuration).cluster(files);
      if (Bootstrap.ifNeeded(configuration, file).isEmpty() && files.isStandalone()) {
        MemberMarkerFile.forConfig(file).requireAbsent(files.dataDirectory());
      }
      return Optional.empty();
    } catch (AccessDeniedException _) {
      return Optional.empty(); // the current user lacks permission to read the node's private files
    } catch (IOException e) {
      return Optional.of(FailureText.of(e));
    }
  }
}

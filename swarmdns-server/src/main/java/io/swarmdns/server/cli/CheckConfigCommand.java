package io.swarmdns.server.cli;

import io.swarmdns.cluster.node.ClusterFiles;
import io.swarmdns.server.config.ConfigProblem;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.daemon.Bootstrap;
import io.swarmdns.server.daemon.ConfigFileChecks;
import io.swarmdns.server.daemon.FailureText;
import io.swarmdns.server.daemon.MemberMarkerFile;
import io.swarmdns.server.daemon.NodeOptions;
import io.swarmdns.server.daemon.ServerVersion;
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

/// `swarmdnsd check-config`: reads a configuration as `run` would, and starts nothing.
@Command(
    name = "check-config",
    description = {
      "Checks a configuration file.",
      "With the environment variables that override it, and the files that it names; zones are",
      "checked with check-zone."
    },
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {
      "",
      "Exit codes: 0 it can be used, 1 it cannot; every mistake is on a line of its own. Warnings",
      "are of what backups would lack, and of a device for keys (HSM) that does not work: run it",
      "as the user that the node runs as.",
      "",
      "Example:",
      "  swarmdnsd check-config /etc/swarmdns/swarmdns.yaml"
    })
public final class CheckConfigCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The configuration file. Default: " + ConfigOption.DEFAULT_TEXT + ".")
  private Path file = ConfigOption.DEFAULT;

  @Override
  public Integer call() {
    PrintWriter err = spec.commandLine().getErr();
    for (ConfigProblem warning : Configuration.unknownVariables(System.getenv())) {
      err.println("warning: " + warning);
    }
    List<String> problems = problems(err);
    if (!problems.isEmpty()) {
      problems.forEach(err::println);
      return 1;
    }
    spec.commandLine().getOut().println(file + ": no mistakes");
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

  /// Whether a node would refuse to start for what is known of its swarm.
  private Optional<String> membershipProblem(Configuration configuration) {
    var files = new ClusterFiles(configuration.node().dataDirectory());
    try {
      new NodeOptions(configuration).cluster(files);
      if (Bootstrap.ifNeeded(configuration, file).isEmpty() && files.isStandalone()) {
        MemberMarkerFile.forConfig(file).requireAbsent(files.dataDirectory());
      }
      return Optional.empty();
    } catch (AccessDeniedException _) {
      return Optional.empty(); // the node's own business, and not to be seen by whoever asks
    } catch (IOException e) {
      return Optional.of(FailureText.of(e));
    }
  }
}

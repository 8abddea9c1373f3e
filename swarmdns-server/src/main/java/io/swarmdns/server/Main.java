package io.swarmdns.server;

import io.swarmdns.cluster.node.RemovedNodeException;
import io.swarmdns.cluster.recovery.DuplicateNodeException;
import io.swarmdns.server.cli.CheckConfigCommand;
import io.swarmdns.server.cli.CheckZoneCommand;
import io.swarmdns.server.cli.DrillCommand;
import io.swarmdns.server.cli.InitCommand;
import io.swarmdns.server.cli.JoinCommand;
import io.swarmdns.server.cli.KubernetesZoneCommand;
import io.swarmdns.server.cli.PrepareAotCommand;
import io.swarmdns.server.cli.RecoverCommand;
import io.swarmdns.server.cli.RenewIssuerCommand;
import io.swarmdns.server.cli.RestoreCommand;
import io.swarmdns.server.cli.RunCommand;
import io.swarmdns.server.cli.SampleConfigCommand;
import io.swarmdns.server.cli.SetConfigCommand;
import io.swarmdns.server.daemon.FailureText;
import io.swarmdns.server.daemon.HostNameCache;
import io.swarmdns.server.daemon.Node;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.system.ExceptionText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The entry point of `swarmdnsd`. Parses the command line, runs one command and maps failures to
/// exit codes.
@Command(
    name = "swarmdnsd",
    description = "Runs and sets up a node of SwarmDNS, a clustered authoritative DNS server.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      RunCommand.class,
      InitCommand.class,
      JoinCommand.class,
      RecoverCommand.class,
      RenewIssuerCommand.class,
      RestoreCommand.class,
      DrillCommand.class,
      KubernetesZoneCommand.class,
      CheckConfigCommand.class,
      SetConfigCommand.class,
      CheckZoneCommand.class,
      SampleConfigCommand.class,
      PrepareAotCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  swarmdnsd run --config /etc/swarmdns/swarmdns.yaml",
      "  swarmdnsd check-config /etc/swarmdns/swarmdns.yaml",
      "  swarmdnsd check-zone example.test /etc/swarmdns/zones/example.test.zone",
      "",
      "Exit codes: 0 success, 1 failure, 2 usage error. The run command also exits with 4"
          + " if an event loop failed (restart the node), 5 if the node was removed from the"
          + " cluster, and 6 if the same node is already running on another machine.",
      "",
      "For help on a command, run: swarmdnsd COMMAND --help"
    })
final class Main implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  private Main() {}

  /// Reports a usage error. Picocli calls this method only if no command was given.
  @Override
  public Integer call() {
    throw new ParameterException(spec.commandLine(), "no command given");
  }

  /// Runs one command and exits with its code.
  public static void main(String[] args) {
    HostNameCache.shorten();
    System.exit(execute(args));
  }

  /// Runs the command and prints any [Error], such as an out-of-memory error, or a linkage error in
  /// an installation that mixes two versions. Some libraries suppress the report of uncaught
  /// exceptions, so the process would otherwise exit without a message.
  private static int execute(String[] args) {
    try {
      return isPlainRun(args) ? run(Path.of(args[2])) : commandLine().execute(args);
    } catch (Error e) {
      System.err.println("swarmdnsd: " + ExceptionText.of(e));
      e.printStackTrace();
      return CommandLine.ExitCode.SOFTWARE;
    }
  }

  /// Returns whether the arguments are exactly `run --config FILE`, the form that service managers
  /// use. This form is run without picocli, because loading picocli takes a fifth of the startup
  /// time. The JVM's AOT cache does not help, because picocli's class file version is too old to be
  /// cached.
  private static boolean isPlainRun(String[] args) {
    return args.length == 3 && args[0].equals("run") && args[1].equals("--config");
  }

  private static int run(Path config) {
    try {
      return new RunCommand(config).call();
    } catch (Exception e) {
      System.err.println(message(e));
      return exitCode(e);
    }
  }

  static CommandLine commandLine() {
    return new CommandLine(new Main())
        .setUsageHelpWidth(100)
        .setExpandAtFiles(false) // do not treat @NAME as a file of arguments
        .setParameterExceptionHandler((e, args) -> handleUsageError(e))
        .setExecutionExceptionHandler(
            (e, commandLine, result) -> handleFailure(e, commandLine.getErr()));
  }

  private static int handleUsageError(ParameterException e) {
    CommandLine command = e.getCommandLine();
    PrintWriter err = command.getErr();
    String name = command.getCommandSpec().qualifiedName();
    err.println(name + ": " + FailureText.printable(String.valueOf(e.getMessage())));
    CommandLine.UnmatchedArgumentException.printSuggestions(e, err);
    err.println("For usage, run: " + name + " --help");
    return CommandLine.ExitCode.USAGE;
  }

  private static int handleFailure(Exception e, PrintWriter err) {
    err.println(message(e));
    return exitCode(e);
  }

  private static String message(Exception e) {
    return "swarmdnsd: " + FailureText.of(e);
  }

  private static int exitCode(Exception e) {
    return switch (e) {
      case RemovedNodeException _ -> Node.EXIT_REMOVED;
      case DuplicateNodeException _ -> Node.EXIT_DUPLICATE;
      default -> CommandLine.ExitCode.SOFTWARE;
    };
  }
}

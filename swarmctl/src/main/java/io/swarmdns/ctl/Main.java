package io.swarmdns.ctl;

import io.swarmdns.ctl.admin.AdminCommand;
import io.swarmdns.ctl.apply.ApplyCommand;
import io.swarmdns.ctl.apply.DiffCommand;
import io.swarmdns.ctl.apply.ExportCommand;
import io.swarmdns.ctl.backup.BackupCommand;
import io.swarmdns.ctl.catalog.CatalogCommand;
import io.swarmdns.ctl.certificate.CertificateCommand;
import io.swarmdns.ctl.change.ChangeCommand;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.ConnectionOptions;
import io.swarmdns.ctl.command.OutputOptions;
import io.swarmdns.ctl.command.ProcessContext;
import io.swarmdns.ctl.command.RootCommand;
import io.swarmdns.ctl.dnssec.DnssecCommand;
import io.swarmdns.ctl.grant.GrantCommands;
import io.swarmdns.ctl.group.GroupCommand;
import io.swarmdns.ctl.issuer.IssuerCommand;
import io.swarmdns.ctl.key.TsigKeyCommand;
import io.swarmdns.ctl.migrate.plan.ImportConfigCommand;
import io.swarmdns.ctl.node.ClockCommand;
import io.swarmdns.ctl.node.NodeCommand;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.ctl.record.RecordCommand;
import io.swarmdns.ctl.secondary.SecondaryCommand;
import io.swarmdns.ctl.stats.StatsCommand;
import io.swarmdns.ctl.stats.TailCommand;
import io.swarmdns.ctl.steer.ExplainCommand;
import io.swarmdns.ctl.steer.PoolCommand;
import io.swarmdns.ctl.steer.SteeringCommand;
import io.swarmdns.ctl.swarm.AuditCommand;
import io.swarmdns.ctl.swarm.DoctorCommand;
import io.swarmdns.ctl.swarm.StatusCommands;
import io.swarmdns.ctl.token.TokenCommand;
import io.swarmdns.ctl.trail.TrailCommand;
import io.swarmdns.ctl.view.ViewCommand;
import io.swarmdns.ctl.web.ApiKeyCommand;
import io.swarmdns.ctl.web.WebCommand;
import io.swarmdns.ctl.zone.ZoneCommand;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.input.InvalidInputException;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The entry point and root command of `swarmctl`.
@Command(
    name = "swarmctl",
    description = "Manages the zones and nodes of a SwarmDNS cluster.",
    footer = {
      "",
      "To select a node, use --server HOST:PORT with --identity FILE, or use --socket"
          + " PATH on the node itself. Options that you omit are read from the environment"
          + " variables SWARMCTL_SERVER, SWARMCTL_SOCKET, SWARMCTL_IDENTITY,"
          + " SWARMCTL_TIMEOUT and SWARMCTL_OUTPUT, and then from the"
          + " configuration file. The file is"
          + " ~/.config/swarmctl/config, unless SWARMCTL_CONFIG names another one:",
      "  server = ns1.example.org:7530, ns2.example.org:7530",
      "  identity = ~/.config/swarmctl/alice.pem",
      "  timeout = 30s",
      "  output = text",
      "",
      "If no node is specified anywhere, swarmctl tries these admin sockets in order:",
      "  ./run/admin.sock, ./run/*/admin.sock, ./run/*/data/admin.sock (only if you own them)",
      "  /run/swarmdns/admin.sock",
      "  $SWARMDNS_NODE_DATA_DIRECTORY/admin.sock",
      "  /var/lib/swarmdns/data/admin.sock, /var/lib/swarmdns/admin.sock",
      "",
      "Set NO_COLOR to disable coloured output. Every command accepts --yes, even if it never prompts.",
      "",
      "Examples:",
      "  swarmctl status",
      "  swarmctl record set example.org www A 192.0.2.1 --wait live",
      "  swarmctl zone import example.org.zone",
      "  swarmctl -s ns1.example.org:7530 -i alice.pem zone list -o json",
      "",
      "Exit codes: 0 done; 1 failed, or not confirmed; 2 usage error; 3 rejected by"
          + " the cluster; 4 the cluster is unreachable or has no leader, or the outcome of"
          + " the change is unknown; 5 committed, but not yet served by every live node;"
          + " 6 the cluster differs from the files of diff, apply or an import.",
      "For help on a command, run: swarmctl COMMAND --help"
    })
public final class Main extends CommandGroup implements RootCommand {
  /// picocli rejects a smaller width.
  private static final int HELP_WIDTH_MIN = 55;

  private static final int HELP_WIDTH_MAX = 100;

  private final ProcessContext context;
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  private Main(ProcessContext context) {
    this.context = context;
  }

  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        ZoneCommand.class,
        RecordCommand.class,
        ChangeCommand.class,
        ApplyCommand.class,
        DiffCommand.class,
        ExportCommand.class,
        ViewCommand.class,
        PoolCommand.class,
        SteeringCommand.class,
        ExplainCommand.class,
        ImportConfigCommand.class,
        NodeCommand.class,
        GroupCommand.class,
        TrailCommand.class,
        SecondaryCommand.class,
        CatalogCommand.class,
        BackupCommand.class,
        TokenCommand.class,
        AdminCommand.class,
        ApiKeyCommand.class,
        WebCommand.class,
        IssuerCommand.class,
        ClockCommand.class,
        CertificateCommand.class,
        DoctorCommand.class,
        TsigKeyCommand.class,
        DnssecCommand.class,
        GrantCommands.AddGrant.class,
        GrantCommands.ListGrants.class,
        GrantCommands.Revoke.class,
        GrantCommands.May.class,
        AuditCommand.class,
        StatsCommand.class,
        TailCommand.class,
        StatusCommands.Status.class,
        StatusCommands.Watch.class,
        CompletionCommand.class,
        SwarmctlPrepareCommand.class);
  }

  /// Runs one command and halts the JVM with the command's exit code. `System.exit` would be
  /// slower, because it first searches every library for a logger with which to log the exit.
  public static void main(String[] args) {
    Runtime.getRuntime().halt(run(ProcessContext.ofProcess(), args));
  }

  /// Runs one command and returns its exit code.
  public static int run(ProcessContext context, String... args) {
    int code = commandLine(context, List.of(args)).execute(args);
    context.terminal().flush();
    return code;
  }

  /// @param arguments the command line; if empty, all commands are built
  static CommandLine commandLine(ProcessContext context, List<String> arguments) {
    var root = new CommandLine(new Main(context));
    boolean isPart = CommandTree.add(root, arguments);
    CommandOverview.install(root);
    return root.setOut(context.terminal().out())
        .setErr(context.terminal().err())
        .setUsageHelpWidth(helpWidth(context.terminal()))
        .setExpandAtFiles(false) // "@" means the zone apex, and never introduces an argument file
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
        .setExecutionStrategy(parsed -> {
          CommandHelp.arrangeIfRequested(parsed);
          return CommandGroup.execute(parsed);
        })
        .setParameterExceptionHandler((e, args) ->
            // The intended command may be missing from the partial tree, so parse again with the
            // full tree.
            isPart
                ? commandLine(context, List.of()).execute(args)
                : UsageErrors.report(e, args, context.terminal()))
        .setExecutionExceptionHandler(
            (e, commandLine, result) -> handleFailure(e, context.terminal()));
  }

  private static int helpWidth(Terminal terminal) {
    return terminal.isTerminal()
        ? Math.clamp(terminal.columns(), HELP_WIDTH_MIN, HELP_WIDTH_MAX)
        : HELP_WIDTH_MAX;
  }

  @Override
  public ProcessContext context() {
    return context;
  }

  @Override
  public ConnectionOptions connection() {
    return connection;
  }

  @Override
  public OutputOptions output() {
    return output;
  }

  private static int handleFailure(Exception e, Terminal terminal) {
    terminal.out().flush();
    CommandFailure failure =
        switch (e) {
          case CommandFailure known -> known;
          case InvalidInputException _, CharConversionException _ ->
              CommandFailure.usage(String.valueOf(e.getMessage()));
          default -> CommandFailure.failed(text(e));
        };
    failure.lines().forEach(line -> terminal.printMessage("swarmctl: " + Printable.of(line)));
    return failure.exitCode().number();
  }

  private static String text(Exception e) {
    return e instanceof IOException || e instanceof UncheckedIOException
        ? ExceptionText.of(e)
        : ExceptionText.unexpected(e);
  }
}

package io.swarmdns.bench;

import io.swarmdns.bench.availability.ElectionsSoak;
import io.swarmdns.bench.availability.NodeLossSoak;
import io.swarmdns.bench.backup.BackupBench;
import io.swarmdns.bench.backup.BackupSoak;
import io.swarmdns.bench.backup.DisasterRecoverySoak;
import io.swarmdns.bench.backup.RestoreBench;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.change.DeletionBench;
import io.swarmdns.bench.change.GuardsBench;
import io.swarmdns.bench.change.HosterBench;
import io.swarmdns.bench.change.HttpBench;
import io.swarmdns.bench.change.OverlayBench;
import io.swarmdns.bench.change.TimedBench;
import io.swarmdns.bench.change.UpdateBench;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.failover.FailoverBench;
import io.swarmdns.bench.faults.AnycastSoak;
import io.swarmdns.bench.faults.FaultsSoak;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.CookieMode;
import io.swarmdns.bench.membership.DelayCommand;
import io.swarmdns.bench.membership.FailureDetectionBench;
import io.swarmdns.bench.membership.HostileClusterSoak;
import io.swarmdns.bench.membership.IdleSoak;
import io.swarmdns.bench.membership.PartitionsSoak;
import io.swarmdns.bench.membership.ScaleSoak;
import io.swarmdns.bench.membership.StartBench;
import io.swarmdns.bench.membership.SteadySoak;
import io.swarmdns.bench.membership.UpgradeSoak;
import io.swarmdns.bench.oncall.OnCallSoak;
import io.swarmdns.bench.query.AnswerBench;
import io.swarmdns.bench.query.DnstapBench;
import io.swarmdns.bench.query.FloodBench;
import io.swarmdns.bench.query.HostileBench;
import io.swarmdns.bench.query.JmhBench;
import io.swarmdns.bench.query.LoadBench;
import io.swarmdns.bench.query.ProfileCommand;
import io.swarmdns.bench.query.SendQueriesCommand;
import io.swarmdns.bench.query.ServeCommand;
import io.swarmdns.bench.query.StagesBench;
import io.swarmdns.bench.query.StatisticsSoak;
import io.swarmdns.bench.query.StreamBench;
import io.swarmdns.bench.query.XdpBench;
import io.swarmdns.bench.query.XdpSoak;
import io.swarmdns.bench.routing.RelayBench;
import io.swarmdns.bench.routing.RoutingBench;
import io.swarmdns.bench.servers.BenchServer;
import io.swarmdns.bench.servers.BenchServerProcess;
import io.swarmdns.bench.sign.OutageBench;
import io.swarmdns.bench.sign.SignBench;
import io.swarmdns.bench.steer.SteerBench;
import io.swarmdns.bench.steer.SteeringSoak;
import io.swarmdns.bench.transfer.CatalogBench;
import io.swarmdns.bench.transfer.RefreshBench;
import io.swarmdns.bench.transfer.TransferBench;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/// The entry point of all benchmarks and cluster soak tests. `scripts/bench` builds their
/// prerequisites and starts this class.
@Command(
    name = "scripts/bench",
    description = {
      "Benchmarks SwarmDNS against other DNS servers on"
          + " this machine, which are found on PATH.",
      "Recent releases built from source can be up to" + " twice as fast as distribution packages."
    },
    footer = {
      "%nExamples:",
      "  scripts/bench answer --quick",
      "  PATH=/opt/nsd/sbin:/opt/knot/sbin:$PATH scripts/bench answer --quick",
      "  scripts/bench answer --quick --server ours --beside swarmdns-0.1.0.tar.gz"
    },
    mixinStandardHelpOptions = true,
    subcommands = {
      AnswerBench.class,
      XdpBench.class,
      DnstapBench.class,
      StreamBench.class,
      TransferBench.class,
      CatalogBench.class,
      RefreshBench.class,
      DeletionBench.class,
      TimedBench.class,
      OverlayBench.class,
      SignBench.class,
      SteerBench.class,
      OutageBench.class,
      HttpBench.class,
      HosterBench.class,
      GuardsBench.class,
      LoadBench.class,
      HostileBench.class,
      FloodBench.class,
      CommitBench.class,
      UpdateBench.class,
      FailoverBench.class,
      FailureDetectionBench.class,
      RestoreBench.class,
      StartBench.class,
      BackupBench.class,
      RoutingBench.class,
      RelayBench.class,
      PartitionsSoak.class,
      HostileClusterSoak.class,
      FaultsSoak.class,
      ElectionsSoak.class,
      NodeLossSoak.class,
      UpgradeSoak.class,
      AnycastSoak.class,
      BackupSoak.class,
      DisasterRecoverySoak.class,
      SteadySoak.class,
      SteeringSoak.class,
      StatisticsSoak.class,
      XdpSoak.class,
      IdleSoak.class,
      ScaleSoak.class,
      OnCallSoak.class,
      DelayCommand.class,
      JmhBench.class,
      ProfileCommand.class,
      StagesBench.class,
      ServeCommand.class,
      SendQueriesCommand.class
    })
public final class Bench implements Runnable {
  private static final String BESIDE = "--beside";
  private static final String TURNS = "--turns";
  private static final int SECOND_PORT_OFFSET = 6;

  @Option(
      names = "--ports",
      scope = ScopeType.INHERIT,
      paramLabel = "FIRST",
      description =
          "first of the consecutive ports that the servers use; default: ${DEFAULT-VALUE}")
  public int firstPort = 25_300;

  @Option(
      names = "--install",
      scope = ScopeType.INHERIT,
      paramLabel = "DIR",
      description =
          "directory of the unpacked SwarmDNS archive to measure; default: the current build")
  @Nullable Path install;

  @Option(
      names = BESIDE,
      scope = ScopeType.INHERIT,
      paramLabel = "ARCHIVE",
      description = {
        "run the benchmark alternately on the current build and on the build in this archive,",
        "and print the median and the range of the ratio for each figure"
      })
  @Nullable Path beside;

  @Option(
      names = TURNS,
      scope = ScopeType.INHERIT,
      description = "number of runs of each build with " + BESIDE + "; default: ${DEFAULT-VALUE}")
  int turns = 3;

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT); // other programs parse the numbers in RESULT lines
    var bench = new Bench();
    var command =
        new CommandLine(bench)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .registerConverter(BenchZone.class, BenchZone::named)
            .setExecutionStrategy(parsed -> bench.execute(parsed, List.of(arguments)));
    System.exit(command.execute(arguments));
  }

  private int execute(ParseResult parsed, List<String> arguments) {
    if (beside == null || CommandLine.executeHelpRequest(parsed) != null) {
      return new CommandLine.RunLast().execute(parsed);
    }
    try {
      return new BuildComparison(this, beside, turns).run(withoutBeside(arguments));
    } catch (IOException e) {
      System.err.println(ExceptionText.of(e));
      return 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  /// Returns the arguments for a single run: all except `--beside`, `--turns` and their values.
  static List<String> withoutBeside(List<String> arguments) {
    var rest = new ArrayList<String>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.equals(BESIDE) || argument.equals(TURNS)) {
        i++; // skip the option's value
      } else if (!argument.startsWith(BESIDE + "=") && !argument.startsWith(TURNS + "=")) {
        rest.add(argument);
      }
    }
    return rest;
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "no benchmark specified");
  }

  public BenchPaths home() {
    var home = BenchPaths.of(Path.of("").toAbsolutePath());
    return install == null ? home : new BenchPaths(home.project(), install.toAbsolutePath());
  }

  public void printVersions(List<BenchServer> servers) throws IOException, InterruptedException {
    for (BenchServer kind : servers) {
      System.out.println(kind.label() + ": " + kind.version(home().install()));
    }
  }

  /// Returns the port of the UDP echo server (`echo.c`).
  public int echoPort() {
    return firstPort;
  }

  public int port(BenchServer kind) {
    return firstPort + kind.portOffset();
  }

  /// Writes a server's configuration for the test zone into a new, empty directory.
  public Path configure(BenchServer kind, BenchZone zone, Path zoneFile, CookieMode cookies)
      throws IOException {
    return kind.configure(zone, zoneFile, cookies, home().templates(), freshHome(kind), port(kind));
  }

  /// Appends extra settings to a server's configuration file. The settings come from a file with
  /// the same name as the configuration file, in the subdirectory `purpose` of the template
  /// directory. Does nothing if there is no such file.
  public void append(String purpose, Path configuration) throws IOException {
    Path more = home().templates().resolve(purpose).resolve(configuration.getFileName());
    if (Files.exists(more)) {
      Files.writeString(configuration, Files.readString(more), StandardOpenOption.APPEND);
    }
  }

  /// Starts a server without CPU pinning and waits for its first answer.
  ///
  /// @param before a command prefix, such as `env` with variable assignments
  public BenchServerProcess start(
      BenchServer kind, BenchZone zone, Path configuration, String... before)
      throws IOException, InterruptedException {
    return start(kind, zone, configuration, () -> {}, before);
  }

  /// Starts a server, runs the setup action `first`, and waits for the server's first answer.
  public BenchServerProcess start(
      BenchServer kind, BenchZone zone, Path configuration, IoAction first, String... before)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(before));
    command.addAll(kind.command(home().install(), configuration));
    return BenchServerProcess.start(kind, zone, configuration, port(kind), command, first);
  }

  /// Writes the configuration of a second SwarmDNS server, which has its own port and directory.
  public Path configureSecond(BenchZone zone, Path zoneFile) throws IOException {
    return BenchServer.OURS.configure(
        zone,
        zoneFile,
        CookieMode.ANSWERED,
        home().templates(),
        freshDirectory("ours-second"),
        secondPort());
  }

  /// Starts the server of [#configureSecond] and waits for its first answer.
  ///
  /// @param before a command prefix, such as `env` with variable assignments
  public BenchServerProcess startSecond(BenchZone zone, Path configuration, String... before)
      throws IOException, InterruptedException {
    return startSecond(home().install(), zone, configuration, before);
  }

  /// Starts the second server from another installation.
  public BenchServerProcess startSecond(
      Path build, BenchZone zone, Path configuration, String... before)
      throws IOException, InterruptedException {
    var command = new ArrayList<>(List.of(before));
    command.addAll(BenchServer.OURS.command(build, configuration));
    return BenchServerProcess.start(
        BenchServer.OURS, zone, configuration, secondPort(), command, () -> {});
  }

  public int secondPort() {
    return firstPort + SECOND_PORT_OFFSET;
  }

  /// Unpacks the archive of another build and runs `swarmdnsd prepare` in it. The resulting
  /// directory has the same layout as [BenchPaths#install].
  ///
  /// @param name the name of the directory to unpack into
  public Path unpack(Path archive, String name) throws IOException, InterruptedException {
    Path directory = freshDirectory(name);
    var _ =
        ExternalCommand.run(
            directory, "tar", "-xzf", archive.toAbsolutePath().toString(), "--strip-components=1");
    var _ =
        ExternalCommand.run(directory, directory.resolve("bin/swarmdnsd").toString(), "prepare");
    return directory;
  }

  /// Returns an empty directory for a server's state.
  public Path freshHome(BenchServer kind) throws IOException {
    return freshDirectory(kind.label());
  }

  /// Returns an empty directory below [BenchPaths#servers], deleting any previous contents.
  public Path freshDirectory(String name) throws IOException {
    Path directory = home().servers().resolve(name);
    BenchCluster.clearDirectory(directory);
    return directory;
  }
}

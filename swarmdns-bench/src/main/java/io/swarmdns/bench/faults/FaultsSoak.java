package io.swarmdns.bench.faults;

import io.swarmdns.bench.Bench;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.GracefulShutdown;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.PowerCut;
import io.swarmdns.bench.cluster.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Injects random faults into a cluster of real processes.
@Command(
    name = "faults",
    hidden = true,
    description = "Injects random faults while all nodes handle changes and queries.")
public final class FaultsSoak extends ClusterBenchCommand {
  /// The nodes share one machine, so each gets a small heap and only the fast C1 JIT compiler.
  private static final String JAVA_OPTIONS = "-Xmx256m -XX:TieredStopAtLevel=1";

  /// A smaller cluster would lose its quorum, and stop accepting edits, at the first fault.
  private static final int NODES_MIN = 3;

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Option(
      names = "--nodes",
      description = "number of nodes in the cluster, at least 3; default: ${DEFAULT-VALUE}")
  int nodes = 3;

  @Option(
      names = "--groups",
      description =
          "number of placement groups; default:"
              + " ${DEFAULT-VALUE}, so that every node holds every zone")
  int groups = 1;

  @Option(
      names = "--voters",
      description = "number of voters, and of copies per group: 3 or 5; default: ${DEFAULT-VALUE}")
  int voters = 3;

  @Option(names = "--faults", description = "number of faults to inject; default: ${DEFAULT-VALUE}")
  int count = 50;

  @Option(
      names = "--seed",
      description = "random seed that selects the faults and their target nodes; default: random")
  long seed = System.nanoTime() & 0xffff_ffffL;

  @Option(
      names = "--kinds",
      split = ",",
      description = "kinds of fault, from ${COMPLETION-CANDIDATES}; default: all, equally often")
  Set<NodeFault> kinds = EnumSet.allOf(NodeFault.class);

  @Option(
      names = "--sum",
      paramLabel = "FILE",
      description =
          "append the result line to this file, and print the totals of all lines in the file")
  @Nullable Path sum;

  /// Returns an empty directory for nodes with [SmallDisk] file systems. First unmounts any file
  /// systems that an earlier run left there.
  public static Path resetDirectory(Bench bench, String name)
      throws IOException, InterruptedException {
    SmallDisk.unmountBelow(bench.home().servers().resolve(name));
    return bench.freshDirectory(name);
  }

  /// Returns a launcher that starts nodes with [#JAVA_OPTIONS], to reduce their memory and CPU use.
  public static NodeLauncher lightweight(NodeLauncher program) {
    return program.wrappedIn(List.of("env", "SWARMDNS_JAVA_OPTS=" + JAVA_OPTIONS));
  }

  @Override
  public Integer call() throws Exception {
    if (nodes < NODES_MIN || groups < 1 || count < 1) {
      throw new ParameterException(
          spec.commandLine(),
          "--nodes must be at least "
              + NODES_MIN
              + ", and --groups and --faults must be at least 1");
    }
    if (!Set.of(3, 5).contains(voters) || voters > nodes) {
      throw new ParameterException(
          spec.commandLine(), "--voters must be 3 or 5, and at most --nodes");
    }
    if (groups == 1
        && kinds.remove(NodeFault.COPIES)
        && spec.commandLine().getParseResult().hasMatchedOption("--kinds")) {
      throw new ParameterException(
          spec.commandLine(), "--kinds copies requires --groups 2 or more");
    }
    if (isSkipped(NetworkNamespaces.missingPrerequisite().or(PowerCut::missingPrerequisite))) {
      return NOT_RUN;
    }
    System.out.printf(
        "injecting %d faults into a cluster of %d nodes and"
            + " %d placement groups, with --seed %d%n",
        count, nodes, groups, seed);
    try (var _ = GracefulShutdown.install();
        var network = NetworkNamespaces.create(nodes)) {
      var setup =
          new SoakSetup(
              lightweight(program()),
              bench.home().install().resolve("bin/swarmctl"),
              bench.home().powerCut().resolveSibling(""),
              network,
              ports(),
              resetDirectory(bench, "faults"),
              groups,
              voters);
      var result = new FaultRun(setup, seed).run(List.copyOf(kinds), count);
      System.out.println(result);
      if (sum != null) {
        Files.createDirectories(sum.toAbsolutePath().resolveSibling(""));
        Files.writeString(sum, result + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        System.out.println(
            "totals of all runs in " + sum + ":\n" + FaultRun.sum(Files.readAllLines(sum)));
      }
      return result.passed() ? 0 : 1;
    }
  }
}

package io.swarmdns.server.cli;

import io.swarmdns.cluster.backup.drill.DrillPipeVault;
import io.swarmdns.cluster.backup.drill.DrillRestore;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.DrillStep;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.log.Logging;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `swarmdnsd drill`: the child process that a node starts to test a restore for `swarmctl backup
/// drill`. Reads a [DrillOrder] from standard input and writes the results to standard output.
@Command(
    name = "drill",
    hidden = true,
    description = "Internal command that a node runs to test a restore for swarmctl backup drill.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {"", "Example:", "  swarmdnsd drill"})
public final class DrillCommand implements Callable<Integer> {
  @Override
  public Integer call() throws IOException {
    // Log to standard error, because standard output carries the results.
    var results = System.out;
    System.setOut(System.err);
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT);
    var order = DrillOrder.parseDelimitedFrom(System.in);
    var vault = new DrillPipeVault(System.in, results);
    for (var restored : DrillRestore.run(vault, order)) {
      DrillStep.newBuilder().setRestored(restored).build().writeDelimitedTo(results);
      results.flush();
    }
    return 0;
  }
}

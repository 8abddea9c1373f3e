package io.swarmdns.server.cli;

import io.swarmdns.cluster.backup.DrillPipeVault;
import io.swarmdns.cluster.backup.DrillRestore;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.DrillStep;
import io.swarmdns.server.config.LogSection;
import io.swarmdns.server.daemon.ServerVersion;
import io.swarmdns.server.log.Logging;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// `swarmdnsd drill`: what a node starts when somebody asks it for `swarmctl backup drill`. Takes a
/// [DrillOrder] on its standard input.
@Command(
    name = "drill",
    hidden = true,
    description = "Part of swarmctl backup drill: nodes start it.",
    mixinStandardHelpOptions = true,
    versionProvider = ServerVersion.class,
    footer = {"", "Example:", "  swarmdnsd drill"})
public final class DrillCommand implements Callable<Integer> {
  @Override
  public Integer call() throws IOException {
    Logging.configure(LogSection.Level.WARN, LogSection.Format.TEXT); // not to where answers go
    var order = DrillOrder.parseDelimitedFrom(System.in);
    var vault = new DrillPipeVault(System.in, System.out);
    for (var group : order.getGroupsList()) {
      var restored = DrillRestore.run(vault, order, group);
      DrillStep.newBuilder().setRestored(restored).build().writeDelimitedTo(System.out);
      System.out.flush();
    }
    return 0;
  }
}

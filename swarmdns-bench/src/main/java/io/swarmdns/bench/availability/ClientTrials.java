package io.swarmdns.bench.availability;

import io.swarmdns.testkit.peer.OpenTofu;
import io.swarmdns.testkit.peer.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/// Runs OpenTofu and lego with their default timeouts, and loses a node at their first UPDATE. The
/// node stays lost until the program has exited.
record ClientTrials(NodeLossCluster cluster, Random random, Path directory) {
  /// @param slowestMillis the longest time that the cluster needed to respond to an UPDATE
  record Outcome(boolean succeeded, long slowestMillis) {}

  /// Runs a program that changes the records of one name.
  @FunctionalInterface
  private interface Client {
    Program.Result run(Path home, InetSocketAddress server, String label, String origin)
        throws IOException, InterruptedException;
  }

  /// Runs each program during the given number of faults.
  void run(int faults, NodeLossReport report) throws IOException, InterruptedException {
    run("opentofu", ClientTrials::runOpenTofu, faults, report);
    run("lego", Lego::obtainCertificate, faults, report);
  }

  private void run(String name, Client client, int faults, NodeLossReport report)
      throws IOException, InterruptedException {
    int number = 0;
    for (PlannedFault fault : PlannedFault.schedule(faults, random)) {
      number++;
      var target = Target.choose(cluster.awaitGroups(), fault.role(), random);
      boolean isHeld = number % 2 == 0;
      var group = isHeld ? target.held() : target.forwarded();
      System.out.printf(
          "%s fault %d of %d: %s, a %s of the %s group %d, is %s%n",
          name,
          number,
          faults,
          target.victim(),
          group.roleOf(target.victim()),
          isHeld ? "held" : "forwarded",
          group.number(),
          fault.kind());
      String origin = cluster.zone(group).origin();
      report.addClientRun(name, runOnce(client, name + number, origin, target, fault.kind()));
    }
  }

  private Outcome runOnce(Client client, String label, String origin, Target target, LossKind kind)
      throws IOException, InterruptedException {
    Path home = Files.createDirectory(directory.resolve(label));
    var entry = cluster.node(target.entry()).home().dns();
    try (var trigger = FaultTrigger.start(entry, () -> cluster.lose(target.victim(), kind))) {
      var result = client.run(home, trigger.address(), label, origin);
      Files.writeString(home.resolve("output"), result.text());
      if (!trigger.hasFired()) {
        throw new IOException(label + " exited before the fault; its output: " + result.text());
      }
      cluster.restore(target.victim(), kind);
      boolean succeeded = result.code() == 0;
      System.out.printf(
          "  %s after %d UPDATE messages, slowest response %d ms%n",
          succeeded ? "succeeded" : "FAILED", trigger.updates(), trigger.slowestMillis());
      if (!succeeded) {
        System.out.print(result.text().indent(4));
      }
      return new Outcome(succeeded, trigger.slowestMillis());
    }
  }

  private static Program.Result runOpenTofu(
      Path home, InetSocketAddress server, String label, String origin)
      throws IOException, InterruptedException {
    var key = new OpenTofu.TsigKey(UpdatedZone.KEY_NAME, UpdatedZone.KEY_SECRET);
    return OpenTofu.initialize(home, server, key)
        .apply(
            """
            resource "dns_a_record_set" "host" {
              zone      = "%s"
              name      = "%s"
              addresses = ["192.0.2.1"]
            }
            """
                .formatted(origin, label));
  }
}

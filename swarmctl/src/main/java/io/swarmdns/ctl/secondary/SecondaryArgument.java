package io.swarmdns.ctl.secondary;

import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The servers that a command is about.
final class SecondaryArgument {
  /// How the swarm calls those in NS records.
  static final String NAME_SERVERS = "ns";

  @ArgGroup(multiplicity = "1")
  private Target target = new Target();

  /// One of the two.
  static final class Target {
    @Parameters(
        index = "0",
        paramLabel = "ADDRESS[:PORT]",
        description = "192.0.2.53, 192.0.2.53:5353, 2001:db8::53 or [2001:db8::53]:5353.")
    private String address = "";

    @Option(
        names = "--to-ns",
        description =
            "The servers in each zone's NS records, at port 53, but for the swarm's own nodes.")
    private boolean toNs;
  }

  String name() {
    return target.toNs ? NAME_SERVERS : target.address;
  }

  /// For people.
  String text() {
    return target.toNs ? "the servers in NS records" : target.address;
  }
}

package io.swarmdns.ctl.steer;

import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.proto.SteeringName;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The name of a pool or a steering policy, and the zone that owns it.
final class NameArgument {
  @Parameters(index = "0", paramLabel = "NAME", description = "Name of the pool or policy.")
  private String name = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Zone that owns the pool or policy. Default: the cluster owns it.")
  private String zone = "";

  @Mixin private ViewOption view = new ViewOption();

  SteeringName get() {
    return SteeringName.newBuilder().setName(name).setZone(view.optionalZone(zone)).build();
  }
}

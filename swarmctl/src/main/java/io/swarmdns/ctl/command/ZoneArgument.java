package io.swarmdns.ctl.command;

import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The ZONE argument of a command, and its `--view` option.
public final class ZoneArgument {
  @Parameters(index = "0", paramLabel = "ZONE", description = "Zone name.")
  private String zone = "";

  @Mixin private ViewOption view = new ViewOption();

  /// Returns the zone's ID: its absolute name, followed by its view unless that is the default
  /// view.
  public String id() {
    return view.zone(zone);
  }

  public ViewOption view() {
    return view;
  }

  /// Returns the request for a call that needs only the zone.
  public ZoneRequest request() {
    return ZoneRequest.newBuilder().setOrigin(id()).build();
  }
}

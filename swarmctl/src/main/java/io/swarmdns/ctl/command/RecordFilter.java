package io.swarmdns.ctl.command;

import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.input.ReverseNames;
import java.util.Locale;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The arguments that select records of a zone: all records, the records of one name, or one RRset.
public final class RecordFilter {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OWNER",
      defaultValue = "",
      description =
          "Restrict the output to this owner name: relative to the zone,"
              + " absolute with a trailing dot, or @ for the zone apex.")
  private String owner = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "TYPE",
      defaultValue = "",
      description = "Restrict the output to this record type, such as A.")
  private String type = "";

  /// Returns the zone's ID.
  public String zone() {
    return zone.id();
  }

  /// Returns the owner name in the form that the cluster accepts, or an empty string for all names.
  public String owner(CommandSession session) {
    return owner.isEmpty() ? "" : new NamePrompt(session).names(zone()).owner(owner);
  }

  /// Returns the OWNER argument if it is an IP address, and otherwise an empty string. An address
  /// in place of the owner name selects the records that contain this address, except in a reverse
  /// zone, where the address stands for its reverse name.
  public String value() {
    boolean isAddress = owner.indexOf(':') >= 0 || owner.matches("[0-9]+([.][0-9]+){3}");
    return isAddress && !ReverseNames.isReverse(ZoneOrigins.origin(zone()))
        ? owner.toLowerCase(Locale.ROOT)
        : "";
  }

  /// Returns the record type, or an empty string for all types.
  public String type() {
    return type;
  }
}

package io.swarmdns.ctl.command;

import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.Locale;
import picocli.CommandLine.Parameters;

/// Which records of a zone a command is about: all, those of a name, or those of a type there.
public final class RecordFilter {
  @Parameters(index = "0", paramLabel = "ZONE", description = "The zone's name.")
  private String zone = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OWNER",
      defaultValue = "",
      description = "Only this name: relative to the zone, absolute, or @ for the zone's own.")
  private String owner = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "TYPE",
      defaultValue = "",
      description = "Only records of this type, such as A.")
  private String type = "";

  /// The zone's name, absolute.
  public String origin() {
    return ZoneOrigins.absolute(zone);
  }

  /// As the swarm takes it; empty: of every name.
  public String owner(NameArguments names) {
    return owner.isEmpty() ? "" : names.owner(owner);
  }

  /// An address where a name belongs: the records that hold it are meant. Empty: a name is there.
  public String value() {
    boolean isAddress = owner.indexOf(':') >= 0 || owner.matches("[0-9]+([.][0-9]+){3}");
    return isAddress ? owner.toLowerCase(Locale.ROOT) : "";
  }

  /// Empty: every one.
  public String type() {
    return type;
  }
}

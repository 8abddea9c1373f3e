package io.swarmdns.ctl.command;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.input.NameInput;

/// Decides whether an ambiguous domain name is absolute or relative to the zone. On a terminal, the
/// user is prompted. Without a terminal, the name is treated as relative and a warning is printed.
public record NamePrompt(CommandSession session) implements NameInput.AmbiguityResolver {
  /// Returns the converter for names that are relative to the origin of the zone with this ID.
  public NameInput names(String zone) {
    return new NameInput(ZoneOrigins.origin(zone), this);
  }

  @Override
  public boolean isAbsolute(String name, String inZone) {
    if (session.terminal().isInteractive()) {
      return promptForAbsolute(name, inZone);
    }
    warn("using the name " + inZone + "; if you meant " + name + ", add the trailing dot");
    return false;
  }

  /// Prompts the user to choose the absolute or the relative name. There is no default answer,
  /// because accepting a default could publish the wrong name.
  private boolean promptForAbsolute(String name, String inZone) {
    var err = session.terminal().err();
    err.println("Which name do you mean?");
    err.println("  1  " + name);
    err.println("  2  " + inZone);
    return switch (session.terminal().prompt("1 or 2: ")) {
      case "1", "y", "yes" -> true;
      case "2", "n", "no" -> false;
      default -> throw CommandFailure.failed("cancelled; nothing was changed");
    };
  }

  @Override
  public void reject(String text) {
    if (session.terminal().isInteractive()) {
      throw CommandFailure.usage(text);
    }
    warn(text);
  }

  @Override
  public void warn(String text) {
    session.warn(text);
  }
}

package io.swarmdns.ctl.command;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.NameArguments;

/// Asks whoever types what was meant, and tells programs what was taken.
public record NamePrompt(CommandSession session) implements NameArguments.AmbiguityResolver {
  @Override
  public boolean isAbsolute(String name, String inZone) {
    if (session.terminal().isInteractive()) {
      return promptForAbsolute(name, inZone);
    }
    warn(inZone + " is taken; if " + name + " is meant, write the dot at its end");
    return false;
  }

  /// Both can be published, so that no answer is none.
  private boolean promptForAbsolute(String name, String inZone) {
    var err = session.terminal().err();
    err.println("Which name is meant?");
    err.println("  1  " + name);
    err.println("  2  " + inZone);
    return switch (session.terminal().prompt("1 or 2: ")) {
      case "1", "y", "yes" -> true;
      case "2", "n", "no" -> false;
      default -> throw CommandFailure.failed("nothing was changed");
    };
  }

  @Override
  public void warn(String text) {
    session.warn(text);
  }
}

package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.NameArguments;
import java.util.HashSet;
import java.util.Set;

/// Doubts about what is typed for many zones: nothing is guessed, and nothing told a thousand
/// times.
final class BulkAmbiguityResolver implements NameArguments.AmbiguityResolver {
  private static final int WARNINGS_MAX = 3;

  private final CommandSession session;
  private final Set<String> reported = new HashSet<>();

  BulkAmbiguityResolver(CommandSession session) {
    this.session = session;
  }

  @Override
  public boolean isAbsolute(String name, String inZone) {
    throw CommandFailure.usage(
        "this would be "
            + inZone
            + " in its zone; if "
            + name
            + " is meant, write the dot at its end");
  }

  @Override
  public void warn(String text) {
    if (reported.size() < WARNINGS_MAX && reported.add(text)) {
      session.warn(text);
    }
  }
}

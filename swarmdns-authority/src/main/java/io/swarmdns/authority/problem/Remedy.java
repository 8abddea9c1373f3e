package io.swarmdns.authority.problem;

import io.swarmdns.system.ShellCommand;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The action that an operator should take. The factories concatenate their arguments, which are
/// texts, values and commands:
///
/// ```java
/// Remedy.of("Import the keys with ", ShellCommand.of("swarmctl dnssec import", zone, "FILE"))
/// ```
///
/// @param parts strings and [ShellCommand]s
public record Remedy(List<Object> parts) {
  /// For a warning that needs no action.
  public static final Remedy NONE = new Remedy(List.of());

  public Remedy {
    parts =
        parts.stream().map(part -> part instanceof ShellCommand ? part : part.toString()).toList();
  }

  /// Returns a remedy, which is a sentence without its full stop.
  public static Remedy of(Object... parts) {
    return new Remedy(List.of(parts));
  }

  public Remedy append(Object... more) {
    return new Remedy(Stream.concat(parts.stream(), Stream.of(more)).toList());
  }

  public String text() {
    return parts.stream().map(Object::toString).collect(Collectors.joining());
  }

  /// Returns the text that follows the problem's message.
  String ending() {
    return parts.isEmpty() ? "" : ". " + text();
  }
}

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
public record Remedy(Form form, List<Object> parts) {
  /// For a problem whose text is only the message. The list of problems shows the kind's remedy.
  public static final Remedy NONE = new Remedy(Form.NONE, List.of());

  /// The place of a remedy in the released messages. In the forms that are not separate, a
  /// `ClusterProblem` has the whole text as its message, and the general remedy of its kind.
  public enum Form {
    NONE(""),
    /// A sentence that the released messages also have as a field.
    SEPARATE(". "),
    /// Like [#SEPARATE], from a node that does not mark the remedy in its gossip.
    UNMARKED(". "),
    SENTENCE(". "),
    CLAUSE("; "),
    AFTER_COLON(": ");

    private final String separator;

    Form(String separator) {
      this.separator = separator;
    }

    boolean isSeparate() {
      return this == SEPARATE || this == UNMARKED;
    }
  }

  public Remedy {
    parts =
        parts.stream().map(part -> part instanceof ShellCommand ? part : part.toString()).toList();
  }

  /// Returns a remedy that starts with a capital letter. Use this form for new problems.
  public static Remedy of(Object... parts) {
    return new Remedy(Form.SEPARATE, List.of(parts));
  }

  /// Returns a remedy that continues the message after a full stop.
  public static Remedy sentence(Object... parts) {
    return new Remedy(Form.SENTENCE, List.of(parts));
  }

  /// Returns a remedy that continues the message after a semicolon.
  public static Remedy clause(Object... parts) {
    return new Remedy(Form.CLAUSE, List.of(parts));
  }

  /// Returns a remedy that continues the message after a colon.
  public static Remedy afterColon(Object... parts) {
    return new Remedy(Form.AFTER_COLON, List.of(parts));
  }

  public Remedy append(Object... more) {
    return new Remedy(form, Stream.concat(parts.stream(), Stream.of(more)).toList());
  }

  public String text() {
    return parts.stream().map(Object::toString).collect(Collectors.joining());
  }

  /// Returns the text that follows the problem's message.
  String ending() {
    return form.separator + text();
  }
}

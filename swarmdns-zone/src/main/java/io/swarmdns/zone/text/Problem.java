package io.swarmdns.zone.text;

/// An error or warning about a zone, worded so that the zone's author can fix it.
///
/// @param file the file name as given in the configuration or in `$INCLUDE`, or the zone name if no
///   file is known
/// @param line the line number, starting at 1, or 0 if unknown
/// @param owner the absolute name of the affected records; empty if unknown
/// @param type the type of the affected records; empty if unknown
/// @param message a description of the problem
/// @param advice how to fix the problem; empty if the message is sufficient
public record Problem(
    Severity severity,
    String file,
    int line,
    String owner,
    String type,
    String message,
    String advice) {

  public Problem(Severity severity, String file, int line, String message, String advice) {
    this(severity, file, line, "", "", message, advice);
  }

  /// Returns a copy that concerns some records, with their name before the message.
  ///
  /// @param recordType can be empty
  public Problem at(String name, String recordType) {
    return new Problem(severity, file, line, name, recordType, name + ": " + message, advice);
  }

  /// The effect of a problem on the zone.
  public enum Severity {
    /// The zone is rejected.
    ERROR,
    /// The zone is served despite the problem.
    WARNING
  }

  /// Formats the problem on one line, like a compiler message: `file:line: error: message
  /// (advice)`.
  @Override
  public String toString() {
    return file
        + (line > 0 ? ":" + line : "")
        + (severity == Severity.ERROR ? ": error: " : ": warning: ")
        + message
        + (advice.isEmpty() ? "" : " (" + advice + ")");
  }
}

package io.swarmdns.server.config;

/// Something wrong with the configuration.
///
/// @param location `file:line:column`, or the environment variable
/// @param message what is wrong there
/// @param advice what to do about it; may be empty
public record ConfigProblem(String location, String message, String advice) {
  /// `place: message; advice`.
  @Override
  public String toString() {
    return location + ": " + message + (advice.isEmpty() ? "" : "; " + advice);
  }
}

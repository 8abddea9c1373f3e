package io.swarmdns.server.zones;

/// Thrown when the cluster temporarily cannot accept edits.
final class EditsUnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  EditsUnavailableException(String reason) {
    super(reason);
  }
}

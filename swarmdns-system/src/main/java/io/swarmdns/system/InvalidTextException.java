package io.swarmdns.system;

import java.io.IOException;

/// A file cannot be decoded as text.
public final class InvalidTextException extends IOException {
  private final String location;
  private final String reason;

  InvalidTextException(String location, String reason) {
    super(location + ": " + reason);
    this.location = location;
    this.reason = reason;
  }

  /// Returns the file's name, followed by the line number if there is one.
  public String location() {
    return location;
  }

  public String reason() {
    return reason;
  }
}

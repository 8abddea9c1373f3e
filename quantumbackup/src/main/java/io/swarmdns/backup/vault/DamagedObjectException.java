package io.swarmdns.backup.vault;

import java.io.IOException;

/// Thrown when an object was read completely, and does not match the hash in its name.
public final class DamagedObjectException extends IOException {
  private static final long serialVersionUID = 1;

  DamagedObjectException(ObjectName name) {
    super(name + " is damaged: its content does not match the hash in its name");
  }
}

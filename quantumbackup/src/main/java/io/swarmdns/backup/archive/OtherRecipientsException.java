package io.swarmdns.backup.archive;

import java.io.IOException;

/// Signals that an epoch key is intact, but was not wrapped for the recipient who reads it.
final class OtherRecipientsException extends IOException {
  private static final long serialVersionUID = 1;

  OtherRecipientsException() {
    super("this key cannot decrypt the backup: the backup was encrypted for other recipients");
  }
}

package io.swarmdns.backup.archive;

import java.io.IOException;

/// Thrown if the vaults contain several histories of a placement group, and the operator must
/// select one.
public final class AmbiguousHistoryException extends IOException {
  private static final long serialVersionUID = 1L;

  public AmbiguousHistoryException(int group, String reason) {
    super("the history of placement group " + group + " is ambiguous: " + reason);
  }
}

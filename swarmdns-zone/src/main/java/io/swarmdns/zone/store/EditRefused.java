package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;

/// Thrown when an edit cannot be applied.
final class EditRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final transient EditError error;

  EditRefused(EditError error) {
    super(error.toString(), null, false, false);
    this.error = error;
  }

  EditRefused(String message) {
    this(EditError.ofZone(message));
  }

  /// See [EditError#at].
  EditRefused(DomainName owner, int type, String problem) {
    this(EditError.at(owner, type, problem));
  }
}

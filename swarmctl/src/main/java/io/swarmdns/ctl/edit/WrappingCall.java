package io.swarmdns.ctl.edit;

/// A call that carries a changeset inside its own request, and is identified by that changeset.
public interface WrappingCall extends EditCall {
  ChangesetCall edit();

  @Override
  default RequestId requestId() {
    return edit().requestId();
  }

  @Override
  default boolean hasUserRequestId() {
    return edit().hasUserRequestId();
  }
}

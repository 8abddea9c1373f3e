package io.swarmdns.authority.dnssec.keys;

/// This node cannot decrypt the cluster's private keys. The message is meant for the operator.
public final class UnreadableKeysException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public UnreadableKeysException(String message) {
    super(message);
  }
}

package io.swarmdns.authority.client;

/// Why a zone could not be had from a primary, for people.
public class TransferFailed extends Exception {
  private static final long serialVersionUID = 1L;

  public TransferFailed(String why) {
    super(why);
  }

  /// Whether nothing has come at all.
  public final boolean isSilence() {
    return this instanceof NoAnswer;
  }

  /// The reason as it is shown.
  public final String why() {
    return String.valueOf(getMessage());
  }
}

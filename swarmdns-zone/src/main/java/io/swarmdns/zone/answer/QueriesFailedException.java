package io.swarmdns.zone.answer;

/// A defect has left some queries of a batch without an answer. The other answers are complete, and
/// should be sent.
public final class QueriesFailedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int count;

  QueriesFailedException(int count, Throwable cause) {
    super(count + " queries were not answered", cause);
    this.count = count;
  }

  public int count() {
    return count;
  }
}

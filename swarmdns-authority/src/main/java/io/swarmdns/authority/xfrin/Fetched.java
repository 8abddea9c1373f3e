package io.swarmdns.authority.xfrin;

/// What came of asking a zone's primaries.
public enum Fetched {
  NOTHING_NEW("nothing_new"),

  DIFFERENCES("differences"),
  WHOLE_ZONE("whole_zone"),
  FAILED("failed");

  private final String label;

  Fetched(String label) {
    this.label = label;
  }

  /// The value of the metric's label, which dashboards depend on.
  public String label() {
    return label;
  }
}

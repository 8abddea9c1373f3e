package io.swarmdns.authority.transfer.in;

/// What came of asking a zone's primaries. In lower case these are labels of a metric.
public enum Fetched {
  NOTHING_NEW,
  /// By IXFR.
  DIFFERENCES,
  WHOLE_ZONE,
  FAILED
}

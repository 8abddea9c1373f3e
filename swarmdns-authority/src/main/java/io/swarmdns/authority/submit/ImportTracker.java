package io.swarmdns.authority.submit;

import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import java.util.function.LongSupplier;

/// How far an import is. One thread tells, any thread reads.
public final class ImportTracker {
  private volatile long bytesReceived;
  private volatile long bytesRead;
  private volatile long bytesToReplicate;
  private volatile long records;
  private volatile LongSupplier replicated = () -> 0;
  private volatile String warning = "";
  private volatile List<TextProblem> warnings = List.of();

  public void received(long bytes) {
    bytesReceived = bytes;
  }

  /// Bytes of the text that have become records.
  public void read(long bytes) {
    bytesRead = bytes;
  }

  public void loaded(long recordCount) {
    records = recordCount;
  }

  /// What the text's author should know, though it is taken; empty: nothing.
  public void warning(String text) {
    warning = text;
  }

  public String warning() {
    return warning;
  }

  /// What the text's author should know of single records.
  public void warnings(List<TextProblem> ofRecords) {
    warnings = ofRecords;
  }

  public List<TextProblem> warnings() {
    return warnings;
  }

  /// @param bytes of the zone that go into the log
  /// @param soFar how many have come out of it here
  public void replicating(long bytes, LongSupplier soFar) {
    replicated = soFar;
    bytesToReplicate = bytes;
  }

  public ImportProgress message() {
    return ImportProgress.newBuilder()
        .setBytesReceived(Math.max(bytesReceived, bytesRead))
        .setRecords(records)
        .setBytesReplicated(Math.min(replicated.getAsLong(), bytesToReplicate))
        .setBytesToReplicate(bytesToReplicate)
        .setWarning(warning)
        .addAllWarnings(warnings)
        .build();
  }
}

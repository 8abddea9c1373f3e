package io.swarmdns.authority.submit;

import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.TextProblem;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Tracks the progress of a zone import. One thread updates the tracker, and any thread can read
/// it.
public final class ImportTracker {
  private volatile long bytesReceived;
  private volatile long bytesRead;
  private volatile long bytesToReplicate;
  private volatile long records;
  private volatile int unappliedRRsets;
  private volatile LongSupplier replicated = () -> 0;
  private volatile List<TextProblem> ofZone = List.of();
  private volatile List<TextProblem> warnings = List.of();

  private final List<TextProblem> lasting = new CopyOnWriteArrayList<>();

  private volatile UnaryOperator<List<TextProblem>> adjustment = UnaryOperator.identity();

  public void received(long bytes) {
    bytesReceived = bytes;
  }

  /// Records how many bytes of the zone file text have been parsed.
  public void read(long bytes) {
    bytesRead = bytes;
  }

  public void loaded(long recordCount) {
    records = recordCount;
  }

  /// Records how many RRsets stay although the file has other data for them.
  void unapplied(int rrsets) {
    unappliedRRsets = rrsets;
  }

  public int unappliedRRsets() {
    return unappliedRRsets;
  }

  /// Sets the warnings about the imported zone as a whole.
  void zoneWarnings(List<TextProblem> findings) {
    ofZone = findings;
  }

  public void addZoneWarnings(List<TextProblem> findings) {
    ofZone = Stream.concat(ofZone.stream(), findings.stream()).toList();
  }

  public List<TextProblem> zoneWarnings() {
    return ofZone;
  }

  public void warnings(List<TextProblem> ofRecords) {
    warnings = Stream.concat(lasting.stream(), adjustment.apply(ofRecords).stream()).toList();
  }

  /// Adds a warning to those of the current attempt.
  void addRecordWarning(TextProblem problem) {
    warnings = Stream.concat(warnings.stream(), Stream.of(problem)).toList();
  }

  /// Adds a warning that applies to every attempt to load the text.
  public void addLastingWarning(TextProblem problem) {
    lasting.add(problem);
  }

  /// Lets the source of a generated text adapt the warnings that loading the text will produce.
  public void adjustWarnings(UnaryOperator<List<TextProblem>> function) {
    adjustment = function;
  }

  public boolean hasWarnings() {
    return !ofZone.isEmpty() || !warnings.isEmpty();
  }

  public List<TextProblem> warnings() {
    return warnings;
  }

  /// Records that replication of the zone has started.
  ///
  /// @param bytes the size of the zone data that is appended to the replicated log
  /// @param soFar supplies the number of those bytes that this node has already applied from the
  ///   log
  public void replicating(long bytes, LongSupplier soFar) {
    replicated = soFar;
    bytesToReplicate = bytes;
  }

  public ImportProgress message() {
    return ImportProgress.newBuilder()
        .setBytesReceived(Math.max(bytesReceived, bytesRead))
        .setRecords(records)
        .setUnappliedRrsets(unappliedRRsets)
        .setBytesReplicated(Math.min(replicated.getAsLong(), bytesToReplicate))
        .setBytesToReplicate(bytesToReplicate)
        .addAllDiagnostics(ofZone)
        .addAllWarnings(warnings)
        .build();
  }
}

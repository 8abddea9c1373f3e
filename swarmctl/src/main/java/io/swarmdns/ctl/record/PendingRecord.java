package io.swarmdns.ctl.record;

import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.SearchReply;
import java.util.List;

/// A record that a step of a timed change will write.
///
/// @param hit has one record
record PendingRecord(SearchReply.Hit hit) {
  static final Columns<PendingRecord> COLUMNS =
      Columns.<PendingRecord>none()
          .with("ZONE", "zone", row -> row.hit.getOrigin())
          .with("NAME", "name", row -> row.hit.getRrset().getOwner())
          .with("TTL", "ttl", row -> row.hit.getRrset().getTtlSeconds())
          .with("TYPE", "type", row -> row.hit.getRrset().getType())
          .with("DATA", "data", row -> row.hit.getRrset().getRecords(0))
          .with("CHANGE", "timed_change", row -> row.hit.getTimedChange())
          .with("FROM", "from", row -> Cells.time(row.hit.getDueMillis()));

  /// Selects the pending records among the results of [RecordSearch#findTimed].
  static List<PendingRecord> of(List<SearchReply.Hit> timed) {
    return timed.stream().filter(hit -> hit.getDueMillis() != 0).map(PendingRecord::new).toList();
  }

  String text() {
    var rrset = hit.getRrset();
    return "%s %s %s (from %s on, by timed change %s of %s)"
        .formatted(
            rrset.getOwner(),
            rrset.getType(),
            rrset.getRecords(0),
            Columns.text(Cells.time(hit.getDueMillis())),
            hit.getTimedChange(),
            hit.getOrigin());
  }
}

package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.HistoryEntry;

/// What is shown of a zone's history.
final class HistoryColumns {
  static final Columns<HistoryEntry> COLUMNS =
      Columns.<HistoryEntry>none()
          .with("SERIAL", "serial", entry -> SerialConverter.unsigned(entry.getSerial()))
          .with(
              "BEFORE",
              "serial_before",
              entry ->
                  entry.getCreated() ? null : SerialConverter.unsigned(entry.getSerialBefore()))
          .with("TIME", "time", entry -> Cells.time(entry.getTimeMillis()))
          .with("AUTHOR", "author", HistoryEntry::getAuthor)
          .with("RRSETS", "rrsets_changed", HistoryEntry::getRrsetsChanged)
          .with("WHAT", "what", HistoryColumns::action)
          .with("COMMENT", "comment", entry -> Cells.orNull(entry.getComment()))
          .withDetail("REQUEST", "request_id", entry -> Cells.hex(entry.getRequestId()));

  private HistoryColumns() {}

  private static String action(HistoryEntry entry) {
    if (entry.getDeleted()) {
      return "deleted";
    }
    if (entry.getCreated()) {
      return "created";
    }
    return entry.getWholeZone() ? "replaced" : "edited";
  }
}

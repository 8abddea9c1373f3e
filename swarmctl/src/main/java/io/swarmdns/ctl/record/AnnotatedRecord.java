package io.swarmdns.ctl.record;

import io.swarmdns.convert.RecordComments;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.TimedChangeOutput;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Listing;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.RecordEntry;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An enabled or disabled record with its comment.
///
/// @param data empty for the comments that remain from a deleted RRset
record AnnotatedRecord(String zone, NotedRRset rrset, String data, RRsetComment comment) {
  private static final Columns<AnnotatedRecord> COLUMNS =
      Columns.<AnnotatedRecord>none()
          .with("ZONE", "zone", AnnotatedRecord::zone)
          .with("NAME", "name", row -> row.rrset.getOwner())
          .with("TTL", "ttl", row -> row.rrset.getTtlSeconds())
          .with("TYPE", "type", row -> row.rrset.getType())
          .with("DATA", "data", AnnotatedRecord::data)
          .with("DISABLED", "disabled", AnnotatedRecord::isDisabled)
          .with("COMMENT", "comment", row -> row.comment.getContent());

  static List<AnnotatedRecord> of(String zone, NotedRRset rrset) {
    var rows =
        RecordComments.entries(rrset).stream()
            .map(entry -> new AnnotatedRecord(zone, rrset, entry.getData(), entry.getComment()))
            .toList();
    return rows.isEmpty()
        ? List.of(new AnnotatedRecord(zone, rrset, "", RecordComments.shared(rrset)))
        : rows;
  }

  /// Makes a patch store the comments of an RRset's rows. It does not use `comments_by_record`,
  /// which version 0.2.0 ignores.
  static void setComments(RRsetPatch.Builder patch, List<AnnotatedRecord> rows) {
    patch.setReplaceComments(true);
    if (!rows.isEmpty()) {
      var entries =
          rows.stream()
              .map(
                  row -> RecordEntry.newBuilder().setData(row.data).setComment(row.comment).build())
              .toList();
      patch
          .getRrsetBuilder()
          .addAllComments(RecordComments.stored(rows.getFirst().rrset, entries, DomainName.ROOT));
    }
  }

  /// Returns the selected records that are disabled or have a comment.
  static Stream<AnnotatedRecord> fetch(
      CommandSession session, String zone, ReadZoneRequest.Builder request)
      throws InterruptedException {
    return annotatedIn(zone, new ZoneReader(session, zone).annotated(request));
  }

  static Stream<AnnotatedRecord> annotatedIn(String zone, List<NotedRRset> rrsets) {
    return rrsets.stream()
        .flatMap(rrset -> of(zone, rrset).stream())
        .filter(row -> row.isDisabled() || !row.comment.getContent().isEmpty());
  }

  /// Ends a listing, and adds the annotated records separately, because scripts take each listed
  /// record for a served one.
  static void appendTo(
      Listing<?> listing,
      CommandSession session,
      List<AnnotatedRecord> rows,
      List<TimedChangeInfo> timed,
      List<PendingRecord> pending,
      List<ManagedRRset> managed) {
    if (rows.isEmpty() && timed.isEmpty() && pending.isEmpty() && managed.isEmpty()) {
      listing.end();
      return;
    }
    listing.endWith(
        "annotations",
        json -> {
          COLUMNS.array(json, "records", rows);
          if (!timed.isEmpty()) {
            TimedChangeOutput.COLUMNS.array(json, "timed_changes", timed);
          }
          if (!pending.isEmpty()) {
            PendingRecord.COLUMNS.array(json, "pending_records", pending);
          }
          if (!managed.isEmpty()) {
            ManagedRRset.COLUMNS.array(json, "managed_rrsets", managed);
          }
        });
    printLines(
        session,
        "comments and disabled records:",
        rows.stream().map(AnnotatedRecord::text).toList());
    printLines(
        session,
        "timed changes:",
        timed.stream().map(it -> new TimedChangeOutput(it).mark()).toList());
    printLines(
        session,
        "records that timed changes will write:",
        pending.stream().map(PendingRecord::text).toList());
    printLines(
        session, "managed by the cluster:", managed.stream().map(ManagedRRset::text).toList());
  }

  private static void printLines(CommandSession session, String heading, List<String> lines) {
    if (!session.isJson() && !lines.isEmpty()) {
      session.note(heading);
      lines.forEach(line -> session.terminal().err().println("  " + Printable.of(line)));
    }
  }

  /// Returns the record with the data that the user has typed, in any spelling.
  static Optional<AnnotatedRecord> find(List<AnnotatedRecord> rows, String typed)
      throws TextRefused {
    var first = rows.getFirst();
    int type = RecordTypes.parse(first.rrset.getType()).orElseThrow();
    var origin = DomainName.parse(ZoneOrigins.origin(first.zone));
    byte[] wanted = RecordTexts.parse(type, typed, origin);
    for (var row : rows) {
      if (!row.data.isEmpty() && Arrays.equals(wanted, RecordTexts.parse(type, row.data, origin))) {
        return Optional.of(row);
      }
    }
    return Optional.empty();
  }

  boolean isDisabled() {
    return rrset.getDisabledList().contains(data);
  }

  private String text() {
    String view = ZoneOrigins.view(zone);
    return String.join(
            " ", rrset.getOwner(), rrset.getType(), data.isEmpty() ? "(no records)" : data)
        + (view.isEmpty() ? "" : " (view " + view + ")")
        + (isDisabled() ? " (disabled)" : "")
        + (comment.getContent().isEmpty() ? "" : " ; " + comment.getContent());
  }
}

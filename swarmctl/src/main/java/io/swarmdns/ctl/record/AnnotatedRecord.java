package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.Listing;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

  /// Pairs the nth record, in the order of the texts, with the nth comment. If the counts differ,
  /// all comments apply to every record.
  static List<AnnotatedRecord> of(String zone, NotedRRset rrset) {
    var texts =
        Stream.concat(rrset.getRecordsList().stream(), rrset.getDisabledList().stream())
            .sorted()
            .toList();
    var shared =
        RRsetComment.newBuilder()
            .setContent(
                rrset.getCommentsList().stream()
                    .map(RRsetComment::getContent)
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("; ")))
            .build();
    if (texts.isEmpty()) {
      return List.of(new AnnotatedRecord(zone, rrset, "", shared));
    }
    boolean isPaired = texts.size() == rrset.getCommentsCount();
    return IntStream.range(0, texts.size())
        .mapToObj(i ->
            new AnnotatedRecord(
                zone, rrset, texts.get(i), isPaired ? rrset.getComments(i) : shared))
        .toList();
  }

  /// Returns the selected records that are disabled or have a comment.
  static Stream<AnnotatedRecord> fetch(
      CommandSession session, String zone, ReadZoneRequest.Builder request)
      throws InterruptedException {
    return new ZoneReader(session, zone)
        .annotated(request).stream()
            .flatMap(rrset -> of(zone, rrset).stream())
            .filter(row -> row.isDisabled() || !row.comment.getContent().isEmpty());
  }

  /// Ends a listing, and adds the annotated records separately, because scripts take each listed
  /// record for a served one.
  static void appendTo(Listing<?> listing, CommandSession session, List<AnnotatedRecord> rows) {
    if (rows.isEmpty()) {
      listing.end();
      return;
    }
    listing.endWith("annotations", json -> COLUMNS.array(json, "records", rows));
    if (!session.isJson()) {
      session.note("comments and disabled records:");
      rows.forEach(row -> session.terminal().err().println("  " + Printable.of(row.text())));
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

package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.SearchReply;
import io.swarmdns.proto.SearchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "search",
    aliases = "find",
    description = "Searches all zones for records that contain an address, a name or other text.",
    footer = {
      "",
      "An IP address matches the records whose data contains exactly that address, and the"
          + " records at its reverse name. Other text matches any part of an owner name or of"
          + " record data, ignoring case, and may contain the wildcards * and ?.",
      "",
      "Comments, disabled records and the records that timed changes will write are searched too. They follow on standard error, or in the JSON field annotations.",
      "",
      "Examples:",
      "  swarmctl record search 192.0.2.1",
      "  swarmctl record search example.org cdn.example.net"
    })
final class RecordSearchCommand extends SwarmCommand {
  /// Limits the zones that are read only to show the comments of matching records.
  private static final int ZONE_READS_MAX = 100;

  private static final Columns<Match> COLUMNS =
      Columns.<Match>none()
          .with("ZONE", "zone", Match::zone)
          .with("NAME", "name", match -> match.rrset.getOwner())
          .with("TTL", "ttl", match -> match.rrset.getTtlSeconds())
          .with("TYPE", "type", match -> match.rrset.getType())
          .with("DATA", "data", Match::data);

  private record Match(String zone, NotedRRset rrset, String data) {}

  @Parameters(
      arity = "1..2",
      paramLabel = "[ZONE] TEXT",
      hideParamSyntax = true,
      description = "Text to search for. With ZONE, only that zone and its subzones are searched.")
  private List<String> arguments = List.of();

  @Mixin private ViewOption view = new ViewOption();

  @Override
  protected void checkArguments() {
    if (arguments.size() > 2) {
      throw CommandFailure.usage("too many arguments; put quotes around text that contains spaces");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    String text = arguments.getLast();
    var search = new RecordSearch(session, view.zones(arguments.subList(0, arguments.size() - 1)));
    var hits = new ArrayList<>(search.find(text, SearchRequest.Place.RECORD));
    hits.addAll(search.find(text, SearchRequest.Place.COMMENT));
    if (hits.isEmpty() && text.matches("[0-9a-fA-F.:]+/\\d+")) {
      session.note(
          "the search compares text; to find the addresses of a network, use a pattern such as '192.0.2.*'");
    }
    var annotated = annotated(session, hits);
    var pending = PendingRecord.of(search.findTimed(text));
    var listing = session.listing(COLUMNS, "records", "no matching records");
    for (var hit : hits) {
      for (String data : hit.getRrset().getRecordsList()) {
        listing.add(new Match(hit.getOrigin(), hit.getRrset(), data));
      }
    }
    AnnotatedRecord.appendTo(listing, session, annotated, List.of(), pending, List.of());
    search.requireComplete();
    return ExitCode.DONE;
  }

  /// Reads the whole RRsets, because a hit does not show which comment belongs to which record.
  private static List<AnnotatedRecord> annotated(CommandSession session, List<SearchReply.Hit> hits)
      throws InterruptedException {
    var byZone = new TreeMap<String, List<NotedRRset>>();
    hits.forEach(
        hit -> byZone.computeIfAbsent(hit.getOrigin(), _ -> new ArrayList<>()).add(hit.getRrset()));
    if (byZone.size() > ZONE_READS_MAX) {
      byZone.values().removeIf(parts -> parts.stream().noneMatch(ZoneReader::isAnnotated));
      session.note("many zones match; to see all comments of the matching records, specify a zone");
    }
    var rows = new ArrayList<AnnotatedRecord>();
    for (var zone : byZone.entrySet()) {
      var byOwner = zone.getValue().stream().collect(Collectors.groupingBy(NotedRRset::getOwner));
      var request =
          ReadZoneRequest.newBuilder()
              .setOwner(byOwner.size() == 1 ? zone.getValue().getFirst().getOwner() : "");
      AnnotatedRecord.fetch(session, zone.getKey(), request)
          .filter(row ->
              byOwner.getOrDefault(row.rrset().getOwner(), List.of()).stream()
                  .anyMatch(part -> contains(part, row)))
          .forEach(rows::add);
    }
    return rows;
  }

  private static boolean contains(NotedRRset part, AnnotatedRecord row) {
    return part.getType().equals(row.rrset().getType())
        && (part.getRecordsList().contains(row.data())
            || part.getDisabledList().contains(row.data())
            || part.getCommentsList().stream()
                .anyMatch(each -> row.comment().getContent().contains(each.getContent())));
  }
}

package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.text.AddressText;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
      "Examples:",
      "  swarmctl record search 192.0.2.1",
      "  swarmctl record search example.org cdn.example.net"
    })
final class RecordSearchCommand extends SwarmCommand {
  /// The nodes' limit on the RRsets in one reply.
  private static final int HITS_MAX = 10_000;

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

  private boolean isTruncated;

  @Override
  protected void checkArguments() {
    if (arguments.size() > 2) {
      throw CommandFailure.usage("too many arguments; put quotes around text that contains spaces");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    String text = arguments.getLast();
    var address = ReverseNames.address(text);
    var matches =
        address.isPresent()
            ? search(session, address.get())
            : search(session, "*" + NameInput.searchText(text).replaceFirst("\\.$", "") + "*");
    session.list(COLUMNS, "records", "no matching records", matches);
    if (isTruncated) {
      throw CommandFailure.failed(
          "the list is incomplete, because the search stopped after %,d RRsets; specify a zone"
              .formatted(HITS_MAX));
    }
    return ExitCode.DONE;
  }

  private List<Match> search(CommandSession session, InetAddress address)
      throws InterruptedException {
    String text = AddressText.of(address);
    // Wildcards cannot exclude longer addresses: *192.0.2.1* also matches 192.0.2.10.
    String boundary =
        text.contains(":")
            ? "(?<!\\w)(?<!\\b\\p{XDigit}{1,4}:)%s(?![\\w:])"
            : "(?<![\\d.])%s(?!\\d)";
    var whole = Pattern.compile(boundary.formatted(Pattern.quote(text)), Pattern.CASE_INSENSITIVE);
    return Stream.concat(
            search(session, "*" + text + "*").stream()
                .filter(match -> whole.matcher(match.data).find()),
            search(session, ReverseNames.of(address)).stream())
        .toList();
  }

  private List<Match> search(CommandSession session, String pattern) throws InterruptedException {
    var request =
        SearchRequest.newBuilder()
            .setPattern(pattern)
            .setPlace(SearchRequest.Place.RECORD)
            .setLimit(HITS_MAX);
    request.addAllZones(view.zones(arguments.subList(0, arguments.size() - 1)));
    var hits = session.cluster().call(admin -> admin.search(request.build())).getHitsList();
    isTruncated |= hits.size() == HITS_MAX;
    var matches = new ArrayList<Match>();
    for (var hit : hits) {
      for (String data : hit.getRrset().getRecordsList()) {
        matches.add(new Match(hit.getOrigin(), hit.getRrset(), data));
      }
    }
    return matches;
  }
}

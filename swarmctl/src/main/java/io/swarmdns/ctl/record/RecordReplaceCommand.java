package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.BulkEdit;
import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.SearchReply;
import io.swarmdns.proto.SearchRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.ReverseNames;
import io.swarmdns.zone.text.AddressText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "replace",
    description =
        "Replaces an address or a target name in all zones, after a preview and confirmation.",
    footer = {
      "",
      "An address is replaced in A and AAAA records, and a name in the targets of CNAME, DNAME, NS, PTR, ALIAS, MX, SRV, SVCB and HTTPS records. Other matches, such as SPF text and the records of timed changes, are listed but not changed. Each zone is committed separately.",
      "",
      "Examples:",
      "  swarmctl record replace 192.0.2.1 192.0.2.9",
      "  swarmctl record replace old.example.net new.example.net example.org example.com"
    })
final class RecordReplaceCommand extends SwarmCommand {
  @Parameters(index = "0", paramLabel = "OLD", description = "IP address or full host name.")
  private String oldValue = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "Replacement of the same kind.")
  private String newValue = "";

  @Parameters(
      index = "2..*",
      paramLabel = "ZONE",
      description = "Zones to change. Default: all zones, in all views.")
  private List<String> zones = List.of();

  @Mixin private ViewOption view = new ViewOption();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private YesOption yes = new YesOption();

  /// The records of timed changes that have the old or the new value.
  private record HeldRecords(List<SearchReply.Hit> hits) {
    /// Returns the ID of a timed change to which one of the records belongs.
    Optional<String> changeOf(String zone, NotedRRset rrset, List<String> records) {
      return hits.stream()
          .filter(hit ->
              hit.getOrigin().equals(zone)
                  && hit.getRrset().getOwner().equals(rrset.getOwner())
                  && hit.getRrset().getType().equals(rrset.getType())
                  && records.contains(hit.getRrset().getRecords(0)))
          .map(SearchReply.Hit::getTimedChange)
          .findFirst();
    }
  }

  @Override
  protected void checkArguments() {
    if (Stream.of(oldValue, newValue)
            .anyMatch(value ->
                ReverseNames.address(value).isEmpty()
                    && !value.matches("[^\\s*?/:@;]+\\.\\p{L}[^\\s*?/:@;.]*\\.?"))
        || !ReverseNames.address(oldValue)
            .map(Object::getClass)
            .equals(ReverseNames.address(newValue).map(Object::getClass))) {
      throw CommandFailure.usage(
          "expected OLD NEW [ZONE...] with two IPv4 addresses, two IPv6 addresses or two full host names; to replace the records of one name, use swarmctl record set");
    }
    if (edit.ifSerial() != null || !edit.requestId().isEmpty()) {
      throw CommandFailure.usage(
          "--if-serial and --request-id cannot be used, because each zone is a separate change");
    }
    oldValue = canonical(oldValue);
    newValue = canonical(newValue);
  }

  private static String canonical(String value) {
    return ReverseNames.address(value)
        .map(AddressText::of)
        .orElseGet(() -> NameInput.qualified(value));
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var named = new HashSet<String>();
    for (String zone : zones) {
      named.add(new ZoneReader(session, view.zone(zone)).info().getOrigin());
    }
    var search = new RecordSearch(session, view.zones(zones));
    var byZone = new TreeMap<String, List<NotedRRset>>();
    for (var hit : search.find(oldValue, SearchRequest.Place.RECORD)) {
      byZone.computeIfAbsent(hit.getOrigin(), _ -> new ArrayList<>()).add(hit.getRrset());
    }
    var timed = search.findTimed(oldValue);
    var held =
        new HeldRecords(
            Stream.concat(timed.stream(), search.findTimed(newValue).stream()).toList());
    search.requireComplete();
    PendingRecord.of(timed).forEach(record -> session.note("not changed: " + record.text()));
    var changesets = new ArrayList<Changeset>();
    for (var zone : byZone.entrySet()) {
      changeset(session, zone.getKey(), zone.getValue(), named, held).ifPresent(changesets::add);
    }
    session.note("pools and steering policies were not searched; see swarmctl steering export");
    if (changesets.isEmpty()) {
      session.note("no record with " + oldValue + " can be replaced");
      edit.reportUnstoredComment(session);
      return new BulkReport(session).finish("done");
    }
    return new BulkEdit(session, edit, yes).runWithPreview("Change", changesets);
  }

  /// Returns the change of one zone, if any, and reports the matches that stay unchanged.
  private Optional<Changeset> changeset(
      CommandSession session,
      String zone,
      List<NotedRRset> matches,
      Set<String> named,
      HeldRecords held)
      throws InterruptedException {
    var reader = new ZoneReader(session, zone);
    var info = reader.info();
    var isInherited = reader.inherited(info);
    var changeset = edit.changeset(zone);
    var operations = changeset.addZonesBuilder().setOrigin(zone).getOperationsBuilder();
    for (var match : matches) {
      var obstacle =
          isInherited.test(match)
              ? Optional.of("inherited from the base zone")
              : obstacle(info, named)
                  .or(() ->
                      Optional.of("follows the child zone " + match.getManagedFor())
                          .filter(_ -> !match.getManagedFor().isEmpty()));
      var replaced = new HashMap<String, String>();
      String line = "not changed in %s (%s): %s %s %s";
      for (var data : match.getRecordsList()) {
        var next = replace(match, data);
        var reason =
            obstacle
                .or(() ->
                    Optional.of("not the record's address or target")
                        .filter(_ -> next.equals(data)))
                .or(() ->
                    held.changeOf(zone, match, List.of(data, next))
                        .map(id -> "timed change " + id));
        reason.ifPresentOrElse(
            text ->
                session.note(line.formatted(zone, text, match.getOwner(), match.getType(), data)),
            () -> replaced.put(data, next));
      }
      match
          .getDisabledList()
          .forEach(data ->
              session.note(
                  line.formatted(zone, "disabled", match.getOwner(), match.getType(), data)));
      if (!replaced.isEmpty()) {
        for (var rrset : ExistingRRsets.fetch(session, zone, match.getOwner(), match.getType())) {
          var records =
              rrset.getRecordsList().stream()
                  .map(data -> replaced.getOrDefault(data, data))
                  .distinct()
                  .toList();
          changeset.addPreconditionsBuilder().setOrigin(zone).setRrsetEquals(rrset);
          operations
              .addOperationsBuilder()
              .setSet(rrset.toBuilder().clearRecords().addAllRecords(records));
        }
      }
    }
    return operations.getOperationsCount() == 0 ? Optional.empty() : Optional.of(changeset.build());
  }

  private Optional<String> obstacle(ZoneInfo zone, Set<String> named) {
    if (named.isEmpty() ? !view.lists(zone.getOrigin()) : !named.contains(zone.getOrigin())) {
      return Optional.of("zone not selected");
    }
    if (zone.getPrimariesCount() > 0) {
      return Optional.of("secondary zone");
    }
    return zone.getFollowsNode().isEmpty() ? Optional.empty() : Optional.of("follows a zone file");
  }

  private String replace(NotedRRset rrset, String data) {
    int position =
        switch (rrset.getType()) {
          case "A", "AAAA", "CNAME", "DNAME", "NS", "PTR", "ALIAS" -> 0;
          case "MX", "SVCB", "HTTPS" -> 1;
          case "SRV" -> 3;
          default -> Integer.MAX_VALUE;
        };
    String[] fields = data.split(" ", -1);
    if (position < fields.length && fields[position].equalsIgnoreCase(oldValue)) {
      fields[position] = newValue;
    }
    return String.join(" ", fields);
  }
}

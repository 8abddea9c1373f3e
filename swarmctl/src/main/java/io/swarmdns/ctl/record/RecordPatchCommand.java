package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetComment;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.text.TextRefused;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/// `swarmctl record disable`, `enable` and `comment`, which change existing records of one RRset.
abstract class RecordPatchCommand extends RecordEditCommand {
  /// Completes a patch that has the RRset's name, type and TTL.
  ///
  /// @param selected the data of the records to change
  abstract void complete(
      RRsetPatch.Builder patch, List<AnnotatedRecord> all, List<String> selected);

  @Override
  void checkRecordArguments() {
    if (type().isEmpty() || ttlArgument().isPresent()) {
      throw CommandFailure.usage("specify the record type after the owner name, without a TTL");
    }
  }

  @Override
  final Operation operation(RdataInput typed, OwnerState existing) throws InterruptedException {
    var request =
        ReadZoneRequest.newBuilder().setOwner(typed.owner()).setType(type()).setCurrent(true);
    var rrset =
        new ZoneReader(existing.session(), existing.zone())
            .rrsets(request, _ -> true).stream()
                .findFirst()
                .orElseThrow(() ->
                    CommandFailure.refused(
                        "%s has no %s records in %s"
                            .formatted(typed.owner(), type(), existing.zone())));
    if (rrset.getRecordsCount() > 0) {
      existing.expect(
          RRsetText.newBuilder()
              .setOwner(rrset.getOwner())
              .setType(rrset.getType())
              .setTtlSeconds(rrset.getTtlSeconds())
              .addAllRecords(rrset.getRecordsList())
              .build());
    }
    var all = AnnotatedRecord.of(existing.zone(), rrset);
    var stored = all.stream().map(AnnotatedRecord::data).filter(data -> !data.isEmpty()).toList();
    var patch =
        RRsetPatch.newBuilder()
            .setRrset(rrset.toBuilder().clearRecords().clearDisabled().clearComments());
    complete(
        patch,
        all,
        hasData()
            ? rrset(typed).getRecordsList().stream().map(data -> find(data, all, existing)).toList()
            : stored);
    return Operation.newBuilder().setPatch(patch).build();
  }

  /// Returns the stored spelling of a record that the user has typed.
  private String find(String data, List<AnnotatedRecord> all, OwnerState existing) {
    try {
      var found = AnnotatedRecord.find(all, data);
      if (found.isPresent()) {
        return found.get().data();
      }
    } catch (TextRefused e) {
      throw CommandFailure.usage(
          "invalid %s data '%s': %s".formatted(type(), data, e.getMessage()));
    }
    throw CommandFailure.refused(
        "%s in %s has no %s record %s; it has: %s"
            .formatted(
                existing.owner(),
                existing.zone(),
                type(),
                data,
                all.stream().map(AnnotatedRecord::data).collect(Collectors.joining(", "))));
  }

  @Command(
      name = "disable",
      description = "Stops serving records, but keeps them in the zone.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "Without DATA, the whole RRset is disabled.",
        "",
        "Examples:",
        "  swarmctl record disable example.org www A 192.0.2.1",
        "  swarmctl record disable example.org www AAAA"
      })
  static final class Disable extends RecordPatchCommand {
    @Override
    void complete(RRsetPatch.Builder patch, List<AnnotatedRecord> all, List<String> selected) {
      patch.setRecords(RRsetPatch.Records.EXTEND).getRrsetBuilder().addAllDisabled(selected);
    }
  }

  @Command(
      name = "enable",
      description = "Serves disabled records again.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "Without DATA, the whole RRset is enabled.",
        "",
        "Examples:",
        "  swarmctl record enable example.org www A 192.0.2.1",
        "  swarmctl record enable example.org www AAAA"
      })
  static final class Enable extends RecordPatchCommand {
    @Override
    void complete(RRsetPatch.Builder patch, List<AnnotatedRecord> all, List<String> selected) {
      // Writing a served record again would make a dynamic RRset static.
      var disabled =
          selected.stream().filter(all.getFirst().rrset().getDisabledList()::contains).toList();
      patch.setRecords(RRsetPatch.Records.EXTEND).getRrsetBuilder().addAllRecords(disabled);
    }
  }

  @Command(
      name = "comment",
      description = "Sets or removes the comment of records.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "The last argument is the comment; an empty one removes it. Without record data before the comment, every record of the RRset gets the comment.",
        "",
        "Examples:",
        "  swarmctl record comment example.org www A 'web servers'",
        "  swarmctl record comment example.org www A 192.0.2.2 standby",
        "  swarmctl record comment example.org www A ''"
      })
  static final class Comment extends RecordPatchCommand {
    private static final String USAGE =
        "missing type or comment; use: swarmctl record comment ZONE OWNER TYPE [DATA] 'COMMENT'";

    private String text = "";

    @Override
    void checkRecordArguments() {
      if (!hasData()) {
        throw CommandFailure.usage(USAGE);
      }
      super.checkRecordArguments();
      text = takeLastArgument();
    }

    @Override
    void complete(RRsetPatch.Builder patch, List<AnnotatedRecord> all, List<String> selected) {
      if (!hasData() && selected.contains(text)) {
        throw CommandFailure.usage(USAGE);
      }
      var comment =
          RRsetComment.newBuilder()
              .setContent(text)
              .setModifiedSeconds(Instant.now().getEpochSecond())
              .build();
      var rows = new ArrayList<AnnotatedRecord>();
      for (var row : all) {
        boolean isSelected = !hasData() || selected.contains(row.data());
        rows.add(
            isSelected && !row.comment().getContent().equals(text)
                ? new AnnotatedRecord(row.zone(), row.rrset(), row.data(), comment)
                : row);
      }
      AnnotatedRecord.setComments(patch, rows);
    }
  }
}

package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.RecordFilter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.edit.TimedChangeReader;
import io.swarmdns.ctl.edit.TimingOptions;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.stats.UsageOptions;
import io.swarmdns.ctl.typed.TtlConverter;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetPatch;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.text.RecordTypes;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `swarmctl record`: lists and changes individual records.
@Command(
    name = "record",
    description = "Lists, searches, sets, adds, renames and deletes the records of a zone.",
    footer = {
      "",
      "Examples:",
      "  swarmctl record set example.org www A 192.0.2.1",
      "  swarmctl record delete example.org old"
    })
public final class RecordCommand extends CommandGroup {
  @Override
  public List<AnnotatedElement> commands() {
    return List.of(
        method("list"),
        RecordSearchCommand.class,
        SetRecords.class,
        AddRecords.class,
        Rename.class,
        RecordReplaceCommand.class,
        RecordPatchCommand.Disable.class,
        RecordPatchCommand.Enable.class,
        RecordPatchCommand.Comment.class,
        RecordBatchCommand.class,
        DeleteRecords.class,
        RecordResetCommand.class,
        RecordLockCommand.Lock.class,
        RecordLockCommand.Unlock.class);
  }

  @Command(
      name = "list",
      aliases = {"ls", "get", "show"},
      description = "Lists the records of a zone, optionally filtered by owner name and type.",
      footer = {
        "",
        "If OWNER is an IP address, the command lists the"
            + " records whose data contains that address, or in a reverse zone its PTR records.",
        "",
        "Comments, disabled records, timed changes and managed delegations follow on standard error, or in the JSON field annotations.",
        "",
        "Examples:",
        "  swarmctl record list example.org",
        "  swarmctl record list example.org www",
        "  swarmctl record list example.org --unused 90d",
        "  swarmctl record list example.org 192.0.2.1",
        "  swarmctl record list example.org @ MX -o json | jq -r '.records[].data'"
      })
  void list(@Mixin RecordFilter filter, @Mixin UsageOptions usage) throws InterruptedException {
    if (usage.isGiven()) {
      usage.list(session, filter);
      return;
    }
    String value = filter.value();
    var request =
        ExportRequest.newBuilder()
            .setOrigin(filter.zone())
            .setOwner(value.isEmpty() ? filter.owner(session) : "")
            .setType(filter.type());
    if (filter.type().isEmpty()
        && request.getOwner().matches("[A-Z]+")
        && RecordTypes.parse(request.getOwner()).isPresent()) {
      session.note(
          "%1$s is read as a name; to list that type, run: swarmctl record list ZONE '' %1$s"
              .formatted(ShellCommand.word(request.getOwner())));
    }
    var listing = session.listing(ExportedRecord.COLUMNS, "records", "no matching records");
    ExportedRecord.forEach(
        session,
        request.build(),
        record -> {
          if (record.data().toLowerCase(Locale.ROOT).contains(value)) {
            listing.add(record);
          }
        });
    var selection =
        ReadZoneRequest.newBuilder()
            .setOwner(request.getOwner())
            .setType(filter.type())
            .setContains(value);
    var annotated = new ZoneReader(session, filter.zone()).annotated(selection);
    AnnotatedRecord.appendTo(
        listing,
        session,
        AnnotatedRecord.annotatedIn(filter.zone(), annotated)
            .filter(row -> row.data().toLowerCase(Locale.ROOT).contains(value))
            .toList(),
        timedChanges(filter, request.getOwner()),
        List.of(),
        ManagedRRset.among(annotated));
  }

  private List<TimedChangeInfo> timedChanges(RecordFilter filter, String owner)
      throws InterruptedException {
    var name = owner.isEmpty() ? "" : NameInput.absolute(owner, ZoneOrigins.origin(filter.zone()));
    return new TimedChangeReader(session)
            .affecting(
                filter.zone(),
                rrset ->
                    (name.isEmpty() || name.equalsIgnoreCase(rrset.getOwner()))
                        && (filter.type().isEmpty()
                            || filter.type().equalsIgnoreCase(rrset.getType())))
            .stream()
            .filter(change ->
                change.getLinesList().stream().anyMatch(line -> line.contains(filter.value())))
            .toList();
  }

  /// A command that can be scheduled or temporary.
  abstract static class TimedEditCommand extends RecordEditCommand {
    @Mixin private final TimingOptions timing = new TimingOptions();

    @Override
    final TimingOptions timing() {
      return timing;
    }
  }

  /// A command that takes the data of an RRset and an optional TTL.
  abstract static class RRsetEditCommand extends TimedEditCommand {
    @Option(
        names = "--ttl",
        paramLabel = "TTL",
        converter = TtlConverter.class,
        description =
            "TTL in seconds, or with a unit, such as 5m. Default: the TTL of the"
                + " existing RRset, or else the TTL of the zone's SOA record.")
    private @Nullable Integer ttlSeconds;

    @Override
    final void checkRecordArguments() {
      if (ttlArgument().isPresent()) {
        if (ttlSeconds != null && ttlSeconds != ttlArgument().getAsInt()) {
          throw CommandFailure.usage("--ttl differs from the TTL before the type; give only one");
        }
        ttlSeconds = ttlArgument().getAsInt();
      }
      if (type().isEmpty() && (ttlSeconds == null || !allowsTtlOnly())) {
        throw CommandFailure.usage(
            "missing TYPE and DATA: specify the record type and the record data");
      }
      if (!hasData() && (ttlSeconds == null || !allowsTtlOnly())) {
        throw CommandFailure.usage("missing DATA: specify the record data");
      }
    }

    /// Whether the user may give `--ttl` without record data, to change the TTL of an existing
    /// RRset.
    boolean allowsTtlOnly() {
      return false;
    }

    /// Returns the RRset from the arguments, with the TTL if one was given.
    final RRsetText.Builder rrsetWithTtl(RdataInput typed) {
      var rrset = rrset(typed);
      if (ttlSeconds != null) {
        rrset.setTtlSeconds(ttlSeconds);
      }
      return rrset;
    }
  }

  @Command(
      name = "set",
      description =
          "Creates or replaces an RRset (all records of one name and type), or changes its TTL.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "To change only the TTL, give --ttl and omit DATA. You may"
            + " then also omit TYPE if the name has only one RRset.",
        "",
        "Examples:",
        "  swarmctl record set example.org www A 192.0.2.1 192.0.2.2 --ttl 300",
        "  swarmctl record set example.org www --ttl 5m",
        "  swarmctl record set example.org www POOL eu --ttl 30 --replace",
        "  swarmctl record set --zones '*' @ MX 10 mail.example.net.",
        "  swarmctl record set example.org @ TXT \"v=spf1 mx -all\" --wait live",
        "  swarmctl record set example.org vpn A 192.0.2.9 --for 10m",
        "  swarmctl record set example.org www A 192.0.2.9 --at 2027-03-01T22:00Z --lower-ttl 60"
      })
  static final class SetRecords extends RRsetEditCommand {
    private static final String REPLACE = "--replace";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
        names = REPLACE,
        description =
            "In the same change, delete the name's A, AAAA, CNAME, POOL, STEER, ALIAS and LUA"
                + " records that compete with the new records. Without --ttl, their lowest TTL is kept.")
    private boolean replaces;

    private RRsetText wanted = RRsetText.getDefaultInstance();

    @Override
    List<Operation> operations(OwnerState existing) throws InterruptedException {
      var set = super.operations(existing).getFirst();
      wanted = set.getSet();
      var operations = new ArrayList<Operation>();
      if (replaces && set.hasSet()) {
        var replaced = AnswerConflicts.of(wanted, existing.rrsets(""));
        if (!wanted.hasTtlSeconds() && !replaced.isEmpty()) {
          set =
              set.toBuilder()
                  .setSet(
                      wanted.toBuilder()
                          .setTtlSeconds(
                              replaced.stream()
                                  .mapToInt(RRsetText::getTtlSeconds)
                                  .min()
                                  .orElseThrow()))
                  .build();
        }
        for (var old : replaced) {
          var key = RRsetKey.newBuilder().setOwner(old.getOwner()).setType(old.getType());
          operations.add(Operation.newBuilder().setRemoveRrset(key).build());
        }
      }
      operations.add(set);
      return operations;
    }

    /// Prints the command that resolves a conflict, if `--replace` can resolve it.
    @Override
    ExitCode afterEdit(OwnerState existing, EditRunner report, ExitCode code)
        throws InterruptedException {
      if (replaces || !report.isRefusedAs(Refused.Kind.INVALID)) {
        return code;
      }
      var types =
          AnswerConflicts.of(wanted, existing.rrsets("")).stream().map(RRsetText::getType).toList();
      if (!types.isEmpty()) {
        var words = new ArrayList<>(spec.root().commandLine().getParseResult().originalArgs());
        words.add(words.contains("--") ? words.indexOf("--") : words.size(), REPLACE);
        var command = ShellCommand.of("swarmctl").withAll(words);
        existing
            .session()
            .terminal()
            .err()
            .println(
                "swarmctl: to replace the %s records in one change, run: %s"
                    .formatted(String.join(" and ", types), Printable.of(command.toString())));
      }
      return code;
    }

    @Override
    boolean allowsTtlOnly() {
      return true;
    }

    @Override
    Operation operation(RdataInput records, OwnerState existing) throws InterruptedException {
      var rrset = rrsetWithTtl(records);
      if (rrset.getRecordsCount() == 0) {
        var now = singleRrset(existing.rrsets(type()), records.owner());
        existing.expect(now);
        if (now.getTtlSeconds() == rrset.getTtlSeconds() && isDynamic(now, existing)) {
          // Writing the same data again would make the RRset static, so send an empty patch.
          var unchanged = NotedRRset.newBuilder().setOwner(now.getOwner()).setType(now.getType());
          return Operation.newBuilder()
              .setPatch(RRsetPatch.newBuilder().setRrset(unchanged))
              .build();
        }
        rrset.setType(now.getType()).addAllRecords(now.getRecordsList());
      }
      return Operation.newBuilder().setSet(rrset).build();
    }

    private static boolean isDynamic(RRsetText rrset, OwnerState existing)
        throws InterruptedException {
      var request =
          ReadZoneRequest.newBuilder().setOwner(rrset.getOwner()).setType(rrset.getType());
      return !new ZoneReader(existing.session(), existing.zone())
          .rrsets(request.setCurrent(true), NotedRRset::getByUpdate)
          .isEmpty();
    }

    /// Returns the RRset that will get the new TTL. Fails unless `rrsets` contains exactly one
    /// RRset.
    private RRsetText singleRrset(List<RRsetText> rrsets, String owner) {
      if (rrsets.isEmpty()) {
        throw CommandFailure.refused(
            "cannot change the TTL: "
                + owner
                + " has no records"
                + (type().isEmpty() ? "" : " of type " + type()));
      }
      if (rrsets.size() > 1) {
        var types = rrsets.stream().map(RRsetText::getType).toList();
        throw CommandFailure.usage(
            owner
                + " has several record types ("
                + String.join(", ", types)
                + "); specify the type");
      }
      return rrsets.getFirst();
    }
  }

  @Command(
      name = "add",
      description = "Adds records to a name and keeps the existing records.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "Examples:",
        "  swarmctl record add example.org @ MX 10 mail.example.net.",
        "  swarmctl record add example.org api 300 IN A 192.0.2.1",
        "  swarmctl record add 192.0.2.0/24 192.0.2.1 PTR api.example.org",
        "  swarmctl record add example.org www AAAA 2001:db8::1 --comment \"dual stack\"",
        "  swarmctl record add example.org @ TXT verify=abc --for 7d"
      })
  static final class AddRecords extends RRsetEditCommand {
    @Override
    Operation operation(RdataInput records, OwnerState existing) {
      return Operation.newBuilder().setAdd(rrsetWithTtl(records)).build();
    }
  }

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes specific records, a whole RRset, or all records of a name.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "Examples:",
        "  swarmctl record delete example.org www A 192.0.2.1   # one record",
        "  swarmctl record delete example.org www A             # all A records of www",
        "  swarmctl record delete example.org www               # all records of www"
      })
  static final class DeleteRecords extends TimedEditCommand {
    @Option(names = "--must-exist", description = "Exit with code 3 if there is nothing to delete.")
    private boolean mustExist;

    @Override
    void checkRecordArguments() {
      if (mustExist && isBulk()) {
        throw CommandFailure.usage("--must-exist cannot be used with --zones");
      }
    }

    @Override
    Operation operation(RdataInput typed, OwnerState existing) throws InterruptedException {
      var operation = Operation.newBuilder();
      if (type().isEmpty()) {
        confirm(existing);
        return operation.setRemoveName(typed.owner()).build();
      }
      if (!hasData()) {
        var key = RRsetKey.newBuilder().setOwner(typed.owner()).setType(type());
        return operation.setRemoveRrset(key).build();
      }
      return operation.setRemoveRecords(existingRrset(typed, existing)).build();
    }

    /// Also deletes disabled records if their data is given, or if their RRset has no other
    /// records.
    @Override
    List<Operation> withDisabledRecords(OwnerState existing, List<Operation> ordinary)
        throws InterruptedException {
      var operations = new ArrayList<>(ordinary);
      for (var rrset : DisabledRecords.at(existing.session(), existing.zone(), existing.owner())) {
        if ((type().isEmpty() || type().equalsIgnoreCase(rrset.getType()))
            && (hasData() || rrset.getRecordsCount() == 0)) {
          DisabledRecords.deletion(
                  existing,
                  rrset,
                  hasData()
                      ? operations.getFirst().getRemoveRecords().getRecordsList()
                      : rrset.getDisabledList())
              .ifPresent(operations::add);
        }
      }
      return operations;
    }

    /// Prompts before deleting all records at the zone apex, because mail and the web site usually
    /// depend on them.
    private void confirm(OwnerState existing) throws InterruptedException {
      var terminal = existing.session().terminal();
      boolean isApex =
          NameInput.absolute(existing.owner(), existing.origin())
              .equalsIgnoreCase(existing.origin());
      if (isApex && !dryRun() && terminal.isInteractive()) {
        var types = existing.rrsets("").stream().map(RRsetText::getType).toList();
        if (!terminal.confirm(
            "Delete all records at the apex of %s except SOA and NS (existing types: %s)?"
                .formatted(existing.zone(), String.join(", ", types)))) {
          throw CommandFailure.failed("cancelled; nothing was changed");
        }
      }
    }

    @Override
    ExitCode afterEdit(OwnerState existing, EditRunner report, ExitCode code)
        throws InterruptedException {
      if (!report.changedNothing() || code != ExitCode.DONE) {
        return code;
      }
      var err = existing.session().terminal().err();
      var rrsets = existing.rrsets("");
      err.println(
          "swarmctl: "
              + Printable.of(existing.owner())
              + (rrsets.isEmpty() ? " has no records" : " has only these records:"));
      for (var rrset : rrsets) {
        rrset.getRecordsList().forEach(data -> err.println("  " + rrset.getType() + " " + data));
      }
      return mustExist ? ExitCode.REFUSED : code;
    }
  }

  @Command(
      name = "rename",
      aliases = "mv",
      description = "Moves all records of a name to a new name that has no records yet.",
      footer = {
        "",
        "Comments and disabled records move too. Names below the old name are not renamed, and records"
            + " that point to the old name are not updated.",
        "",
        "Example:",
        "  swarmctl record rename example.org www web"
      })
  static final class Rename extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Mixin private EditOptions edit = new EditOptions();

    @Parameters(
        index = "1",
        paramLabel = "OWNER",
        description = "Current owner name of the records.")
    private String owner = "";

    @Parameters(index = "2", paramLabel = "NEW", description = "New owner name.")
    private String wanted = "";

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var names = new NamePrompt(session).names(zone.id());
      String from = names.owner(owner);
      String to = names.owner(wanted);
      if (NameInput.absolute(from, names.zone()).equalsIgnoreCase(names.zone())) {
        throw CommandFailure.usage("cannot rename the zone apex, because it holds the SOA record");
      }
      var rrsets = ExistingRRsets.fetch(session, zone.id(), from, "");
      // with --request-id, an earlier attempt may already have renamed the records
      if (rrsets.isEmpty()
          && edit.requestId().isEmpty()
          && DisabledRecords.at(session, zone.id(), from).isEmpty()) {
        throw CommandFailure.refused(from + " has no records in " + zone.id());
      }
      var operations = Operations.newBuilder();
      operations.addOperations(Operation.newBuilder().setRemoveName(from).setMoveNotesTo(to));
      var changeset = edit.changeset(zone.id());
      changeset.addPreconditions(Precondition.newBuilder().setOrigin(zone.id()).setNameAbsent(to));
      for (var rrset : rrsets) {
        changeset.addPreconditions(
            Precondition.newBuilder().setOrigin(zone.id()).setRrsetEquals(rrset));
        operations.addOperations(Operation.newBuilder().setSet(rrset.toBuilder().setOwner(to)));
      }
      changeset.addZones(ZoneEdit.newBuilder().setOrigin(zone.id()).setOperations(operations));
      return EditRunner.run(session, edit, changeset.build());
    }
  }
}

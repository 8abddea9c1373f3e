package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.BulkEdit;
import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.TimingOptions;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.input.NameInput;
import io.swarmdns.zone.input.RdataInput;
import io.swarmdns.zone.input.TtlInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// A command that performs one operation on the records of a name.
abstract class RecordEditCommand extends SwarmCommand {
  /// The owner name, an optional TTL and class, the type, and the record data.
  private static final Pattern PASTED_LINE =
      Pattern.compile("(?is)(?<head>\\S+(\\s+(\\d\\w*|IN)){0,2}\\s+[a-z]\\S*)\\s+(?<data>.+)");

  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private ZonesOption zonesOption = new ZonesOption();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private YesOption yes = new YesOption();

  @Parameters(
      index = "1",
      paramLabel = "OWNER",
      description =
          "Owner name: relative to the zone, absolute with a"
              + " trailing dot, or @ for the zone apex. In a reverse zone, also an IP address.")
  private String owner = "@";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "TYPE",
      defaultValue = "",
      description =
          "Record type, such as A, MX, TXT or TYPE65280."
              + " As in a zone file, a TTL and IN may precede it.")
  private String type = "";

  @Parameters(
      index = "3..*",
      arity = "0..*",
      paramLabel = "DATA",
      description =
          "Record data: either one argument per record, or one"
              + " argument per field of a single record.")
  private List<String> data = List.of();

  private OptionalInt ttlArgument = OptionalInt.empty();
  private DataReading reading = DataReading.of(List.of());

  /// Takes a TTL and the class `IN` from before the type, in either order, as in a zone file (RFC
  /// 1035 §5.1).
  @Override
  protected final void checkArguments() {
    if (type.isEmpty()) {
      splitPastedLine();
    }
    ttlArgument = OptionalInt.empty();
    while (!data.isEmpty()
        && (type.equalsIgnoreCase("IN") || ttlArgument.isEmpty() && TtlInput.isTtl(type))) {
      if (TtlInput.isTtl(type)) {
        ttlArgument = OptionalInt.of(TtlInput.parse(type));
      }
      type = data.getFirst();
      data = List.copyOf(data.subList(1, data.size()));
    }
    timing().check();
    if (isTimed() && isBulk()) {
      throw CommandFailure.usage(
          "--at and --for apply to one zone, and cannot be used with --zones");
    }
    checkRecordArguments();
    reading = DataReading.ofCommandLine(type, data);
  }

  /// Interprets DATA by the rules for batch files, where the quotes are still visible.
  ///
  /// @param parameters the words from OWNER on
  final void readBatchData(List<BatchLine.Word> parameters) {
    if (parameters.size()
        > 1) { // A single parameter can be a pasted record, which keeps its quotes.
      reading =
          DataReading.ofBatch(
              type, parameters.subList(parameters.size() - data.size(), parameters.size()));
    }
  }

  /// Splits an OWNER argument that is a whole record, as `dig` prints it. The record data stays one
  /// argument, with its quotes.
  private void splitPastedLine() {
    var line = PASTED_LINE.matcher(owner.strip());
    if (line.matches()) {
      var words = new ArrayList<>(List.of(line.group("head").split("\\s+", -1)));
      words.add(line.group("data"));
      owner = words.removeFirst();
      type = words.removeFirst();
      data = List.copyOf(words);
    }
  }

  /// Rejects combinations of arguments that are invalid for the operation.
  abstract void checkRecordArguments();

  /// Returns the TTL that precedes the type, in seconds.
  final OptionalInt ttlArgument() {
    return ttlArgument;
  }

  /// Builds the operation.
  ///
  /// @param records parses the record data from the command line
  /// @param existing the name's current records, for operations that depend on them
  /// @throws CommandFailure if the operation is invalid or the user cancels it
  abstract Operation operation(RdataInput records, OwnerState existing) throws InterruptedException;

  /// Gives access to the current RRsets of the owner name.
  ///
  /// @param zone the zone's ID
  /// @param changeset receives preconditions that make the cluster reject the edit if the RRsets
  ///   change between the read and the commit
  record OwnerState(
      CommandSession session,
      String zone,
      NameInput names,
      String owner,
      Changeset.Builder changeset) {
    String origin() {
      return names.zone();
    }

    /// @param type empty for all types
    List<RRsetText> rrsets(String type) throws InterruptedException {
      return ExistingRRsets.fetch(session, zone, owner, type);
    }

    /// Adds the precondition that this RRset is unchanged.
    void expect(RRsetText rrset) {
      changeset.addPreconditions(Precondition.newBuilder().setOrigin(zone).setRrsetEquals(rrset));
    }
  }

  /// Runs after the edit, whatever its outcome, and returns the final exit code.
  ///
  /// @param report the outcome of the edit
  ExitCode afterEdit(OwnerState existing, EditRunner report, ExitCode code)
      throws InterruptedException {
    return code;
  }

  final EditOptions editOptions() {
    return edit;
  }

  final boolean isBulk() {
    return zonesOption.isGiven();
  }

  /// Returns the options of a command that can be timed. The others have none.
  TimingOptions timing() {
    return new TimingOptions();
  }

  final boolean isTimed() {
    return timing().isGiven();
  }

  final boolean hasViewOption() {
    return zone.view().isGiven();
  }

  final boolean dryRun() {
    return edit.dryRun();
  }

  /// Returns the record type, or an empty string for all types.
  final String type() {
    return type;
  }

  final boolean hasData() {
    return !data.isEmpty();
  }

  /// Removes and returns the last DATA argument, for a command that gives it another meaning.
  final String takeLastArgument() {
    String last = data.getLast();
    data = List.copyOf(data.subList(0, data.size() - 1));
    return last;
  }

  /// Returns the RRset that the arguments describe.
  final RRsetText.Builder rrset(RdataInput typed) {
    return rrset(typed, reading);
  }

  /// Like [#rrset(RdataInput)], but resolves ambiguous DATA in favor of the records that exist.
  final RRsetText.Builder existingRrset(RdataInput typed, OwnerState existing)
      throws InterruptedException {
    if (!reading.isAmbiguous()) {
      return rrset(typed);
    }
    var stored = existing.rrsets(type).stream().flatMap(rrset -> rrset.getRecordsList().stream());
    return rrset(typed, reading.matching(stored.toList()));
  }

  private RRsetText.Builder rrset(RdataInput typed, DataReading chosen) {
    return RRsetText.newBuilder()
        .setOwner(typed.owner())
        .setType(type)
        .addAllRecords(chosen.records(typed));
  }

  final OwnerState ownerState(
      CommandSession session, NameInput.AmbiguityResolver resolver, Changeset.Builder changeset) {
    var names = new NameInput(ZoneOrigins.origin(zone.id()), resolver);
    return new OwnerState(session, zone.id(), names, names.owner(owner), changeset);
  }

  /// Returns the command's operations, for inclusion in a changeset.
  List<Operation> operations(OwnerState existing) throws InterruptedException {
    return List.of(operation(new RdataInput(existing.names, existing.owner, type()), existing));
  }

  @Override
  protected final ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (zonesOption.isGiven()) {
      return new BulkEdit(session, edit, yes).run("Change", changesets(session));
    }
    var existing = ownerState(session, new NamePrompt(session), edit.changeset(zone.id()));
    var report = new EditRunner(session, edit, "");
    var operations = operations(existing);
    try {
      // A timed change concerns only the served records.
      operations = isTimed() ? operations : withDisabledRecords(existing, operations);
    } catch (CommandFailure e) {
      return report.finishUnsent(
          new ChangesetCall(changeset(existing, operations), edit.level()), e);
    }
    var code =
        report.run(
            timing().applyTo(new ChangesetCall(changeset(existing, operations), edit.level())));
    return afterEdit(existing, report, code);
  }

  /// Extends the operations to disabled records. Only a command that runs alone can afford the
  /// additional read.
  List<Operation> withDisabledRecords(OwnerState existing, List<Operation> ordinary)
      throws InterruptedException {
    return ordinary;
  }

  private Changeset changeset(OwnerState existing) throws InterruptedException {
    return changeset(existing, operations(existing));
  }

  private static Changeset changeset(OwnerState existing, List<Operation> list) {
    var operations = Operations.newBuilder().addAllOperations(list);
    return existing
        .changeset
        .addZones(ZoneEdit.newBuilder().setOrigin(existing.zone).setOperations(operations))
        .build();
  }

  /// Builds the changesets of all zones before any is sent, so that an invalid argument is detected
  /// before any zone is changed.
  private List<Changeset> changesets(CommandSession session)
      throws InterruptedException, IOException {
    var resolver = new BulkAmbiguityResolver(session);
    var changesets = new ArrayList<Changeset>();
    for (var id : zonesOption.zones(session, zone.view())) {
      var names = new NameInput(ZoneOrigins.origin(id), resolver);
      changesets.add(
          changeset(new OwnerState(session, id, names, names.owner(owner), edit.changeset(id))));
    }
    new ChangesetCall(changesets.getFirst(), edit.level()).requireWellFormed(session);
    return changesets;
  }

  /// Resolves names in a bulk edit. A name that could be absolute or relative is rejected instead
  /// of guessed. Also limits the number of warnings.
  private static final class BulkAmbiguityResolver implements NameInput.AmbiguityResolver {
    private static final int WARNINGS_MAX = 3;

    private final CommandSession session;
    private final Set<String> reported = new HashSet<>();

    BulkAmbiguityResolver(CommandSession session) {
      this.session = session;
    }

    @Override
    public boolean isAbsolute(String name, String inZone) {
      throw CommandFailure.usage(
          "ambiguous name: it would become "
              + inZone
              + "; if you meant "
              + name
              + ", add the trailing dot");
    }

    @Override
    public void warn(String text) {
      if (reported.size() < WARNINGS_MAX && reported.add(text)) {
        session.warn(text);
      }
    }
  }
}

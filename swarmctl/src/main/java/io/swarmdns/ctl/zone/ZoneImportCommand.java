package io.swarmdns.ctl.zone;

import io.swarmdns.convert.Conversion;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.StandardInput;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.convert.ZoneFileConverter;
import io.swarmdns.ctl.convert.ZoneFileConverter.ZoneFile;
import io.swarmdns.ctl.convert.ZoneFileOptions;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.steer.ChangeTypesOption;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneSetup;
import io.swarmdns.zone.text.ZoneFileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "import",
    description = "Creates or replaces a zone from a zone file, without confirmation.",
    footer = {
      "",
      "Only the records that differ are changed. To review the changes before they are"
          + " committed, use --dry-run. For a directory of zone files, use swarmctl apply.",
      "",
      "FILE may also be a CSV or TSV table with a header, a hosts file, Route 53 JSON, tinydns"
          + " data, or the export of a DNS provider or of Windows DNS.",
      "",
      "Examples:",
      "  swarmctl zone import example.org.zone",
      "  swarmctl zone import example.org.zone --dry-run",
      "  swarmctl zone import example.org export.txt",
      "  swarmctl zone import example.org mail-records.txt --merge",
      "  dig @192.0.2.1 example.org AXFR | swarmctl zone import example.org - --new"
    })
final class ZoneImportCommand extends SwarmCommand {
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private ZoneFileOptions fileOptions = new ZoneFileOptions();

  private ZoneSetup setup = ZoneSetup.getDefaultInstance();
  private EditRunner.FollowUp followUp = EditRunner.FollowUp.NONE;

  @Mixin private PrivateOption privacy = new PrivateOption();
  @Mixin private NoSignOption noSign = new NoSignOption();

  @Mixin private ViewOption view = new ViewOption();

  @Parameters(
      arity = "1..2",
      paramLabel = "[ZONE] FILE",
      hideParamSyntax = true,
      description =
          "Zone name and zone file; - reads standard input. ZONE may be omitted if the"
              + " file's content specifies the zone or the file is named NAME.zone.")
  private List<String> arguments = List.of();

  @Option(names = "--new", description = "Fail if the zone already exists.")
  private boolean mustBeNew;

  @Option(
      names = "--merge",
      description =
          "Replace only the RRsets in the file, and keep the rest of the existing zone. The file"
              + " needs no SOA record.")
  private boolean merge;

  @Option(
      names = "--overlay",
      description =
          "With --view: store the zone as an overlay, in which each difference from the default view's zone is an override. Converts an existing zone.")
  private boolean overlay;

  @Override
  protected void checkArguments() {
    if (arguments.size() > 2) {
      throw CommandFailure.usage(
          "zone import accepts one file; to import several, use swarmctl apply");
    }
    if (mustBeNew && edit.ifSerial() != null) {
      throw CommandFailure.usage("--new and --if-serial cannot be used together");
    }
    if (merge
        && (mustBeNew
            || overlay
            || privacy.isGiven()
            || placement.applyTo(ImportHeader.newBuilder()).hasGroup())) {
      throw CommandFailure.usage(
          "--merge changes an existing zone, so it cannot be used with --new, --overlay, --private or --group");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    String file = arguments.getLast();
    String zone = arguments.size() == 2 ? view.zone(arguments.getFirst()) : null;
    if (!file.equals(StandardInput.ARGUMENT)) {
      return importFile(session, ZoneFileArguments.of(Path.of(file), zone, view));
    }
    try (var input = StandardInput.read()) {
      return importFile(session, ZoneFileArguments.of(input, zone, view));
    }
  }

  /// Returns the import behind `zone create --file`.
  static ZoneImportCommand forNewZone(
      EditOptions edit, PlacementOption placement, PrivateOption privacy, NoSignOption noSign) {
    var command = new ZoneImportCommand();
    command.edit = edit;
    command.placement = placement;
    command.privacy = privacy;
    command.noSign = noSign;
    command.mustBeNew = true;
    return command;
  }

  ZoneImportCommand withSetup(ZoneSetup settings) {
    setup = settings;
    return this;
  }

  ZoneImportCommand withFollowUp(EditRunner.FollowUp step) {
    followUp = step;
    return this;
  }

  ExitCode importFile(CommandSession session, ZoneFile file)
      throws InterruptedException, IOException {
    try (var converter = fileOptions.converter(new ClusterZoneDefaults(session)::nameServers)) {
      if (merge) {
        var rrsets = converter.merge(file, () -> nameServers(session, file.zone()));
        var zone = ZoneEdit.newBuilder().setOrigin(file.zone()).setOperations(rrsets.content());
        var changeset = edit.changeset(file.zone()).addZones(zone).build();
        return submit(
            session,
            file,
            rrsets,
            steering(session, converter, rrsets),
            new ChangesetCall(changeset, edit.level()));
      }
      var text = converter.convert(file);
      var steering = steering(session, converter, text);
      var header =
          steering
              .addTo(edit.header(file.zone(), file.name()))
              .setSetup(privacy.setup().mergeFrom(setup))
              .setMustBeNew(mustBeNew)
              .setOverlay(overlay)
              .setPrivate(privacy.isGiven());
      noSign.applyTo(header);
      var call = new ZoneImportCall(placement.applyTo(header).build(), text.content());
      var code = submit(session, file, text, steering, call);
      if (code == ExitCode.REFUSED
          && text.errors().isEmpty()
          && !ZoneFileNames.hasSoa(text.content().file())) {
        session
            .terminal()
            .err()
            .println("swarmctl: to import a file without an SOA record into a zone, use --merge");
      }
      if (code == ExitCode.REFUSED) {
        ZoneNameChecks.adviceForOtherZone(file)
            .ifPresent(
                advice -> session.terminal().printMessage("swarmctl: " + Printable.of(advice)));
      }
      return code;
    }
  }

  private static List<String> nameServers(CommandSession session, String zone) {
    try {
      return ExportedRecord.fetch(session, zone, "@", "NS").stream()
          .map(ExportedRecord::data)
          .toList();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw CommandFailure.failed("interrupted while reading the NS records of " + zone);
    }
  }

  private SteeringFiles steering(
      CommandSession session, ZoneFileConverter converter, Conversion<?> conversion)
      throws IOException, InterruptedException {
    var planned =
        conversion.errors().isEmpty()
            ? SteeringFiles.plan(session, List.of(), converter.steering(), new ChangeTypesOption())
            : SteeringFiles.NONE;
    if (merge && edit.dryRun() && !planned.changes().isEmpty()) {
      throw CommandFailure.usage(
          "a merge cannot be previewed before these pools exist; preview the file without --merge");
    }
    return planned;
  }

  private ExitCode submit(
      CommandSession session,
      ZoneFile file,
      Conversion<?> conversion,
      SteeringFiles steering,
      EditCall call)
      throws InterruptedException {
    var runner = new EditRunner(session, edit, file.name()).withFollowUp(followUp);
    var refused = file.report(session, conversion);
    if (!steering.changes().isEmpty() && !edit.dryRun()) {
      refused =
          merge
              ? Optional.empty()
              : Optional.ofNullable(call.plan(session.withoutText()).refused());
      if (refused.isEmpty()) {
        edit.enforceStrict(session);
        steering.commit(session);
      }
    }
    return refused.isPresent()
        ? runner.finish(new SubmissionResult.Rejected(refused.get()), call.requestId())
        : runner.withUnapplied(runner.run(call));
  }
}

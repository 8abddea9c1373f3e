package io.swarmdns.ctl.zone;

import io.swarmdns.convert.SourceLines;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.PrivateOption;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.edit.ZoneReader;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.NotedRRset;
import io.swarmdns.proto.ReadZoneRequest;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.MovedApex;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.text.ExportComments.Annotation;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.RdataText;
import io.swarmdns.zone.text.RecordTexts;
import io.swarmdns.zone.text.RecordTypes;
import io.swarmdns.zone.text.TextRefused;
import io.swarmdns.zone.text.ZoneTextWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "copy",
    aliases = {"cp", "clone"},
    description = "Creates a zone with the records of another zone.",
    footer = {
      "",
      "Owner names and targets inside the zone move to the new name. Comments and disabled records are copied. The copy of a private zone is private. The copy of a zone in a view stays in that view, unless TO names another view.",
      "",
      "Examples:",
      "  swarmctl zone copy example.org example.net",
      "  swarmctl zone copy example.org example.org..office"
    })
final class ZoneCopyCommand extends SwarmCommand {
  /// The lines of an export that have a name but no record data.
  private static final Pattern NAMED_LINE = Pattern.compile("(?s)(\\$\\S+ )(\\S+)(.*)");

  private static final Pattern RECORD_LINE =
      Pattern.compile(
          "(?s)(?<owner>[^;\\s]\\S*) +(?<ttl>\\d+) +(?:IN )?(?<type>\\S+) *(?<data>.*)");

  @Parameters(index = "0", paramLabel = "FROM", description = "Existing zone.")
  private String from = "";

  @Parameters(index = "1", paramLabel = "TO", description = "New zone.")
  private String to = "";

  @Mixin private ViewOption view = new ViewOption();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private PrivateOption privacy = new PrivateOption();

  @Override
  protected void checkArguments() {
    if (edit.ifSerial() != null) {
      throw CommandFailure.usage("--if-serial cannot be used when creating a zone");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    privacy.requireSupport(session);
    String source = view.zone(from);
    String target = view.zone(to);
    if (ZoneOrigins.view(target).isEmpty()) {
      target = ZoneOrigins.inView(target, ZoneOrigins.view(source));
    }
    var info = new ZoneReader(session, source).info();
    boolean isPrivate = info.getPrivate() || privacy.isGiven();
    Path export = Files.createTempFile("swarmctl", ".zone");
    Path copy = Files.createTempFile("swarmctl", ".zone");
    try {
      var apex = new MovedApex(OwnerText.zone(source).origin(), OwnerText.zone(target).origin());
      ZoneExporter.toFile(
          session.cluster(),
          ExportRequest.newBuilder().setOrigin(source).setDeclared(true).build(),
          export);
      try (var in = Files.newBufferedReader(export);
          var out = Files.newBufferedWriter(copy)) {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          out.write(rewrite(session, apex, line) + "\n");
        }
        // The export omits the annotations of RRsets from dynamic updates.
        var writer = new ZoneTextWriter(out);
        for (var rrset : new ZoneReader(session, source).annotated(ReadZoneRequest.newBuilder())) {
          writeAnnotations(session, apex, rrset, writer);
        }
        writer.flush();
      }
      var header =
          edit.header(target, "copy of " + source).setMustBeNew(true).setPrivate(isPrivate);
      var upload = ZoneFileUpload.of(copy, header.getFileName(), SourceLines.none());
      var code =
          new EditRunner(session, edit, upload.name())
              .run(new ZoneImportCall(placement.applyTo(header).build(), upload));
      if (code.isCommitted()) {
        session.note(
            "not copied: DNSSEC keys and records (including DS), ZONEMD, history, grants, primary and secondary servers, protection, locks and automatic PTR records");
        if (isPrivate) {
          session.note("the copy is private; see swarmctl grant query");
        }
        if (info.getOverlay()) {
          session.note("the copy includes the inherited records, and is not an overlay");
        }
      }
      return code;
    } catch (TextRefused | IllegalArgumentException e) {
      throw CommandFailure.usage("cannot copy " + source + " to " + target + ": " + e.getMessage());
    } finally {
      Files.deleteIfExists(export);
      Files.deleteIfExists(copy);
    }
  }

  /// Returns a line of the export as the copy needs it, or an empty string to omit the line.
  private static String rewrite(CommandSession session, MovedApex apex, String line)
      throws TextRefused {
    var named = NAMED_LINE.matcher(line);
    if (named.matches()) {
      return named.group(1) + owner(apex, named.group(2)) + named.group(3);
    }
    var record = RECORD_LINE.matcher(line);
    if (!record.matches()) {
      // Comments hold the source's view, overrides and annotations. $PRIVATE must stay.
      return line.startsWith(";") ? "" : line;
    }
    int type = RecordTypes.parse(record.group("type")).orElseThrow();
    var data = movedData(apex, type, record.group("data"));
    if (data.isEmpty()) {
      return "";
    }
    String text =
        String.join(
            " ",
            owner(apex, record.group("owner")),
            record.group("ttl"),
            record.group("type"),
            data.get());
    warnOfOldName(session, apex, type, record.group("data"), text);
    return text;
  }

  /// Writes the disabled records and the comments of an RRset. The nth comment belongs to the nth
  /// record in text order, and the move can change that order.
  private static void writeAnnotations(
      CommandSession session, MovedApex apex, NotedRRset rrset, ZoneTextWriter writer)
      throws TextRefused, IOException {
    var owner = apex.owner(DomainName.parse(rrset.getOwner()));
    int type = RecordTypes.parse(rrset.getType()).orElseThrow();
    var texts =
        Stream.concat(rrset.getRecordsList().stream(), rrset.getDisabledList().stream())
            .sorted()
            .toList();
    var oldPositions = new TreeMap<String, Integer>();
    for (int i = 0; i < texts.size(); i++) {
      var data = movedData(apex, type, texts.get(i));
      if (data.isEmpty()) {
        return;
      }
      oldPositions.put(data.get(), i);
      if (rrset.getDisabledList().contains(texts.get(i))) {
        var line = Annotation.disabled(owner, rrset.getTtlSeconds(), type, data.get());
        warnOfOldName(session, apex, type, texts.get(i), line.text());
        line.write(writer);
      }
    }
    var comments =
        texts.size() == rrset.getCommentsCount()
            ? oldPositions.values().stream().map(rrset::getComments).toList()
            : rrset.getCommentsList();
    for (var comment : comments) {
      Annotation.comment(owner, type, comment.getContent(), comment.getAccount()).write(writer);
    }
  }

  /// Returns the data of a record in the copy; empty if records of this type are not copied.
  private static Optional<String> movedData(MovedApex apex, int type, String data)
      throws TextRefused {
    var original = new RRsetData(0, List.of(RecordTexts.parse(type, data, apex.from())));
    return Optional.ofNullable(apex.rrsets(new TreeMap<>(Map.of(type, original))).get(type))
        .map(moved -> RdataText.of(type, moved.records().getFirst()));
  }

  private static void warnOfOldName(
      CommandSession session, MovedApex apex, int type, String oldData, String newRecord)
      throws TextRefused {
    String oldName = apex.from().toString().replaceFirst("\\.$", "");
    if (!apex.from().equals(apex.to())
        && oldData.toLowerCase(Locale.ROOT).contains(oldName)
        && newRecord.endsWith(
            " " + RdataText.of(type, RecordTexts.parse(type, oldData, apex.from())))) {
      session.warn("this record still contains " + oldName + ": " + newRecord);
    }
  }

  /// Returns the new name with the escapes that a zone file needs.
  private static String owner(MovedApex apex, String name) throws TextRefused {
    return RdataText.of(RrType.PTR, apex.owner(OwnerText.parse(name, apex.from())).wire());
  }
}

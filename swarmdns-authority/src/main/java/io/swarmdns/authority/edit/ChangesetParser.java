package io.swarmdns.authority.edit;

import static io.swarmdns.authority.edit.ChangesetRefused.malformed;
import static io.swarmdns.authority.edit.OperationParser.absoluteName;
import static io.swarmdns.authority.edit.OperationParser.preconditions;
import static io.swarmdns.authority.edit.OperationParser.zoneId;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.update.UpdateMessage;
import io.swarmdns.authority.update.UpdateRefused;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.canonical.BadZoneStream;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.ExportComments;
import io.swarmdns.zone.text.Problem;
import io.swarmdns.zone.text.Problems;
import io.swarmdns.zone.text.TextSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;

/// Parses a client's changeset, which holds records as text, into an [EditRequest] for the zone
/// store. The input is untrusted: sizes are limited, and invalid input is rejected with a
/// description of the problem. Thread-safe.
public final class ChangesetParser {
  /// The maximum number of zones in one changeset.
  static final int ZONES_MAX = 1_000;

  /// The maximum total number of operations and preconditions in one changeset, across all zones.
  static final int OPERATIONS_MAX = 10_000;

  /// The maximum number of changed RRsets in one zone difference.
  public static final int DIFFERENCE_MAX = SizeThresholds.DEFAULT.differingRRsets();

  /// The maximum length of a changeset's comment, in characters.
  public static final int COMMENT_LENGTH_MAX = 500;

  /// The maximum size of zone file text in a changeset. Larger zones must be imported.
  public static final int TEXT_BYTES_MAX = 1 << 20;

  private final ZoneTextLoader loader;
  private final Function<ZoneId, Optional<Integer>> deletedSerial;
  private final IntBinaryOperator serialAfter;

  /// Creates a parser.
  ///
  /// @param loader builds the zone versions that are passed to the zone store
  /// @param deletedSerial looks up the last serial of a deleted zone, so that a new zone with the
  ///   same name continues the deleted zone's serial numbers
  /// @param serialAfter the zone store's rule for computing the new zone's serial from two values:
  ///   the deleted zone's serial and the serial in the zone file text
  public ChangesetParser(
      ZoneTextLoader loader,
      Function<ZoneId, Optional<Integer>> deletedSerial,
      IntBinaryOperator serialAfter) {
    this.loader = loader;
    this.deletedSerial = deletedSerial;
    this.serialAfter = serialAfter;
  }

  /// Parses a request that was submitted to the leader. If the request carries an UPDATE message, a
  /// zone difference or a signing request, the request's changeset contains only the zone's name
  /// and no operations.
  public EditRequest parse(SubmitRequest request) throws ChangesetRefused {
    var changeset = request.getChangeset();
    check(changeset);
    if (!request.getUpdate().isEmpty()) {
      return update(request);
    }
    if (request.hasPrivate()) {
      var zone =
          new ZoneEditRequest.Privacy(
              zoneId(changeset.getZones(0).getOrigin()), request.getPrivate());
      return request(request, ZoneScope.of(request), List.of(), List.of(zone));
    }
    if (request.getDerivedCount() > 0) {
      return derived(request);
    }
    if (request.getTimedStepCount() > 0) {
      return timedStep(request);
    }
    if (request.getDifferenceCount() > 0) {
      return difference(request);
    }
    return request.hasSigning()
        ? signing(request)
        : request(request, ZoneScope.of(request), preconditions(changeset), zones(changeset));
  }

  /// Reads the content of an uploaded zone.
  @FunctionalInterface
  public interface ZoneContent {
    /// Returns the zone version, which the caller must release.
    ZoneVersion read() throws IOException;
  }

  /// Parses a request that creates or replaces one zone from a canonical zone stream.
  ///
  /// @throws IOException if the stream cannot be read
  public EditRequest parseUpload(SubmitRequest header, ZoneContent content)
      throws ChangesetRefused, IOException {
    var changeset = header.getChangeset();
    var notOneZone =
        "invalid upload: the request must name exactly one zone and"
            + " have a valid request ID and valid preconditions";
    if (changeset.getZonesCount() != 1
        || changeset.getRequestId().size() != EditRequest.REQUEST_ID_BYTES) {
      throw malformed("", notOneZone);
    }
    try {
      var preconditions = preconditions(changeset);
      boolean isNew = changeset.getZones(0).hasCreate() || changeset.getZones(0).hasOverlay();
      var zone =
          new ZoneEditRequest.FullZone(
              content.read(), isNew, ByteString.EMPTY, header.getHistoryList());
      return request(header, ZoneScope.of(header), preconditions, List.of(zone));
    } catch (BadZoneStream e) {
      throw malformed("", "invalid zone stream: " + e.getMessage());
    }
  }

  private static EditRequest difference(SubmitRequest request) throws ChangesetRefused {
    var changeset = request.getChangeset();
    var edit = changeset.getZones(0);
    if (changeset.getZonesCount() != 1 || edit.getEditCase() != ZoneEdit.EditCase.EDIT_NOT_SET) {
      throw malformed(
          "",
          "a request with a zone difference must name exactly"
              + " one zone and contain no other change");
    }
    if (request.getDifferenceCount() > DIFFERENCE_MAX) {
      throw new ChangesetRefused(
          Refused.Kind.TOO_LARGE,
          edit.getOrigin(),
          "the zone difference changes "
              + request.getDifferenceCount()
              + " RRsets, but the limit is "
              + DIFFERENCE_MAX,
          "upload the whole zone instead");
    }
    var id = zoneId(edit.getOrigin());
    try {
      var preconditions = preconditions(changeset);
      var zone =
          new ZoneEditRequest.Difference(
              id,
              ZoneMessages.changes(request.getDifferenceList()),
              request.getWithOverrides(),
              request.getToleratesOtherNames());
      return request(request, ZoneScope.of(request), preconditions, List.of(zone));
    } catch (IllegalArgumentException e) {
      throw malformed(id.toString(), "invalid zone difference: " + e.getMessage());
    }
  }

  /// Parses the UPDATE message (RFC 2136) in a request. The message is as the client sent it,
  /// except that the TSIG record has been removed.
  private static EditRequest update(SubmitRequest request) throws ChangesetRefused {
    try {
      // The message names only the origin, and the receiving node has selected the view.
      var view = zoneId(request.getChangeset().getZones(0).getOrigin()).view();
      var update = UpdateMessage.of(request.getUpdate().toByteArray(), view);
      var fenceIndex =
          request.hasFenceIndex() ? OptionalLong.of(request.getFenceIndex()) : OptionalLong.empty();
      var zone = new ZoneEditRequest.DnsUpdate(update.zone(), update.operations(), fenceIndex);
      return request(request, ZoneScope.of(request), update.prerequisites(), List.of(zone));
    } catch (UpdateRefused e) {
      throw malformed("", String.valueOf(e.getMessage()));
    }
  }

  private static EditRequest derived(SubmitRequest request) throws ChangesetRefused {
    var id = zoneId(request.getChangeset().getZones(0).getOrigin());
    try {
      var changes = ZoneMessages.changes(request.getDerivedList());
      var operations =
          changes.getLast().type() == AutomaticPtrs.MARK
              ? RequestTranslator.operations(changes)
              : Derivation.decode(changes).stream().map(Derivation::operation).toList();
      var zone = new ZoneEditRequest.Incremental(id, operations);
      return request(request, ZoneScope.of(request), List.of(), List.of(zone));
    } catch (IllegalArgumentException e) {
      throw malformed(id.toString(), "invalid derived data: " + e.getMessage());
    }
  }

  private static EditRequest timedStep(SubmitRequest request) throws ChangesetRefused {
    var id = zoneId(request.getChangeset().getZones(0).getOrigin());
    List<RRsetChange> changes;
    try {
      changes = ZoneMessages.changes(request.getTimedStepList());
    } catch (IllegalArgumentException e) {
      throw malformed(id.toString(), "invalid step of a timed change: " + e.getMessage());
    }
    var preconditions = preconditions(request.getChangeset());
    var dynamic = new HashSet<UpdatedRRsets.Key>();
    for (var change : changes) {
      preconditions.add(isUnchanged(id, change));
      if (change.byUpdate()) {
        dynamic.add(new UpdatedRRsets.Key(change.owner(), change.type()));
      }
    }
    var zone =
        new ZoneEditRequest.Incremental(
            id, RequestTranslator.operations(changes), Map.of(), dynamic);
    return request(request, ZoneScope.of(request), preconditions, List.of(zone));
  }

  private static Precondition isUnchanged(ZoneId zone, RRsetChange change) {
    var before = change.before();
    return before == null
        ? new Precondition.RRsetAbsent(zone, change.owner(), change.type())
        : new Precondition.RRsetEquals(
            zone, change.owner(), change.type(), before.ttlSeconds(), before.records());
  }

  private static EditRequest signing(SubmitRequest request) throws ChangesetRefused {
    var changeset = request.getChangeset();
    var id = zoneId(changeset.getZones(0).getOrigin());
    var names = new ArrayList<DomainName>();
    for (var name : request.getSigning().getNamesList()) {
      names.add(absoluteName(name));
    }
    var zone = new ZoneEditRequest.Signing(id, names, request.getSigning().getAnew());
    return request(request, ZoneScope.of(request), preconditions(changeset), List.of(zone));
  }

  private static EditRequest request(
      SubmitRequest request,
      ZoneScope scope,
      List<Precondition> preconditions,
      List<ZoneEditRequest> zones)
      throws ChangesetRefused {
    var changeset = request.getChangeset();
    GuardedAuthor guarded;
    try {
      guarded = GuardedAuthors.of(request);
    } catch (ChangesetRefused e) {
      EditRequest.release(zones);
      throw e;
    }
    return new EditRequest(
        changeset.getRequestId(),
        changeset.getMadeMillis(),
        request.getAuthor(),
        request.getNode(),
        scope,
        changeset.getComment(),
        EditSource.of(request),
        guarded,
        request.getRestoresZone(),
        preconditions,
        zones);
  }

  private static void check(Changeset changeset) throws ChangesetRefused {
    if (changeset.getRequestId().size() != EditRequest.REQUEST_ID_BYTES) {
      throw malformed(
          "", "the request ID has " + changeset.getRequestId().size() + " bytes, but must have 16");
    }
    if (changeset.getComment().length() > COMMENT_LENGTH_MAX) {
      throw malformed("", "the comment is longer than " + COMMENT_LENGTH_MAX + " characters");
    }
    if (changeset.getZonesCount() == 0 || changeset.getZonesCount() > ZONES_MAX) {
      throw malformed(
          "",
          "the change contains "
              + changeset.getZonesCount()
              + " zones, but must contain 1 to "
              + ZONES_MAX);
    }
    long steps =
        changeset.getPreconditionsCount()
            + changeset.getZonesList().stream()
                .mapToLong(zone -> zone.getOperations().getOperationsCount())
                .sum();
    if (steps > OPERATIONS_MAX) {
      throw new ChangesetRefused(
          Refused.Kind.TOO_LARGE,
          "",
          "the change has "
              + steps
              + " operations and preconditions, but the limit is "
              + OPERATIONS_MAX,
          "split the change, or import the zone");
    }
  }

  private List<ZoneEditRequest> zones(Changeset changeset) throws ChangesetRefused {
    var zones = new ArrayList<ZoneEditRequest>();
    try {
      for (var zone : changeset.getZonesList()) {
        zones.add(zone(zone));
      }
    } catch (ChangesetRefused | RuntimeException | Error e) {
      EditRequest.release(zones);
      throw e;
    }
    return zones;
  }

  private ZoneEditRequest zone(ZoneEdit edit) throws ChangesetRefused {
    var zone = zoneId(edit.getOrigin());
    if (edit.getPrivate() && !edit.hasCreate() && !edit.hasReplace() && !edit.hasOverlay()) {
      throw malformed(edit.getOrigin(), "the field 'private' applies only to a new zone");
    }
    boolean selectsLast = edit.getUndoLast() || edit.getRollBackLast();
    if ((edit.hasUndoLast() || edit.hasRollBackLast()) && !selectsLast) {
      throw malformed(edit.getOrigin(), "'undo_last' and 'roll_back_last' must be true or absent");
    }
    if (!edit.getChangeId().isEmpty() && !selectsLast && !edit.hasUndo()) {
      throw malformed(
          edit.getOrigin(),
          "the field 'change_id' applies only to 'undo', 'undo_last' and 'roll_back_last'");
    }
    return switch (edit.getEditCase()) {
      case OPERATIONS -> new OperationParser(zone).operations(edit.getOperations());
      case CREATE -> creation(edit, zone);
      case OVERLAY ->
          new ZoneEditRequest.FullZone(emptyOverlay(edit, zone), true, ByteString.EMPTY);
      case REPLACE ->
          new ZoneEditRequest.FullZone(
              version(edit.getReplace().getTextBytes(), zone), false, ByteString.EMPTY);
      case FIELDS -> new ZoneEditRequest.Fields(zone, edit.getFields());
      case REMOVE -> new ZoneEditRequest.Removal(zone);
      case ROLL_BACK_TO -> new ZoneEditRequest.RollBack(zone, edit.getRollBackTo());
      case UNDO ->
          new ZoneEditRequest.Undo(zone, OptionalInt.of(edit.getUndo()), edit.getChangeId());
      case UNDO_LAST -> new ZoneEditRequest.Undo(zone, OptionalInt.empty(), edit.getChangeId());
      case ROLL_BACK_LAST ->
          new ZoneEditRequest.RollBack(zone, OptionalInt.empty(), edit.getChangeId());
      // The node that receives an undelete request converts it to a zone creation, so the leader
      // never sees UNDELETE.
      case UNDELETE, EDIT_NOT_SET ->
          throw malformed(edit.getOrigin(), "the request specifies no change for the zone");
    };
  }

  /// Returns an overlay without overrides, which [OverlayRequests] completes from its base zone.
  private ZoneVersion emptyOverlay(ZoneEdit edit, ZoneId zone) throws ChangesetRefused {
    if (zone.isInDefaultView() || !edit.getOverlay()) {
      throw malformed(zone.toString(), "an overlay must be in a view, and 'overlay' must be true");
    }
    var text = "@ 0 SOA %1$s %1$s 1 0 0 0 0\n@ 0 NS %1$s\n".formatted(Placeholders.NAME);
    var version = version(ByteString.copyFromUtf8(text), zone);
    OverlayBuilder.mark(version);
    return version;
  }

  private ZoneEditRequest creation(ZoneEdit edit, ZoneId zone) throws ChangesetRefused {
    var version = version(edit.getCreate().getTextBytes(), zone);
    if (version.isPrivate() && !edit.getPrivate()) {
      version.release(); // Only the request's field makes the other nodes aware of a private zone.
      throw new ChangesetRefused(
          Refused.Kind.INVALID,
          zone,
          "the text is that of a private zone; create the zone as private");
    }
    return new ZoneEditRequest.FullZone(version, true, ByteString.EMPTY);
  }

  private ZoneVersion version(ByteString text, ZoneId zone) throws ChangesetRefused {
    if (text.size() > TEXT_BYTES_MAX) {
      throw new ChangesetRefused(
          Refused.Kind.TOO_LARGE,
          zone.toString(),
          "the zone file text has " + text.size() + " bytes, but the limit is " + TEXT_BYTES_MAX,
          "import the zone instead");
    }
    var source = new TextSource("text", TEXT_BYTES_MAX, text::newInput);
    var last = deletedSerial.apply(zone);
    var loaded =
        loader.load(
            source,
            zone,
            _ -> {},
            ofText -> last.map(serial -> serialAfter.applyAsInt(serial, ofText)).orElse(ofText));
    if (last.isPresent() && loaded.version().filter(ZoneVersion::isSigned).isPresent()) {
      // For a signed zone, keep the serial from the zone file text, because the SOA record's
      // signature covers that serial.
      loaded.version().get().release();
      loaded = loader.load(source, zone, _ -> {});
    }
    if (loaded.version().isEmpty()) {
      throw new ChangesetRefused(refusedText(zone, loaded.problems()));
    }
    var version = loaded.version().get();
    if (loaded.problems().comments().form() != ExportComments.Form.ZONE) {
      version.release();
      throw new ChangesetRefused(
          Refused.Kind.INVALID,
          zone,
          "the text is the export of an overlay, whose inherited records a changeset would freeze; import it instead");
    }
    if (!loaded.problems().comments().annotations().isEmpty()) {
      version.release();
      throw new ChangesetRefused(
          Refused.Kind.INVALID,
          zone,
          "the text declares comments or disabled records, which a changeset would lose; import it instead");
    }
    if (version.isSigned() && SourceRecord.anyIn(version)) {
      version.release();
      throw new ChangesetRefused(Refused.Kind.INVALID, zone, SourceRecord.SIGNED_EXTERNALLY);
    }
    return version;
  }

  /// Builds the rejection for an invalid zone file text, listing each error with its line number.
  public static Refused refusedText(ZoneId zone, Problems problems) {
    return Refused.newBuilder()
        .setKind(Refused.Kind.INVALID)
        .setOrigin(zone.toString())
        .addAllProblems(texts(problems, Problem.Severity.ERROR))
        .build();
  }

  /// Converts the problems of the given severity to the protobuf messages that clients receive.
  public static List<TextProblem> texts(Problems problems, Problem.Severity severity) {
    return problems.list().stream()
        .filter(problem -> problem.severity() == severity)
        .map(problem ->
            TextProblem.newBuilder()
                .setCode(severity == Problem.Severity.WARNING ? FindingCode.RECORD.toString() : "")
                .setLine(problem.line())
                .setOwner(problem.owner())
                .setType(problem.type())
                .setMessage(problem.message())
                .setAdvice(problem.advice())
                .build())
        .toList();
  }
}

package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.acl.ApiKeyScope;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.ManagedRRsets;
import io.swarmdns.authority.state.AutomaticChanges;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.Resigning;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.EditError;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Translates edit requests into changes for the zone store, and the store's results into messages
/// for the replicated log.
record RequestTranslator(GroupContents state, EditPolicy policy) {
  RequestTranslator(GroupContents state) {
    this(state, new EditPolicy(state));
  }

  /// Translates a request into one change per zone.
  ///
  /// @throws ChangesetRefused if the edit is not permitted, or needs zone history that is no longer
  ///   kept
  List<ZoneChange> translate(EditRequest request) throws ChangesetRefused {
    var changes = new ArrayList<ZoneChange>();
    for (var edit : request.zones()) {
      policy.check(request, edit);
      changes.add(change(request, edit));
    }
    return changes;
  }

  private ZoneChange change(EditRequest request, ZoneEditRequest edit) throws ChangesetRefused {
    var zone = edit.zone();
    return switch (edit) {
      case ZoneEditRequest.Incremental incremental -> authored(request, incremental);
      case ZoneEditRequest.DnsUpdate(var _, var operations, _) ->
          new ZoneChange.Dynamic(zone, operations);
      case ZoneEditRequest.Difference(var _, var difference, boolean hasOverrides, _) ->
          new ZoneChange.Update(
              zone,
              withSteering(request, edit, operations(adjustSerial(request, zone, difference))),
              policy.isReadOnly(zone)
                  ? ZoneChange.Unsigning.NOT_OURS
                  // Like a rollback, an import sets the marks of an overlay itself.
                  : hasOverrides && state.isOverlay(zone)
                      ? ZoneChange.Unsigning.REFUSED
                      : ZoneChange.Unsigning.ALLOWED);
      case ZoneEditRequest.FullZone whole -> {
        new SteeringDerivations(state, edit).checkWholeZone(request.source());
        new OverlayRequests(state).check(request.source(), whole);
        yield fullZoneChange(whole);
      }
      case ZoneEditRequest.Signing(var _, var names, boolean full) ->
          new ZoneChange.Sign(zone, names, full);
      case ZoneEditRequest.Privacy(var _, boolean isPrivate) ->
          new ZoneChange.Privacy(zone, isPrivate);
      case ZoneEditRequest.Fields(var _, var fields) ->
          new ZoneChange.Authored(zone, withSteering(request, edit, fieldOperations(zone, fields)));
      case ZoneEditRequest.Removal _ -> new ZoneChange.Remove(zone);
      case ZoneEditRequest.Undo undo -> {
        var change = new ChangeSelector(state, request, zone).select(undo);
        yield reversal(request, edit, new ChangeUndo(state, zone).inverseOf(change));
      }
      case ZoneEditRequest.RollBack rollBack -> {
        int serial = new ChangeSelector(state, request, zone).targetSerial(rollBack);
        var managed = new ManagedRRsets(state.clusterSettings(), zone);
        var changes =
            rollBack(zone, serial).stream()
                .filter(it -> !managed.contains(it.owner(), it.type()))
                .toList();
        var marks = new ChangeUndo(state, zone).marksAt(serial);
        yield reversal(request, edit, new ChangeUndo.Reversal(changes, marks));
      }
    };
  }

  private ZoneChange authored(EditRequest request, ZoneEditRequest.Incremental edit)
      throws ChangesetRefused {
    var operations =
        edit.renames().isEmpty()
            ? edit.operations()
            : withMovedNotes(edit.zone(), edit.operations(), edit.renames());
    var authored = new ZoneChange.Authored(edit.zone(), withSteering(request, edit, operations));
    var dynamic = (isByAcmeClient(request) ? edit.asDynamic() : edit).dynamic();
    var marks = new HashMap<UpdatedRRsets.Key, Boolean>();
    dynamic.forEach(key -> marks.put(key, true));
    return new ZoneChange.KeepingDynamic(authored, marks);
  }

  /// Returns the change that restores earlier content, for an undo or a rollback.
  private ZoneChange reversal(
      EditRequest request, ZoneEditRequest edit, ChangeUndo.Reversal reversal) {
    try (var zone = state.lease(edit.zone()).orElse(null)) {
      var notes = zone == null ? ZoneNotes.NONE : zone.get().notes();
      var operations = operations(TimedNotes.rewound(reversal.changes(), notes));
      var update = new ZoneChange.Update(edit.zone(), withSteering(request, edit, operations));
      return new ZoneChange.KeepingDynamic(update, reversal.marks());
    }
  }

  /// Whether the request is an UPDATE, or comes from a DynDNS client or an ACME client.
  private boolean isDynamicUpdate(EditRequest request) {
    return request.zones().stream()
        .anyMatch(edit ->
            edit instanceof ZoneEditRequest.DnsUpdate
                || (edit instanceof ZoneEditRequest.Incremental incremental
                    && !incremental.isTimedStep()
                    && (!incremental.dynamic().isEmpty() || isByAcmeClient(request))));
  }

  private boolean isByAcmeClient(EditRequest request) {
    return request.author().equals(ChangeSources.CHALLENGE_AUTHOR)
        || state
            .clusterSettings()
            .get(SettingKey.Kind.API_KEY, request.guarded().apiKey())
            .filter(key -> ApiKeyScope.isLimitedToChallenges(key.getApiKey()))
            .isPresent();
  }

  /// The zone store reports a missing zone.
  private List<EditOperation> fieldOperations(ZoneId id, ZoneFields fields)
      throws ChangesetRefused {
    try (var zone = state.lease(id).orElse(null)) {
      return zone == null
          ? List.of()
          : new FieldEdit(zone.get(), fields, state.clusterSettings())
              .operations(new OwnerLookup(state.hasher()));
    }
  }

  private List<EditOperation> withMovedNotes(
      ZoneId id, List<EditOperation> operations, Map<DomainName, DomainName> renames)
      throws ChangesetRefused {
    var all = new ArrayList<>(operations);
    try (var zone = state.lease(id).orElse(null)) {
      var notes = zone == null ? ZoneNotes.NONE : zone.get().notes();
      for (var names : renames.entrySet()) {
        if (notes.at(names.getKey()).keySet().stream().anyMatch(NoteKind.TIMED::has)) {
          var owner = names.getKey();
          var error =
              new EditError(
                  owner,
                  0,
                  owner + " has a timed change, which would not follow the rename",
                  "confirm or cancel it first, see swarmctl change list " + ShellCommand.word(id));
          throw new ChangesetRefused(ZoneMessages.refused(Refused.Kind.PRECONDITION, id, error));
        }
        for (var note : notes.at(names.getKey()).entrySet()) {
          int type = note.getKey();
          if (NoteRule.RENAMED.includes(type)) {
            if (NoteKind.DISABLED.has(type) && notes.at(names.getValue()).containsKey(type)) {
              throw new ChangesetRefused(
                  Refused.Kind.PRECONDITION,
                  id,
                  names.getValue()
                      + " has disabled records that the rename would overwrite; remove them first, in the web page or the HTTP API");
            }
            all.add(new EditOperation.DeleteRRset(names.getKey(), type));
            all.add(
                new EditOperation.SetRRset(
                    names.getValue(),
                    type,
                    note.getValue().ttlSeconds(),
                    note.getValue().records()));
          }
        }
      }
    }
    return all;
  }

  /// Adds the operations that accompany a change of POOL, STEER, ALIAS or LUA records.
  private List<EditOperation> withSteering(
      EditRequest request, ZoneEditRequest edit, List<EditOperation> operations) {
    return new SteeringDerivations(state, edit)
        .appendTo(RestrictedSources.mark(request.scope(), edit, operations));
  }

  /// Whether the result of the request depends on a zone's history or its committed content.
  boolean readsHistory(EditRequest request) {
    return request.zones().stream()
            .anyMatch(edit ->
                edit instanceof ZoneEditRequest.RollBack
                    || edit instanceof ZoneEditRequest.Undo
                    || edit instanceof ZoneEditRequest.Fields
                    || (edit instanceof ZoneEditRequest.Incremental(_, _, var renames, _)
                        && !renames.isEmpty()))
        || request.preconditions().stream().anyMatch(each -> survivesResigning(request, each));
  }

  /// Raises the SOA serial in a zone difference if necessary. The sender chose the new serial in
  /// advance, but the cluster might have used that serial in the meantime to re-sign the zone.
  private List<RRsetChange> adjustSerial(
      EditRequest request, ZoneId zone, List<RRsetChange> difference) {
    var last = state.lastChange(zone);
    if (last.isEmpty() || preconditions(request).equals(request.preconditions())) {
      return difference;
    }
    int next = SerialArithmetic.next(last.get().getAfter().getSerial());
    return difference.stream().map(change -> withSerialAtLeast(change, next)).toList();
  }

  private static RRsetChange withSerialAtLeast(RRsetChange change, int least) {
    var after = change.after();
    return change.type() == RrType.SOA && after != null
        ? Soa.withSerial(change, SerialArithmetic.higher(Soa.serial(after), least))
        : change;
  }

  /// Returns the request's preconditions. If a precondition requires a certain serial, and
  /// re-signing is the only change since that serial, the precondition is rewritten to require the
  /// current serial.
  List<Precondition> preconditions(EditRequest request) {
    return request.preconditions().stream()
        .map(each ->
            each instanceof Precondition.SerialIs(var zone, int serial)
                    && survivesResigning(request, each)
                ? new Precondition.SerialIs(zone, equivalentSerial(request, zone, serial))
                : each)
        .toList();
  }

  /// Whether the precondition is a serial check that should still hold after the zone was
  /// re-signed. Always false for a request that replaces the whole zone, because the serial in the
  /// new zone is already signed and cannot be raised. The sender must then build the zone again.
  private boolean survivesResigning(EditRequest request, Precondition precondition) {
    return precondition instanceof Precondition.SerialIs
        && (AutomaticChanges.occurIn(state, precondition.zone())
            || tolerantDifference(request).isPresent())
        && request.zones().stream().noneMatch(ZoneEditRequest.FullZone.class::isInstance);
  }

  private int equivalentSerial(EditRequest request, ZoneId zone, int serial) {
    return tolerantDifference(request)
        .map(difference ->
            Resigning.equivalentSerial(state, zone, serial, difference::isIndependentOf))
        .orElseGet(() -> Resigning.equivalentSerial(state, zone, serial));
  }

  private Optional<TolerantDifference> tolerantDifference(EditRequest request) {
    return request.zones().getFirst() instanceof ZoneEditRequest.Difference difference
            && difference.toleratesOtherNames()
        ? Optional.of(new TolerantDifference(difference))
        : Optional.empty();
  }

  private ZoneChange fullZoneChange(ZoneEditRequest.FullZone edit) {
    var version = edit.version();
    if (policy.isReadOnly(edit.zone())) {
      return new ZoneChange.Restore(version);
    }
    if (state.isFromFile(edit.zone())) {
      return new ZoneChange.Replace(version);
    }
    return edit.mustBeNew() ? new ZoneChange.Create(version) : new ZoneChange.Succeed(version);
  }

  /// Converts RRset changes to edit operations. RRSIG operations come last, because an operation on
  /// an RRset removes that RRset's signatures.
  static List<EditOperation> operations(Collection<RRsetChange> changes) {
    var operations = new ArrayList<EditOperation>(changes.size());
    for (boolean signatures : new boolean[] {false, true}) {
      for (var change : changes) {
        if ((change.type() == RrType.RRSIG) == signatures) {
          var after = change.after();
          operations.add(
              after == null
                  ? new EditOperation.DeleteRRset(change.owner(), change.type())
                  : new EditOperation.SetRRset(
                      change.owner(), change.type(), after.ttlSeconds(), after.records()));
        }
      }
    }
    return operations;
  }

  /// Whether the SOA record is signed before or after the given changes. Such a zone cannot be
  /// rolled back without the signing keys, because a rollback assigns a new serial that no existing
  /// signature covers.
  private static boolean isSigned(DomainName origin, List<RRsetChange> steps) {
    var signatures =
        steps.stream()
            .filter(step -> step.type() == RrType.RRSIG && step.owner().equals(origin))
            .toList();
    return !signatures.isEmpty()
        && (coversSoa(signatures.getFirst().before()) || coversSoa(signatures.getLast().after()));
  }

  private static boolean coversSoa(@Nullable RRsetData signatures) {
    return signatures != null
        && signatures.records().stream().anyMatch(data -> RRsetData.covered(data) == RrType.SOA);
  }

  private static String signedRollbackError(ZoneId zone, int serial) {
    var then = Integer.toUnsignedString(serial);
    return "cannot roll back: the zone is signed externally, now or at serial "
        + then
        + ", and a rollback assigns a new serial that only the"
        + " external signer can sign; run swarmctl zone export "
        + ShellCommand.word(zone)
        + " --serial "
        + ShellCommand.word(then)
        + " --file FILE; then raise the serial in FILE above the zone's current"
        + " serial, and sign FILE with your keys; then run swarmctl zone import "
        + ShellCommand.word(zone)
        + " SIGNED-FILE";
  }

  /// Whether the cluster has removed its own signatures, which a rollback must not bring back.
  private boolean wasUnsignedAfter(ZoneId id, int serial) {
    try (var zone = state.lease(id).orElseThrow()) {
      return !zone.get().isSigned()
          && state.history(id).orElseThrow().stream()
              .takeWhile(step -> step.getAfter().getSerial() != serial)
              .anyMatch(step -> ChangeSources.of(step) == HistoryRecord.Source.SIGNER);
    }
  }

  /// Returns the changes that restore the content that the zone had at the given serial. Must not
  /// be called while an uncommitted edit is in flight.
  private Collection<RRsetChange> rollBack(ZoneId zone, int serial) throws ChangesetRefused {
    var newest = new ChangeUndo(state, zone).newest();
    var steps = state.changesBackTo(zone, serial).map(ZoneMessages::changes);
    if (steps.isEmpty()) {
      throw new ChangesetRefused(
          Refused.Kind.NO_SUCH_SERIAL,
          zone,
          "serial "
              + Integer.toUnsignedString(serial)
              + " cannot be restored from the zone's history",
          "see swarmctl zone history " + ShellCommand.word(zone));
    }
    if (wasUnsignedAfter(zone, serial)) {
      steps =
          steps.map(all ->
              all.stream().filter(change -> !SigningPlan.isOurs(change, zone.origin())).toList());
    }
    if (!state.isSignedHere(zone) && isSigned(zone.origin(), steps.get())) {
      throw new ChangesetRefused(Refused.Kind.INVALID, zone, signedRollbackError(zone, serial));
    }
    var last = new LinkedHashMap<UpdatedRRsets.Key, RRsetChange>();
    for (var change : steps.get()) {
      last.put(new UpdatedRRsets.Key(change.owner(), change.type()), change);
    }
    last.keySet().removeAll(new ChangeUndo(state, zone).challengesSince(serial));
    int next = SerialArithmetic.next(newest.getAfter().getSerial());
    last.replaceAll(
        (key, change) -> key.type() == RrType.SOA ? Soa.withSerial(change, next) : change);
    return last.values();
  }

  /// Encodes the zone store's result for a request as a message for the replicated log.
  FinishedChangeset toLogMessage(EditRequest request, Proposal proposal) {
    var finished =
        FinishedChangeset.newBuilder()
            .setRequestId(request.requestId())
            .setAuthor(request.author())
            .setNode(request.node())
            .setComment(comment(request))
            .setAutomatic(request.source() instanceof EditSource.Automatic)
            .setSource(request.source().recorded())
            .setDynamic(isDynamicUpdate(request));
    var derived = proposal.derivedZones();
    for (var result : proposal.results()) {
      var message = ZoneMessages.message(result).setDerived(derived.contains(result.zone()));
      if (state.isFromFile(result.zone())) {
        message.clearBefore(); // the zone is not in the replicated log yet
      }
      if (result instanceof ZoneResult.Edited edited) {
        addFormerMarks(message, edited.changes(), proposal.updatedBefore(result.zone()));
      }
      if (result instanceof ZoneResult.Replaced replaced) {
        var whole = findFullZone(request, result.zone());
        whole.ifPresent(asked -> message.addAllHistory(asked.history()));
        var upload = whole.map(ZoneEditRequest.FullZone::upload).orElse(ByteString.EMPTY);
        if (upload.isEmpty()) {
          message.setStream(stream(replaced));
        } else {
          message.setUploadId(upload);
        }
      }
      finished.addZones(message);
    }
    if (state.clusterSettings().supports(Feature.DRIVEN_MOVES)) {
      var changed = proposal.results().stream().map(ZoneResult::zone).collect(Collectors.toSet());
      for (var edit : request.zones()) {
        if (!changed.contains(edit.zone())) {
          finished.addUnchangedZones(edit.zone().toString());
        }
      }
    }
    return finished.build();
  }

  /// An undo without a comment gets one that names the reverted change.
  private String comment(EditRequest request) {
    if (request.comment().isEmpty()
        && request.zones().size() == 1
        && request.zones().getFirst() instanceof ZoneEditRequest.Undo undo) {
      int serial =
          undo.serial()
              .orElseGet(() ->
                  ChangeSelector.last(state, undo.zone()).orElseThrow().getAfter().getSerial());
      return "undoes " + Integer.toUnsignedString(serial);
    }
    return request.comment();
  }

  private static void addFormerMarks(
      io.swarmdns.proto.ZoneResult.Builder message,
      List<RRsetChange> changes,
      UpdatedRRsets dynamic) {
    for (int i = 0; i < changes.size(); i++) {
      var change = changes.get(i);
      if (change.before() != null && UpdatedRRsets.tracks(change.type())) {
        boolean wasDynamic = dynamic.contains(change.owner(), change.type());
        message.getChangesBuilder().getChangesBuilder(i).setWasDynamic(wasDynamic);
      }
    }
  }

  private static Optional<ZoneEditRequest.FullZone> findFullZone(EditRequest request, ZoneId zone) {
    return request.zones().stream()
        .filter(ZoneEditRequest.FullZone.class::isInstance)
        .map(ZoneEditRequest.FullZone.class::cast)
        .filter(whole -> whole.zone().equals(zone))
        .findFirst();
  }

  private static ByteString stream(ZoneResult.Replaced replaced) {
    var out = new ByteArrayOutputStream();
    try {
      CanonicalZoneWriter.write(replaced.version(), out);
    } catch (IOException e) {
      throw new UncheckedIOException("unexpected I/O error while writing a zone to memory", e);
    }
    return ByteString.copyFrom(out.toByteArray());
  }
}

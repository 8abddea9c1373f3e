package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Resigning;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Between requests and the zone store's changes and results. Belongs to the editor's tasks.
record RequestTranslator(GroupState state) {

  /// What a request asks of the store.
  sealed interface Translated {}

  record Changes(List<ZoneChange> changes) implements Translated {}

  record Denied(Refused refused) implements Translated {}

  Translated translate(EditRequest request) {
    var changes = new ArrayList<ZoneChange>();
    for (var zone : request.zones()) {
      var origin = zone.origin();
      if (!request.scope().allows(origin)) {
        return denied(
            Refused.Kind.NOT_ALLOWED, origin, request.author() + " may not edit " + origin);
      }
      var rejection = rejection(request.source(), zone);
      if (rejection.isPresent()) {
        return rejection.get();
      }
      switch (zone) {
        case ZoneEditRequest.Incremental(var _, var operations) ->
            changes.add(new ZoneChange.Update(origin, operations));
        case ZoneEditRequest.DnsUpdate(var _, var operations) ->
            changes.add(new ZoneChange.Dynamic(origin, operations));
        case ZoneEditRequest.Difference(var _, var difference) ->
            changes.add(
                new ZoneChange.Update(
                    origin,
                    operations(adjustSerial(request, origin, difference)),
                    isReadOnly(origin)
                        ? ZoneChange.Unsigning.NOT_OURS
                        : ZoneChange.Unsigning.ALLOWED));
        case ZoneEditRequest.FullZone whole -> changes.add(fullZoneChange(whole));
        case ZoneEditRequest.Signing(var _, var names, boolean isAnew) ->
            changes.add(new ZoneChange.Sign(origin, names, isAnew));
        case ZoneEditRequest.Removal(var _) -> changes.add(new ZoneChange.Remove(origin));
        case ZoneEditRequest.Undo(var _, int serial) -> {
          try {
            changes.add(
                new ZoneChange.Update(
                    origin, operations(new ChangeUndo(state, origin).inverseOf(serial))));
          } catch (ChangesetRefused e) {
            return new Denied(e.refused());
          }
        }
        case ZoneEditRequest.RollBack(var _, int serial) -> {
          if (state.lastChange(origin).isEmpty()) {
            return denied(Refused.Kind.NO_SUCH_ZONE, origin, "no zone " + origin + " here");
          }
          var steps = state.changesBackTo(origin, serial).map(ZoneMessages::changes);
          if (steps.isEmpty()) {
            return denied(
                Refused.Kind.NO_SUCH_SERIAL,
                origin,
                "no history back to serial "
                    + Integer.toUnsignedString(serial)
                    + "; see swarmctl zone history "
                    + origin);
          }
          if (!state.isSignedHere(origin) && isSigned(origin, steps.get())) {
            return denied(Refused.Kind.INVALID, origin, signedRollbackError(origin, serial));
          }
          changes.add(new ZoneChange.Update(origin, operations(rollBack(origin, steps.get()))));
        }
      }
    }
    return new Changes(changes);
  }

  /// Whether a zone's history decides what the request comes to.
  boolean readsHistory(EditRequest request) {
    return request.zones().stream()
            .anyMatch(zone ->
                zone instanceof ZoneEditRequest.RollBack || zone instanceof ZoneEditRequest.Undo)
        || request.preconditions().stream().anyMatch(each -> survivesResigning(request, each));
  }

  /// A difference brings the next serial along, which new signatures may have taken meanwhile.
  private List<RRsetChange> adjustSerial(
      EditRequest request, DomainName origin, List<RRsetChange> difference) {
    var last = state.lastChange(origin);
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

  /// What has to hold for the request.
  List<Precondition> preconditions(EditRequest request) {
    return request.preconditions().stream()
        .map(each ->
            each instanceof Precondition.SerialIs(var origin, int serial)
                    && survivesResigning(request, each)
                ? new Precondition.SerialIs(
                    origin, Resigning.equivalentSerial(state, origin, serial))
                : each)
        .toList();
  }

  /// A whole zone brings its serial along, signed: who has made it makes it anew.
  private boolean survivesResigning(EditRequest request, Precondition precondition) {
    return precondition instanceof Precondition.SerialIs(var origin, int _)
        && state.isSignedHere(origin)
        && request.zones().stream().noneMatch(ZoneEditRequest.FullZone.class::isInstance);
  }

  private static boolean isFromPrimary(EditSource source) {
    return source instanceof EditSource.Primary;
  }

  /// Whether others answer for the zone's content.
  private boolean isReadOnly(DomainName origin) {
    return state.primarySource(origin).isPresent() || state.isOfferedCatalog(origin);
  }

  private ZoneChange fullZoneChange(ZoneEditRequest.FullZone zone) {
    var version = zone.version();
    if (isReadOnly(zone.origin())) {
      return new ZoneChange.Restore(version);
    }
    if (state.isFromFile(zone.origin())) {
      return new ZoneChange.Replace(version);
    }
    return zone.mustBeNew() ? new ZoneChange.Create(version) : new ZoneChange.Succeed(version);
  }

  /// Why a zone takes no such edit from there; empty when it does.
  private Optional<Denied> rejection(EditSource source, ZoneEditRequest zone) {
    // What signs a zone lives beside its data, wherever these come from.
    var other =
        source instanceof EditSource.Signer
            ? Optional.<Denied>empty()
            : checkFileSource(source, zone)
                .or(() -> checkPrimarySource(source, zone))
                .or(() -> checkNotSigning(zone.origin()))
                .or(() -> checkNotesSupported(zone));
    return other.or(() ->
        checkPlacement(zone, source instanceof EditSource.Move(var id) ? id : ByteString.EMPTY));
  }

  private Optional<Denied> checkNotesSupported(ZoneEditRequest zone) {
    return zone instanceof ZoneEditRequest.Incremental(var origin, var steps)
            && steps.stream().anyMatch(RequestTranslator::writesNote)
            && state.featureLevel() < FeatureLevel.HTTP
        ? Optional.of(
            denied(
                Refused.Kind.INVALID,
                origin,
                "not every node knows comments and disabled records: upgrade them"))
        : Optional.empty();
  }

  private static boolean writesNote(EditOperation step) {
    return step instanceof EditOperation.SetRRset set && NoteKind.isNote(set.type())
        || step instanceof EditOperation.AddRecords add && NoteKind.isNote(add.type());
  }

  private Optional<Denied> checkNotSigning(DomainName origin) {
    return state.beingSigned().contains(origin)
        ? Optional.of(
            denied(
                Refused.Kind.OVERLOADED,
                origin,
                "the zone is being signed as a whole, and takes changes again when that is done"))
        : Optional.empty();
  }

  private Optional<Denied> checkFileSource(EditSource source, ZoneEditRequest zone) {
    var origin = zone.origin();
    if (zone
        instanceof ZoneEditRequest.DnsUpdate) { // what updates write lives beside the text, too
      return state.isFromFile(origin)
          ? Optional.of(
              denied(
                  Refused.Kind.FOLLOWS_FILE,
                  origin,
                  "the zone is nowhere but in a file, which updates do not write to: swarmctl zone"
                      + " release "
                      + origin
                      + " takes it out of there"))
          : Optional.empty();
    }
    var follows = state.followedAt(origin).orElse("");
    var file = source instanceof EditSource.File(var node) ? node : "";
    return follows.equals(file)
        ? Optional.empty()
        : Optional.of(
            denied(
                Refused.Kind.FOLLOWS_FILE,
                origin,
                follows.isEmpty()
                    ? "the zone follows no file (any more)"
                    : "the zone follows a file at node "
                        + follows
                        + ": edit that, or let the zone go with swarmctl zone release "
                        + origin));
  }

  private Optional<Denied> checkPrimarySource(EditSource source, ZoneEditRequest zone) {
    if (source instanceof EditSource.Move) {
      return Optional.empty();
    }
    var origin = zone.origin();
    var primary = state.primarySource(origin);
    if (isReadOnly(origin) != isFromPrimary(source)) {
      return Optional.of(
          denied(
              Refused.Kind.HAS_PRIMARY,
              origin,
              primary
                  .map(from -> PrimaryServerText.readOnlyReason(origin, from))
                  .orElse(
                      isReadOnly(origin)
                          ? "the zone is a catalog that the swarm itself keeps up to date; to edit"
                              + " or delete it, first swarmctl catalog release "
                              + origin
                          : "the zone comes from no primary (any more)")));
    }
    boolean isLeaving = primary.filter(from -> from.getMember().getLeaving()).isPresent();
    return isLeaving && !(zone instanceof ZoneEditRequest.Removal)
        ? Optional.of(
            denied(
                Refused.Kind.HAS_PRIMARY, origin, "the zone is being deleted, as its catalog says"))
        : Optional.empty();
  }

  /// Why a zone is not edited here: it is on its way to another placement group, or in one. The
  /// steps of a move have their way as long as it is under way, and only then.
  private Optional<Denied> checkPlacement(ZoneEditRequest zone, ByteString move) {
    var origin = zone.origin();
    var placed = state.settings().placedZone(origin);
    if (!move.isEmpty()) {
      return placed.getMove().equals(move)
          ? Optional.empty()
          : Optional.of(denied(Refused.Kind.STALE, origin, "this move of the zone is over"));
    }
    if (!placed.getMove().isEmpty() && !placed.hasMovesFrom()) {
      return Optional.of(
          denied(
              Refused.Kind.MOVING,
              origin,
              "the zone is being moved to another placement group: try again in a moment"));
    }
    if (placed.getGroup() == 0) {
      return Optional.empty();
    }
    boolean mustBeNew = zone instanceof ZoneEditRequest.FullZone whole && whole.mustBeNew();
    return Optional.of(
        denied(
            mustBeNew ? Refused.Kind.ZONE_EXISTS : Refused.Kind.MOVING,
            origin,
            "the zone is in placement group " + placed.getGroup()));
  }

  private static Denied denied(Refused.Kind kind, DomainName origin, String problem) {
    return new Denied(ZoneMessages.refused(kind, Optional.of(origin), problem));
  }

  /// Signatures last: an operation on what they sign takes them away.
  private static List<EditOperation> operations(Collection<RRsetChange> changes) {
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

  private record Key(DomainName owner, int type) {}

  /// Whether the SOA is signed before the steps or after them. What is rolled back gets a serial
  /// that no signature was made for.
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

  private static String signedRollbackError(DomainName origin, int serial) {
    var then = Integer.toUnsignedString(serial);
    return "the zone is signed, now or at serial "
        + then
        + ", and a rollback gives it another serial, which only its signer can sign: swarmctl zone"
        + " export "
        + origin
        + " --serial "
        + then
        + " --file FILE; then raise the serial in FILE above the zone's, and sign it with your"
        + " keys; then swarmctl zone import "
        + origin
        + " SIGNED-FILE";
  }

  /// What makes the zone what it was before these steps; nothing of ours is proposed and not
  /// committed.
  private Collection<RRsetChange> rollBack(DomainName origin, List<RRsetChange> steps) {
    Map<Key, RRsetChange> last = new LinkedHashMap<>();
    for (var change : steps) {
      last.put(new Key(change.owner(), change.type()), change);
    }
    int next = SerialArithmetic.next(state.lastChange(origin).orElseThrow().getAfter().getSerial());
    last.replaceAll(
        (key, change) -> key.type() == RrType.SOA ? Soa.withSerial(change, next) : change);
    return last.values();
  }

  /// The message for the log of what the store has made of a request.
  FinishedChangeset toLogMessage(EditRequest request, Proposal proposal) {
    var finished =
        FinishedChangeset.newBuilder()
            .setRequestId(request.requestId())
            .setAuthor(request.author())
            .setNode(request.node())
            .setComment(request.comment());
    for (var result : proposal.results()) {
      var message = ZoneMessages.message(result);
      if (state.isFromFile(result.origin())) {
        message.clearBefore(); // the log has no such zone yet
      }
      if (result instanceof ZoneResult.Replaced replaced) {
        var whole = findFullZone(request, replaced.origin());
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
    return finished.build();
  }

  private static Optional<ZoneEditRequest.FullZone> findFullZone(
      EditRequest request, DomainName origin) {
    return request.zones().stream()
        .filter(ZoneEditRequest.FullZone.class::isInstance)
        .map(ZoneEditRequest.FullZone.class::cast)
        .filter(whole -> whole.origin().equals(origin))
        .findFirst();
  }

  private static ByteString stream(ZoneResult.Replaced replaced) {
    var out = new ByteArrayOutputStream();
    try {
      CanonicalZoneWriter.write(replaced.version(), out);
    } catch (IOException e) {
      throw new UncheckedIOException("memory does not fail", e);
    }
    return ByteString.copyFrom(out.toByteArray());
  }
}

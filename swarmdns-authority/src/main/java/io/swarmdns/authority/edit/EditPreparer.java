package io.swarmdns.authority.edit;

import com.google.protobuf.MessageLite;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.Refusal;
import io.swarmdns.zone.store.UnsignedZonemd;
import io.swarmdns.zone.store.ZoneResult;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Validates and signs one edit, and encodes the result for the replicated log. Validation uses the
/// newest proposed zone versions, which include edits that are not yet committed. Only the
/// [Editor]'s serial executor calls [#prepare]; the other methods are thread-safe.
final class EditPreparer {
  private static final Logger LOG = LoggerFactory.getLogger(EditPreparer.class);

  private final GroupState state;
  private final ProposedVersions proposedVersions;
  private final RequestTranslator translator;
  private final ChangeGuards guards;
  private final InstantSource clock;
  private final ProposalChecks checks;

  sealed interface Result {}

  /// The edit has been proposed in the zone store. The caller must add the edit to a log entry or
  /// withdraw the proposal.
  record Accepted(FinishedChangeset changeset, Proposal proposal) implements Result {}

  /// An earlier attempt of the same request has already been committed.
  record Repeated(EditOutcome outcome) implements Result {}

  /// The guards need evidence. The request keeps its zone versions, and must be prepared again.
  record Deferred(CompletableFuture<GuardEvidence> evidence) implements Result {}

  record Invalid(EditOutcome rejection) implements Result {}

  /// The edit was not prepared, because this node's uncommitted zone versions were discarded, for
  /// example after another node became the leader.
  record Deposed() implements Result {}

  /// Creates a preparer.
  ///
  /// @param bodyBytesMax the size limit for one changeset, settings change or upload part
  EditPreparer(
      GroupState state, ProposedVersions proposedVersions, InstantSource clock, int bodyBytesMax) {
    this.state = state;
    this.proposedVersions = proposedVersions;
    this.clock = clock;
    checks = new ProposalChecks(state, bodyBytesMax);
    translator = new RequestTranslator(state);
    guards = new ChangeGuards(state, clock);
  }

  /// Starts a period of leadership, in which no earlier proposal is pending.
  void begin() {
    guards.reset();
  }

  /// Validates an edit and proposes it in the zone store. Takes ownership of the zone versions in
  /// the request. If this method throws, no proposal remains.
  Result prepare(EditRequest request, GuardEvidence evidence) {
    Result result = null;
    try {
      var done = state.outcome(request.requestId());
      if (done.isPresent()) {
        return new Repeated(EditQueue.outcome(done.get(), true));
      }
      var tooOld = checkAge(request).or(() -> LateCopies.rejection(request, state));
      if (tooOld.isPresent()) {
        return new Invalid(tooOld.get());
      }
      if (request.restoresZone()) {
        requireEnabledSettings(request.zones().getFirst().zone());
      }
      var changes = translator.translate(request);
      var preconditions = translator.preconditions(request);
      request.retain(); // the store releases the versions, even if it throws
      result =
          switch (proposedVersions.propose(changes, preconditions)) {
            case null -> new Deposed();
            case Refusal refusal ->
                new Invalid(new EditOutcome.Rejected(ZoneMessages.refused(refusal)));
            case Proposal proposal -> encode(request, proposal, evidence);
          };
      return result;
    } catch (ChangesetRefused e) {
      return new Invalid(new EditOutcome.Rejected(e.refused()));
    } finally {
      if (!(result instanceof Deferred)) {
        request.release();
      }
    }
  }

  /// The last step of a deletion may have been delayed, and have disabled the zone's settings after
  /// the sender of the restore had enabled them.
  private void requireEnabledSettings(ZoneId zone) throws ChangesetRefused {
    var keys = state.deletedZoneKeys(zone);
    boolean lacksKeys = keys.restorable().isPresent() && !keys.areAssigned();
    var steering = new SteeringSettings(state.clusterSettings()).ownedBy(zone);
    if (!state.has(zone) && (lacksKeys || !steering.stream().allMatch(SteeringSettings::isLive))) {
      throw new ChangesetRefused(Refused.Kind.MOVING, zone, ZoneCompletion.SETTINGS_IN_TRANSITION);
    }
  }

  private Result encode(EditRequest request, Proposal proposal, GuardEvidence evidence) {
    Result result = null;
    var pending = proposal;
    try {
      var refused = checks.rejection(request, proposal);
      if (refused.isPresent()) {
        return new Invalid(new EditOutcome.Rejected(refused.get()));
      }
      var changeset = translator.toLogMessage(request, proposal);
      var tooLarge = checks.sizeRejectionWithoutOverlays(changeset);
      if (tooLarge.isPresent()) {
        return new Invalid(new EditOutcome.Rejected(tooLarge.get()));
      }
      if (!checks.fits(changeset)) {
        // The overlays follow in later log entries.
        pending = proposedVersions.withoutDerivedSteps(proposal);
        changeset = translator.toLogMessage(request, pending);
      }
      result =
          switch (guards.judge(request, pending, evidence)) {
            case ChangeGuards.Passed(var accept) -> new Accepted(accept.apply(changeset), pending);
            case ChangeGuards.Stopped(var rejection) -> new Invalid(rejection);
            case ChangeGuards.Undecided(var next) -> new Deferred(next);
          };
      if (result instanceof Accepted && !(request.source() instanceof EditSource.Primary)) {
        logRemovedZonemd(pending);
      }
      return result;
    } finally {
      if (!(result instanceof Accepted)) {
        proposedVersions.withdraw(pending);
      }
    }
  }

  /// The log is the only place for this warning if the edit is an UPDATE or comes from a job.
  private static void logRemovedZonemd(Proposal proposal) {
    for (var result : proposal.results()) {
      if (result instanceof ZoneResult.Edited edited) {
        var zone = Objects.requireNonNull(proposal.version(result.zone()));
        UnsignedZonemd.removalWarning(zone, edited.changes()).ifPresent(LOG::warn);
      }
    }
  }

  /// Whether the edit must wait until all earlier log entries are committed. This applies to edits
  /// that read a zone's history, because the history does not include uncommitted changes.
  boolean needsEmptyPipeline(EditRequest request) {
    try {
      return translator.readsHistory(request);
    } catch (RuntimeException | Error e) {
      // Waiting is always safe. If the same exception occurs again during preparation, the edit is
      // rejected then.
      LOG.warn(
          "cannot determine whether a change depends on zone history;"
              + " delaying it until earlier changes are committed: {}",
          ExceptionText.of(e));
      return true;
    }
  }

  Optional<EditOutcome> checkAge(EditRequest request) {
    return RequestAge.rejection(
            request.createdMillis(), state.forgottenUntilMillis(), clock.millis())
        .map(EditOutcome.Rejected::new);
  }

  /// Returns a rejection if the message is so large that it might not fit into a partly filled log
  /// entry.
  Optional<EditOutcome> checkSize(MessageLite body) {
    return checks.sizeRejection(body).map(EditOutcome.Rejected::new);
  }
}

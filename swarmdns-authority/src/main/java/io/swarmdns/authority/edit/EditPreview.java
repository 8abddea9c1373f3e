package io.swarmdns.authority.edit;

import io.swarmdns.authority.edit.ZoneEditRequest.FullZone;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.Proposed;
import io.swarmdns.zone.store.Refusal;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs a request through the leader's steps against this node's copy of the zones, without
/// changing any zone (a dry run). The guards are left to the caller, because their evidence must be
/// gathered without the commit lock. Whole zones are not signed.
public record EditPreview(
    ChangesetParser parser, GroupState state, ZoneStore store, ReplicatedLog log) {
  /// Previews a request that is not an upload.
  ///
  /// @param reader receives the result, and must not keep references to it after the call
  /// @return the reason why the edit would be rejected; empty if the edit is valid and `reader` was
  ///   called
  public Optional<Refused> preview(SubmitRequest sent, Consumer<Proposal> reader) {
    try {
      var request = parser.parse(withoutOverrides(sent));
      return propose(new ZoneCompletion(state, sent).withoutSigning(request), reader);
    } catch (ChangesetRefused e) {
      return Optional.of(e.refused());
    }
  }

  /// Returns an uploaded zone as the leader would store it, apart from its signatures. The caller
  /// keeps its reference to `content`, and must release the result.
  public ZoneVersion completed(SubmitRequest upload, ZoneVersion content) throws ChangesetRefused {
    // An edited version shares its memory with further edits.
    var own =
        content.isEdited() ? SavedZone.editedCopy(content, List.of(), store.hasher()) : content;
    try {
      var request = new ZoneCompletion(state, upload).withoutSigning(parse(upload, own));
      return ((FullZone) request.zones().getFirst()).version();
    } finally {
      if (content.isEdited()) {
        own.release();
      }
    }
  }

  /// Returns the reason why the upload of a [#completed] zone would be rejected.
  public Optional<Refused> rejection(SubmitRequest upload, ZoneVersion completed) {
    try {
      return propose(parse(upload, completed), _ -> {});
    } catch (ChangesetRefused e) {
      return Optional.of(e.refused());
    }
  }

  /// Like [#rejection], with only the checks that need no commit lock.
  public Optional<Refused> policyRejection(SubmitRequest upload, ZoneVersion completed) {
    try {
      var request = parse(upload, completed);
      var _ = translate(request);
      request.release();
      return Optional.empty();
    } catch (ChangesetRefused e) {
      return Optional.of(e.refused());
    }
  }

  private EditRequest parse(SubmitRequest upload, ZoneVersion content) throws ChangesetRefused {
    try {
      return parser.parseUpload(
          withoutOverrides(upload),
          () -> {
            content.retain();
            return content;
          });
    } catch (IOException e) {
      throw new UncheckedIOException("unexpected I/O error for a zone in memory", e);
    }
  }

  /// The caller checks the overrides, because a reader may preview the change of an owner.
  private static SubmitRequest withoutOverrides(SubmitRequest request) {
    return request.toBuilder()
        .setChangeset(request.getChangeset().toBuilder().clearOverride())
        .build();
  }

  /// Releases the request if it is rejected.
  private List<ZoneChange> translate(EditRequest request) throws ChangesetRefused {
    try {
      return new RequestTranslator(state).translate(request);
    } catch (ChangesetRefused | RuntimeException e) {
      request.release();
      throw e;
    }
  }

  /// Takes over the zone versions in the request.
  private Optional<Refused> propose(EditRequest request, Consumer<Proposal> reader)
      throws ChangesetRefused {
    var changes = translate(request).stream().map(this::allowingUnsigned).toList();
    var preconditions = new RequestTranslator(state).preconditions(request);
    Function<Proposed, Optional<Refused>> checked =
        proposed ->
            switch (proposed) {
              case Refusal refusal -> Optional.of(ZoneMessages.refused(refusal));
              case Proposal proposal -> {
                var refused = rejection(request, proposal);
                if (refused.isEmpty()) {
                  reader.accept(proposal);
                }
                yield refused;
              }
            };
    return store.preview(changes, preconditions, checked);
  }

  /// The store rejects unsigned content for a signed zone, but the leader would sign that content.
  private ZoneChange allowingUnsigned(ZoneChange change) {
    return change instanceof ZoneChange.Succeed(var version)
            && state.isSignedHere(version.keyOwner())
        ? new ZoneChange.Restore(version)
        : change;
  }

  private Optional<Refused> rejection(EditRequest request, Proposal proposal) {
    var checks = new ProposalChecks(state, Editor.bodyBytesMax(log));
    var refused = checks.rejection(request, proposal);
    // The leader appends a single whole zone in parts.
    boolean isUpload =
        request.zones().size() == 1 && request.zones().getFirst() instanceof FullZone;
    return refused.isPresent() || isUpload
        ? refused
        : checks.sizeRejectionWithoutOverlays(
            new RequestTranslator(state).toLogMessage(request, proposal));
  }
}

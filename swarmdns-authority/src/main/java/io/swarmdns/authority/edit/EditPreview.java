package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.store.InView;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.Refusal;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Computes the result of an edit against this node's copy of the zones, without changing any zone
/// (a dry run).
public record EditPreview(ChangesetParser parser, GroupState state, ZoneStore store) {
  /// Previews a changeset.
  ///
  /// @param author the client's authenticated identity
  /// @param reader receives the result, and must not keep references to it after the call
  /// @return the reason why the edit would be rejected; empty if the edit is valid and `reader` was
  ///   called
  public Optional<Refused> preview(
      Changeset changeset, String author, ZoneScope scope, Consumer<Proposal> reader) {
    EditRequest request;
    try {
      request =
          new OverlayRequests(state)
              .complete(SubmitRequest.getDefaultInstance(), parser.parse(changeset, author, scope));
    } catch (ChangesetRefused e) {
      return Optional.of(e.refused());
    }
    List<InView<ZoneChange>> changes;
    try {
      changes = new RequestTranslator(state).translate(request);
    } catch (ChangesetRefused e) {
      request.release();
      return Optional.of(e.refused());
    }
    return store.previewInViews(
        changes,
        request.preconditions(),
        proposed ->
            switch (proposed) {
              case Refusal refusal -> Optional.of(ZoneMessages.refused(refusal, request.zoneIds()));
              case Proposal proposal -> {
                var refused = new AliasChecks(state, request, proposal).rejection();
                if (refused.isEmpty()) {
                  reader.accept(proposal);
                }
                yield refused;
              }
            });
  }
}

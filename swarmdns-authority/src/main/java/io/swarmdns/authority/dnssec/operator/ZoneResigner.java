package io.swarmdns.authority.dnssec.operator;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Replaces all signatures of a zone on an operator's request, whatever their validity period. Runs
/// on any primary node that holds the zone, and needs no support from the leader. Blocks.
///
/// @param cluster supplies the cluster's settings
/// @param workers the threads that create the signatures
public record ZoneResigner(Supplier<Settings> cluster, ZoneKeyGenerator keys, Executor workers) {
  /// Only the leader can suspend edits while it signs. On another node, a concurrent edit causes a
  /// new attempt.
  private static final int ATTEMPTS_MAX = 3;

  /// Signs the zone and its overlays again with the current keys.
  ///
  /// @param zone a version on which the caller holds a lease
  /// @return the reason for a failure; empty on success
  public Optional<String> resign(ZoneVersion zone, GroupContext group) throws InterruptedException {
    var signer = new ClusterSigner(cluster, keys.sealer(), group.store().hasher(), keys.clock());
    var submitter = new SigningSubmitter(group, keys.random());
    try {
      if (signer.plan(zone).filter(plan -> plan.isOf(zone)).isEmpty()) {
        return Optional.of("the zone is currently being signed or unsigned; retry later");
      }
      var outcome = submitter.signZone(zone, signer::plan, signer, workers);
      for (int i = 1; i < ATTEMPTS_MAX && isConflict(outcome); i++) {
        outcome = submitter.signZone(zone, signer::plan, signer, workers);
      }
      if (isConflict(outcome)) {
        return Optional.of(
            "the zone was changed during each attempt; send the request to the leader of"
                + " its placement group, which suspends changes while it signs");
      }
      if (outcome instanceof EditOutcome.Committed) {
        // Adds the ZONEMD record, if the policy requires one. Otherwise this edit changes nothing.
        outcome = submitter.sign(zone.id(), "digest of the zone", List.of(), /* full= */ false);
      }
      for (var overlay : group.store().overlays().of(zone.id())) {
        if (outcome instanceof EditOutcome.Committed && group.state().isOverlay(overlay)) {
          outcome = signer.rebuild(overlay, submitter, workers);
        }
      }
      return outcome instanceof EditOutcome.Committed
          ? Optional.empty()
          : Optional.of(outcome.text());
    } catch (IOException | IllegalStateException | CompletionException e) {
      return Optional.of(ExceptionText.of(e));
    }
  }

  private static boolean isConflict(EditOutcome outcome) {
    return outcome instanceof EditOutcome.Rejected(var refused)
        && (refused.getKind() == Refused.Kind.PRECONDITION
            || refused.getKind() == Refused.Kind.SERIAL);
  }
}

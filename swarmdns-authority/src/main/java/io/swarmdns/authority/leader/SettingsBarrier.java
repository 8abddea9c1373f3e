package io.swarmdns.authority.leader;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.SettingsOrder;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.zone.text.OwnerText;
import io.swarmdns.zone.text.TextRefused;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Orders the requests of a placement group after the settings that their sender has seen, which
/// are in another log. Thread-safe.
public final class SettingsBarrier {
  /// Shorter than the time after which a [LeaderClient] repeats a request.
  private static final Duration WAIT_MAX = Duration.ofSeconds(1);

  private static final Executor AFTER_PAUSE =
      CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

  private final GroupContents state;

  /// The last unsuccessful wait. While group 0 has no leader, further edits must not wait again.
  private volatile Miss miss = new Miss(0, 0);

  private record Miss(long applied, long awaited) {}

  public SettingsBarrier(GroupContents state) {
    this.state = state;
  }

  private SettingsOrder order() {
    return state.clusterSettings().order();
  }

  /// Records in a request which settings this node has seen.
  SubmitRequest.Builder stamp(SubmitRequest.Builder request) {
    if (!request.getAllZonesAllowed() && hasReservedName(request.getChangeset())) {
      // ZoneTakeover must know all zones and views that existed when the name was reserved.
      long applied = order().applied();
      return request.setSettingsIndex(applied).setRequiredIndex(applied);
    }
    var order = order();
    return request
        .setSettingsIndex(order.latest())
        .setRequiredIndex(lastChange(order, request.getChangeset()));
  }

  /// Whether the changeset creates a zone outside group 0.
  private boolean hasReservedName(Changeset changeset) {
    var settings = state.clusterSettings();
    try {
      for (var zone : changeset.getZonesList()) {
        boolean mayCreate = zone.hasCreate() || zone.hasReplace() || zone.hasOverlay();
        if (mayCreate
            && !settings.placedZone(OwnerText.zone(zone.getOrigin())).getMaker().isEmpty()) {
          return true;
        }
      }
      return false;
    } catch (TextRefused _) {
      return false; // The leader rejects the name.
    }
  }

  private static long lastChange(SettingsOrder order, Changeset changeset) {
    try {
      long last = order.forgotten();
      for (var zone : order.byOrigin().isEmpty() ? List.<ZoneEdit>of() : changeset.getZonesList()) {
        last = Math.max(last, order.of(OwnerText.zone(zone.getOrigin())));
      }
      return last;
    } catch (TextRefused _) {
      return 0; // The leader rejects the name.
    }
  }

  /// Completes when the leader can process the request, or with the reason why it cannot.
  CompletableFuture<Optional<EditOutcome>> await(SubmitRequest request) {
    return await(request.getSettingsIndex()).thenApply(order -> rejection(order, request));
  }

  /// Completes when this node has applied a settings change, or after a time limit.
  public CompletableFuture<SettingsOrder> await(long index) {
    return await(index, System.nanoTime());
  }

  private CompletableFuture<SettingsOrder> await(long index, long startNanos) {
    var order = order();
    if (order.applied() < index && (order.applied() != miss.applied || index > miss.awaited)) {
      if (System.nanoTime() - startNanos < WAIT_MAX.toNanos()) {
        return CompletableFuture.completedFuture(order)
            .thenComposeAsync(_ -> await(index, startNanos), AFTER_PAUSE);
      }
      miss = new Miss(order.applied(), index);
    }
    return CompletableFuture.completedFuture(order);
  }

  private static Optional<EditOutcome> rejection(SettingsOrder order, SubmitRequest request) {
    if (order.applied() < request.getRequiredIndex()) {
      return Optional.of(
          EditOutcome.rejected(
              Refused.Kind.MOVING,
              "the zone's leader has not received a recent change of the zone's settings",
              "retry, and check placement group 0 with swarmctl status"));
    }
    long resolved = request.getResolvedIndex();
    return resolved > 0
            && resolved < Math.max(order.access(), lastChange(order, request.getChangeset()))
        ? Optional.of(
            EditOutcome.rejected(
                Refused.Kind.STALE,
                "the views, grants or zone settings have changed in the meantime"))
        : Optional.empty();
  }
}

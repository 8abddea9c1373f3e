package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/// Lists the overlay zones of a [ZoneStore], and reports those that a commit may have left
/// different from their base zones. Thread-safe.
public final class OverlayRegistry {
  /// The published and the proposed overlays. Modified under the commit lock.
  private final Map<DomainName, TreePSet<ZoneId>> byOrigin = new ConcurrentHashMap<>();

  private volatile Predicate<ZoneId> isPaused = _ -> false;
  private volatile Consumer<ZoneId> outdatedListener = _ -> {};

  OverlayRegistry() {}

  /// Returns the overlays of a zone, in the order of their views' names. The list may contain a
  /// zone whose creation was only proposed, so the caller must check [ZoneVersion#isOverlay].
  public List<ZoneId> of(ZoneId base) {
    var overlays = base.isInDefaultView() ? byOrigin.get(base.origin()) : null;
    return overlays == null ? List.of() : List.copyOf(overlays);
  }

  /// Like [#of], for all base zones.
  public List<ZoneId> all() {
    return byOrigin.values().stream().flatMap(TreePSet::stream).toList();
  }

  /// Sets the test for zones that are being replaced as a whole, or moved to another store. Such an
  /// overlay does not follow its base zone, and such a base zone may leave its overlays behind.
  public void pauseWhile(Predicate<ZoneId> test) {
    isPaused = test;
  }

  /// Sets the receiver of the overlays that may be outdated after a [Proposal] has been published.
  /// The listener runs under the commit lock, and must return quickly.
  public void onOutdated(Consumer<ZoneId> listener) {
    outdatedListener = listener;
  }

  boolean isPaused(ZoneId zone) {
    return isPaused.test(zone);
  }

  void reportOutdated(ZoneId overlay) {
    outdatedListener.accept(overlay);
  }

  void add(ZoneId overlay) {
    byOrigin.merge(overlay.origin(), TreePSet.singleton(overlay), TreePSet::plusAll);
  }

  void remove(ZoneId zone) {
    byOrigin.computeIfPresent(zone.origin(), (_, overlays) -> without(overlays, zone));
  }

  private static @Nullable TreePSet<ZoneId> without(TreePSet<ZoneId> overlays, ZoneId zone) {
    var rest = overlays.minus(zone);
    return rest.isEmpty() ? null : rest;
  }
}

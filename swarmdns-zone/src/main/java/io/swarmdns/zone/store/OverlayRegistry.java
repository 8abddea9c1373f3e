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

  private final Proposer.Newest newest;
  private volatile Predicate<ZoneId> isPaused = _ -> false;
  private volatile Consumer<ZoneId> outdatedListener = _ -> {};

  OverlayRegistry(Proposer.Newest newest) {
    this.newest = newest;
  }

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

  /// Lists a zone if its published or its newest version is an overlay. Runs under the commit lock.
  void update(ZoneId zone, @Nullable ZoneVersion published) {
    if (zone.isInDefaultView()) {
      return;
    }
    var version = published != null && published.isOverlay() ? published : newest.of(zone);
    var others = byOrigin.getOrDefault(zone.origin(), TreePSet.empty());
    var overlays = version != null && version.isOverlay() ? others.plus(zone) : others.minus(zone);
    if (overlays.isEmpty()) {
      byOrigin.remove(zone.origin());
    } else {
      byOrigin.put(zone.origin(), overlays);
    }
  }
}

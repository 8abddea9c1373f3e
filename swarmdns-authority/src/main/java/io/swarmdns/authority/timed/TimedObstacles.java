package io.swarmdns.authority.timed;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Finds the reasons for stopping a timed change that follow from its own RRsets and its author.
public final class TimedObstacles {
  private final TimedAuthors authors;
  private final TimedSteps steps;

  /// The caller must hold a lease on the zone version.
  public TimedObstacles(Settings cluster, ZoneVersion zone, NameHash hasher) {
    authors = new TimedAuthors(cluster, zone.id());
    steps = new TimedSteps(zone, hasher);
  }

  public Optional<String> of(TimedChange change) {
    return steps.conflict(change).or(() -> authors.rejection(change));
  }

  public boolean isRevoked(TimedChange change) {
    return authors.rejection(change).isPresent();
  }
}

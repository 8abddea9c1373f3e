package io.swarmdns.authority.timed;

import io.swarmdns.authority.settings.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.Optional;

/// Finds the reasons for stopping a timed change that are known before its next step is due.
public final class TimedObstacles {
  private final TimedAuthors authors;
  private final TimedSteps steps;
  private final Protection protection;

  /// The caller must hold a lease on the zone version.
  public TimedObstacles(Settings cluster, ZoneVersion zone, NameHash hasher) {
    authors = new TimedAuthors(cluster, zone.id());
    steps = new TimedSteps(zone, hasher);
    protection = Protection.of(cluster, zone.id());
  }

  public Optional<String> of(TimedChange change) {
    return steps.conflict(change).or(() -> authors.rejection(change));
  }

  public boolean isRevoked(TimedChange change) {
    return authors.rejection(change).isPresent();
  }

  /// Like [#of], but also predicts a refusal because of a lock, which only the leader decides.
  public Optional<String> expected(TimedChange change) {
    return of(change).or(() -> lock(change));
  }

  private Optional<String> lock(TimedChange change) {
    if (TimedAuthors.overridesLocks(change.header())
        || protection.suspension(Guard.LOCKED, change.dueMillis()).isPresent()) {
      return Optional.empty();
    }
    return change.rrsets().stream()
        .filter(rrset -> protection.isLocked(rrset.owner(), rrset.type()))
        .findFirst()
        .map(rrset -> rrset + " is locked");
  }
}

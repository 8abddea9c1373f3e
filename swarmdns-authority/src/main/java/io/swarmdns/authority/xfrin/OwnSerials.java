package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// A zone that has serials of its own here, because the swarm signs it, or did: what its primary
/// has is data alone.
///
/// @param taken serial of the primary's version that the zone is made of; empty: not known
record OwnSerials(OptionalInt taken, GroupContext group, ZoneLocks turns) {
  /// An edit of what is there.
  @FunctionalInterface
  private interface Edit<T> {
    T of(ZoneVersion here) throws InterruptedException;
  }

  /// Makes the zone's data what a primary has; what signs the zone stays.
  ///
  /// @param here held by a lease meanwhile, as `theirs`
  EditOutcome replace(TransferSubmitter door, String author, ZoneVersion here, ZoneVersion theirs)
      throws InterruptedException {
    return attempt(
        here,
        now -> {
          theirs.retain();
          var next = group.store().withSerial(theirs, next(now));
          try {
            return door.replace(author, "AXFR", Optional.of(now), next);
          } finally {
            next.release();
          }
        });
  }

  /// Makes what has changed at a primary; empty when that is too much for one edit.
  ///
  /// @param here held by a lease meanwhile
  Optional<EditOutcome> change(
      TransferSubmitter door, String author, ZoneVersion here, List<RRsetChange> theirs)
      throws InterruptedException {
    return attempt(here, now -> door.change(author, "IXFR", now, changes(now, theirs)));
  }

  /// Edits the zone as it is by then: whoever signs it edits it, too. Where its data are others,
  /// the edit is refused, as one of what was there.
  private <T> T attempt(ZoneVersion here, Edit<T> edit) throws InterruptedException {
    return turns.withLock(
        here.origin(),
        () -> {
          try (var now = group.store().lease(here.origin()).orElse(null)) {
            return edit.of(now == null || !isSame(here, now.get()) ? here : now.get());
          }
        });
  }

  /// Whether the primary's version has the data that the zone has.
  static boolean isSame(ZoneVersion here, ZoneVersion theirs) {
    boolean[] same = {true};
    ZoneDiff.each(
        here,
        theirs,
        change -> {
          same[0] = SigningPlan.isOurs(change, here.origin()) || Soa.isOfSerialAlone(change);
          return same[0];
        });
    return same[0];
  }

  private int next(ZoneVersion here) {
    return group.store().nextSerial(here.serial());
  }

  /// What has changed at the primary, as a change of the zone here.
  private List<RRsetChange> changes(ZoneVersion here, List<RRsetChange> theirs) {
    return theirs.stream()
        .filter(change -> !SigningPlan.isOurs(change, here.origin()))
        .map(change -> change.type() == RrType.SOA ? Soa.withSerial(change, next(here)) : change)
        .toList();
  }
}

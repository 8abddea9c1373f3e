package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.TransferSubmitter;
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
/// @param primarySerial serial of the primary's version that the zone is made of; empty: not known
record InlineSignedZone(OptionalInt primarySerial, GroupContext group, ZoneLocks locks) {
  /// An edit of what is there.
  @FunctionalInterface
  private interface Edit<T> {
    T of(ZoneVersion local) throws InterruptedException;
  }

  /// Makes the zone's data what a primary has; what signs the zone stays.
  ///
  /// @param local held by a lease meanwhile, as `theirs`
  EditOutcome replace(
      TransferSubmitter submitter, String author, ZoneVersion local, ZoneVersion remote)
      throws InterruptedException {
    return withLatest(
        local,
        now -> {
          remote.retain();
          var next = group.store().withSerial(remote, nextSerial(now));
          try {
            return submitter.replace(author, "AXFR", Optional.of(now), next);
          } finally {
            next.release();
          }
        });
  }

  /// Makes what has changed at a primary; empty when that is too much for one edit.
  ///
  /// @param local held by a lease meanwhile
  Optional<EditOutcome> change(
      TransferSubmitter submitter, String author, ZoneVersion local, List<RRsetChange> remote)
      throws InterruptedException {
    return withLatest(local, now -> submitter.change(author, "IXFR", now, changes(now, remote)));
  }

  /// Edits the zone as it is by then: whoever signs it edits it, too. Where its data are others,
  /// the edit is refused, as one of what was there.
  private <T> T withLatest(ZoneVersion local, Edit<T> edit) throws InterruptedException {
    return locks.withLock(
        local.origin(),
        () -> {
          try (var now = group.store().lease(local.origin()).orElse(null)) {
            return edit.of(now == null || !hasSameData(local, now.get()) ? local : now.get());
          }
        });
  }

  /// Whether the primary's version has the data that the zone has.
  static boolean hasSameData(ZoneVersion local, ZoneVersion remote) {
    boolean[] same = {true};
    ZoneDiff.each(
        local,
        remote,
        change -> {
          same[0] = SigningPlan.isOurs(change, local.origin()) || Soa.isOfSerialAlone(change);
          return same[0];
        });
    return same[0];
  }

  private int nextSerial(ZoneVersion local) {
    return group.store().nextSerial(local.serial());
  }

  /// What has changed at the primary, as a change of the zone here.
  private List<RRsetChange> changes(ZoneVersion local, List<RRsetChange> remote) {
    return remote.stream()
        .filter(change -> !SigningPlan.isOurs(change, local.origin()))
        .map(change ->
            change.type() == RrType.SOA ? Soa.withSerial(change, nextSerial(local)) : change)
        .toList();
  }
}

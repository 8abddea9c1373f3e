package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.zone.canonical.ZoneDiff;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.NoteRule;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.Soa;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Applies transfers to a secondary zone that the cluster signs (inline signing), or has signed in
/// the past. Such a zone has its own serials, and only the unsigned data comes from the primary
/// server.
///
/// @param primarySerial the primary server's serial on which the local version is based; empty if
///   unknown
record InlineSignedZone(OptionalInt primarySerial, GroupContext group, ZoneLocks locks) {
  /// An edit that is computed from the local version of the zone.
  @FunctionalInterface
  private interface Edit<T> {
    T of(ZoneVersion local) throws InterruptedException;
  }

  /// Replaces the zone's data with the result of an AXFR, and keeps the local DNSSEC records.
  ///
  /// @param local the local version, on which the caller holds a lease
  /// @param remote the transferred version, to which the caller holds a reference
  EditOutcome replace(
      TransferSubmitter submitter,
      String author,
      String comment,
      ZoneVersion local,
      ZoneVersion remote)
      throws InterruptedException {
    return withLatest(
        local,
        now -> {
          remote.retain();
          var next = group.store().withSerial(remote, nextSerial(now));
          try {
            return submitter.replace(author, comment, Optional.of(now), next);
          } finally {
            next.release();
          }
        });
  }

  /// Applies the changes from an IXFR. Returns empty if they are too large for one edit.
  ///
  /// @param local the local version, on which the caller holds a lease
  Optional<EditOutcome> change(
      TransferSubmitter submitter, String author, ZoneVersion local, List<RRsetChange> remote)
      throws InterruptedException {
    return withLatest(local, now -> submitter.change(author, "IXFR", now, changes(now, remote)));
  }

  /// Runs an edit while holding the zone's lock. The edit is based on the latest version, because
  /// the signer might have edited the zone during the transfer. If more than the signatures has
  /// changed since `local`, the edit is based on `local` instead, so that the leader rejects it as
  /// outdated.
  private <T> T withLatest(ZoneVersion local, Edit<T> edit) throws InterruptedException {
    return locks.withLock(
        local.id(),
        () -> {
          try (var now = group.store().lease(local.id()).orElse(null)) {
            return edit.of(now == null || !hasSameData(local, now.get()) ? local : now.get());
          }
        });
  }

  /// Whether two versions are equal apart from their serials and the DNSSEC records that the signer
  /// maintains.
  static boolean hasSameData(ZoneVersion local, ZoneVersion remote) {
    if (hasPrimaryOnlyNotes(local) != hasPrimaryOnlyNotes(remote)) {
      return false;
    }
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

  /// Whether the zone has notes that its first transfer removes, such as an ALIAS record.
  private static boolean hasPrimaryOnlyNotes(ZoneVersion zone) {
    return !zone.notes().filter(NoteRule.KEPT_BY_TRANSFER::excludes).isEmpty();
  }

  private int nextSerial(ZoneVersion local) {
    return group.store().nextSerial(local.serial());
  }

  /// Converts the primary server's changes for the local zone: drops DNSSEC records, and
  /// substitutes the next local serial.
  private List<RRsetChange> changes(ZoneVersion local, List<RRsetChange> remote) {
    return remote.stream()
        .filter(change -> !SigningPlan.isOurs(change, local.origin()))
        .map(change ->
            change.type() == RrType.SOA ? Soa.withSerial(change, nextSerial(local)) : change)
        .toList();
  }
}

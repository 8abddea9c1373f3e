package io.swarmdns.authority.xfrin;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.DnssecValidator;
import io.swarmdns.zone.sign.SignatureVerifier;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SavedZone;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Validates the DNSSEC records of a transferred zone against the zone's own keys.
record TransferValidator(NameHash hasher, Instant now) {
  /// @param changes the changes of an IXFR to a version that has passed this check; empty after an
  ///   AXFR
  Optional<String> problem(ZoneVersion version, List<RRsetChange> changes) {
    if (changes.isEmpty()) {
      return problem(version, _ -> true);
    }
    boolean hasNewKeys = changes.stream().anyMatch(change -> change.type() == RrType.DNSKEY);
    var changed = changes.stream().map(RRsetChange::owner).collect(Collectors.toSet());
    var next = SavedZone.editedCopy(version, changes, hasher);
    try {
      return problem(next, name -> hasNewKeys || changed.contains(name));
    } finally {
      next.release();
    }
  }

  private Optional<String> problem(ZoneVersion zone, Predicate<DomainName> isVerified) {
    var problems =
        zone.isSigned()
            ? new DnssecValidator(SignatureVerifier.STANDARD, now, Integer.MAX_VALUE)
                .validate(zone, isVerified)
                .problems()
            : List.of("the zone's SOA record is not signed");
    return problems.stream().reduce((first, second) -> first + "; " + second);
  }
}

package io.swarmdns.authority.timed;

import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.state.ZoneTargetLookup.Match;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the sources of the answers that a switch replaces, beyond the change's own RRsets. A timed
/// change cannot lower their TTLs. The caller must hold a lease on the version. Not thread-safe.
final class OldAnswers {
  private final ZoneVersion zone;
  private final List<TimedRRset> rrsets;
  private final OwnerLookup lookup;
  private final ZoneTargetLookup names;

  /// An RRset outside the change that gives old answers.
  record Displaced(DomainName owner, int type, int ttlSeconds) {
    @Override
    public String toString() {
      return owner + " " + RecordTypes.name(type);
    }
  }

  /// @param zone the version before the switch
  OldAnswers(ZoneVersion zone, NameHash hasher, List<TimedRRset> rrsets) {
    this.zone = zone;
    this.rrsets = rrsets;
    lookup = new OwnerLookup(hasher);
    names = new ZoneTargetLookup(zone, hasher);
  }

  int displacedSeconds() {
    return longestDisplaced().map(Displaced::ttlSeconds).orElse(0);
  }

  /// Considers the wildcard that answers a new name, the referral that gains glue, and the records
  /// that a new delegation or DNAME record hides.
  Optional<Displaced> longestDisplaced() {
    var found = new ArrayList<Displaced>();
    for (var rrset : rrsets) {
      var owner = rrset.owner();
      var match = names.match(owner);
      boolean isCut = rrset.type() == RrType.NS && !owner.equals(zone.origin());
      if (match.kind() == Match.Kind.WILDCARD) {
        addAll(match.owner(), found);
      } else if (match.kind() == Match.Kind.CUT && AliasFamilies.TYPES.contains(rrset.type())) {
        add(match.owner(), RrType.NS, found);
      }
      if (rrset.before() == null
          && (isCut || rrset.type() == RrType.DNAME)
          && names.exists(owner)) {
        lookup.forEachAtOrBelow(
            zone,
            owner,
            name -> {
              if (isCut || !name.equals(owner)) {
                addAll(name, found);
              }
            });
      }
    }
    var own = rrsets.stream().map(TimedRRset::key).collect(Collectors.toSet());
    return found.stream()
        .filter(it -> !own.contains(new UpdatedRRsets.Key(it.owner(), it.type())))
        .max(Comparator.comparingInt(Displaced::ttlSeconds));
  }

  private void addAll(DomainName owner, List<Displaced> found) {
    authored(owner)
        .forEach((type, data) -> {
          if (!SigningPlan.isOurs(type, /* atApex= */ false)) {
            found.add(new Displaced(owner, type, data.ttlSeconds()));
          }
        });
  }

  private void add(DomainName owner, int type, List<Displaced> found) {
    Optional.ofNullable(authored(owner).get(type))
        .ifPresent(data -> found.add(new Displaced(owner, type, data.ttlSeconds())));
  }

  private Map<Integer, RRsetData> authored(DomainName owner) {
    return DerivedData.authored(zone, owner, lookup);
  }

  /// Whether a wildcard has a positive answer for an RRset that does not exist yet.
  boolean isAnsweredByWildcard(TimedRRset rrset) {
    var match = names.match(rrset.owner());
    return match.kind() == Match.Kind.WILDCARD
        && authored(match.owner()).keySet().stream()
            .anyMatch(type -> canReplace(type, rrset.type()));
  }

  /// Whether RRsets of these types answer the same questions.
  static boolean canReplace(int one, int other) {
    return one == other || isAlias(one) || isAlias(other);
  }

  private static boolean isAlias(int type) {
    return type == RrType.CNAME || RrType.isPseudo(type);
  }
}

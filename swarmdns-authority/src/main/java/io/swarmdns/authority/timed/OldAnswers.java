package io.swarmdns.authority.timed;

import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.state.ZoneTargetLookup.Match;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.store.AliasFamilies;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.OverlayRules;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  /// Returns how long caches can hold the old answers whose TTL the change does not determine.
  int seconds() {
    int seconds = longestDisplaced().map(Displaced::ttlSeconds).orElse(0);
    for (var rrset : rrsets) {
      var shared = rrset.isPartial() ? authored(rrset.owner()).get(rrset.type()) : null;
      seconds = shared == null ? seconds : Math.max(seconds, shared.ttlSeconds());
    }
    boolean hasNegativeAnswer =
        unanswered(rrsets, TimedRRset::before).anyMatch(it -> !isAnsweredOtherwise(it));
    return hasNegativeAnswer ? Math.max(seconds, zone.negativeTtlSeconds()) : seconds;
  }

  /// Returns the RRsets that are missing in one state of a change, and that no other RRset of the
  /// change replaces.
  static Stream<TimedRRset> unanswered(
      List<TimedRRset> rrsets, Function<TimedRRset, @Nullable RRsetData> state) {
    var present =
        rrsets.stream()
            .filter(it -> state.apply(it) != null)
            .collect(Collectors.groupingBy(TimedRRset::owner));
    return rrsets.stream()
        .filter(rrset ->
            present.getOrDefault(rrset.owner(), List.of()).stream()
                .noneMatch(it -> canReplace(it.type(), rrset.type())));
  }

  /// Considers the wildcard that answers a new name, the referral that gains glue, the inherited
  /// records that an override displaces, and the records that a new delegation or DNAME record
  /// hides.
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
      } else if (zone.isOverlay() && rrset.before() == null) {
        authored(owner).keySet().stream()
            .filter(type ->
                canReplace(type, rrset.type())
                    && OverlayRules.isInherited(zone, owner, type)
                    && !SigningPlan.isOurs(type, /* atApex= */ false))
            .forEach(type -> add(owner, type, found));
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

  /// Whether a wildcard, or the name's present records, give a positive answer for a new RRset.
  private boolean isAnsweredOtherwise(TimedRRset rrset) {
    var match = names.match(rrset.owner());
    return match.answers()
        && authored(match.owner()).keySet().stream()
            .anyMatch(type ->
                type == rrset.type()
                    || (TimedRRset.isHostType(type) && canReplace(type, rrset.type())));
  }

  /// Whether RRsets of these types answer the same questions.
  private static boolean canReplace(int one, int other) {
    return one == other || isAlias(one) || isAlias(other);
  }

  private static boolean isAlias(int type) {
    return type == RrType.CNAME || RrType.isPseudo(type);
  }
}

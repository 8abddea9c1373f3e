package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The changes to member zones that one version of a followed catalog requires.
///
/// @param steps the changes that can be applied now
/// @param removalsWaiting the number of deletions that await an operator's confirmation because
///   there are too many at once
/// @param warnings the first few warnings
/// @param refused the members that are ignored because of a name clash
record CatalogPlan(
    List<Step> steps, int removalsWaiting, List<String> warnings, Set<ZoneId> refused) {
  /// Up to this many member zones, or a tenth of the catalog's members if that is more, can be
  /// deleted at once without an operator's confirmation.
  static final int UNCONFIRMED_REMOVALS_MAX = 10;

  private static final int WARNINGS_MAX = 5;

  CatalogPlan {
    steps = List.copyOf(steps);
    warnings = List.copyOf(warnings);
    refused = Set.copyOf(refused);
  }

  int warningCount() {
    return refused.size();
  }

  /// Appends this plan's warnings to earlier ones, and returns the first few distinct warnings.
  List<String> warnings(List<String> before) {
    return Stream.concat(before.stream(), warnings.stream())
        .distinct()
        .limit(WARNINGS_MAX)
        .toList();
  }

  /// A change to the setting that lists a member zone's primary servers. The step is skipped if the
  /// setting no longer equals `before`, which means that another node has changed the setting.
  record Step(ZoneId zone, Optional<PrimarySource> before, PrimarySource after) {}

  /// The state of the cluster against which a catalog is compared.
  ///
  /// @param sources the primary sources of the catalog's existing members that are being compared
  /// @param memberCount the total number of the catalog's existing members
  /// @param source looks up the primary source of any zone
  /// @param exists whether a zone with the given name exists
  /// @param isFollowed whether the cluster follows a catalog with the given name
  /// @param removalsAllowed the number of deletions that an operator has confirmed
  record LocalState(
      Map<ZoneId, PrimarySource> sources,
      int memberCount,
      Function<ZoneId, Optional<PrimarySource>> source,
      Predicate<ZoneId> exists,
      Predicate<String> isFollowed,
      int removalsAllowed) {}

  static CatalogPlan of(Map<ZoneId, Member> members, MemberZoneConfig config, LocalState local) {
    var builder = new Builder(config, local);
    members.values().forEach(builder::planMember);
    local
        .sources()
        .forEach((zone, source) -> {
          if (!members.containsKey(zone)) {
            builder.planUnlisted(zone, source);
          }
        });
    return builder.build();
  }

  private static final class Builder {
    private final MemberZoneConfig config;
    private final LocalState local;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> removals = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<ZoneId> refused = new HashSet<>();

    Builder(MemberZoneConfig config, LocalState local) {
      this.config = config;
      this.local = local;
    }

    void planMember(Member member) {
      var source = local.source().apply(member.zone());
      if (source.isPresent()) {
        planExisting(member, source.get());
      } else if (local.exists().test(member.zone())) {
        refuse(member, "it already exists as a primary zone of this cluster");
      } else {
        steps.add(new Step(member.zone(), Optional.empty(), config.forNewMember(member)));
      }
    }

    private void planExisting(Member member, PrimarySource source) {
      var owner = source.getMember().getCatalog();
      var us = config.catalog().toString();
      if (owner.equals(us) || source.getMember().getHeir().equals(us)) {
        planOwned(member, source);
      } else if (owner.isEmpty()) {
        refuse(member, "it is already a secondary zone that belongs to no catalog");
      } else if (!local.isFollowed().test(owner)) {
        refuse(member, "it belongs to catalog " + owner + ", which is no longer followed");
      } else if (member.newOwner().filter(heir -> heir.toString().equals(owner)).isEmpty()) {
        refuse(
            member,
            "it belongs to catalog "
                + owner
                + ", which has no coo (change of ownership) property that names this catalog");
      }
    }

    /// RFC 9432 §5.4: if the label of a member node changes, the zone is deleted and created again.
    private void planOwned(Member member, PrimarySource source) {
      var entry = source.getMember();
      if (entry.getId().equals(member.id()) && (!entry.getLeaving() || entry.getReturning())) {
        var next = config.forExistingMember(member, source);
        if (!entry.getLeaving() && !next.equals(source)) {
          steps.add(new Step(member.zone(), Optional.of(source), next));
        }
      } else {
        long asked = source.getAsked() + 1;
        var next = config.forNewMember(member).toBuilder().setAsked(asked).setGiven(asked);
        next.getMemberBuilder().setLeaving(true).setReturning(true);
        addRemoval(member.zone(), source, next.build());
      }
    }

    void planUnlisted(ZoneId zone, PrimarySource source) {
      if (!source.getMember().getLeaving() || source.getMember().getReturning()) {
        var next = source.toBuilder();
        next.getMemberBuilder().setLeaving(true).setReturning(false);
        addRemoval(zone, source, next.build());
      }
    }

    /// A removal that is already in progress does not count towards the limit on deletions.
    private void addRemoval(ZoneId zone, PrimarySource before, PrimarySource after) {
      (before.getMember().getLeaving() ? steps : removals)
          .add(new Step(zone, Optional.of(before), after));
    }

    private void refuse(Member member, String reason) {
      refused.add(member.zone());
      if (warnings.size() < WARNINGS_MAX) {
        warnings.add(member.zone() + " is ignored: " + reason);
      }
    }

    CatalogPlan build() {
      boolean isTooMuch =
          removals.size() > Math.max(UNCONFIRMED_REMOVALS_MAX, local.memberCount() / 10)
              && removals.size() > local.removalsAllowed();
      if (!isTooMuch) {
        steps.addAll(removals);
      }
      return new CatalogPlan(steps, isTooMuch ? removals.size() : 0, warnings, refused);
    }
  }
}

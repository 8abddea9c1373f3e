package io.swarmdns.authority.catalog;

import io.swarmdns.authority.catalog.CatalogContent.Member;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a version of a catalog changes here.
///
/// @param steps that can be made
/// @param removalsWaiting members that would be deleted, and are too many for that
/// @param warnings the first few
/// @param warningCount all of them
record CatalogPlan(List<Step> steps, int removalsWaiting, List<String> warnings, int warningCount) {
  /// So many members may always be deleted at once, and of more than ten times as many a tenth.
  static final int UNCONFIRMED_REMOVALS_MAX = 10;

  private static final int WARNINGS_MAX = 5;

  CatalogPlan {
    steps = List.copyOf(steps);
    warnings = List.copyOf(warnings);
  }

  /// The first few warnings, those of before in front.
  List<String> warnings(List<String> before) {
    return Stream.concat(before.stream(), warnings.stream())
        .distinct()
        .limit(WARNINGS_MAX)
        .toList();
  }

  /// Where a zone comes from, before and after. Another node may have changed it meanwhile: then
  /// the step is not made.
  record Step(DomainName zone, Optional<PrimarySource> before, PrimarySource after) {}

  /// What is here already.
  ///
  /// @param sources what the catalog has brought, as far as it is looked at
  /// @param memberCount all of that
  /// @param source where any zone comes from
  /// @param exists whether there is a zone of a name
  /// @param isFollowed whether a name is that of a catalog that is followed
  /// @param removalsAllowed what somebody has allowed to be deleted at once
  record LocalState(
      Map<DomainName, PrimarySource> sources,
      int memberCount,
      Function<DomainName, Optional<PrimarySource>> source,
      Predicate<DomainName> exists,
      Predicate<String> isFollowed,
      int removalsAllowed) {}

  static CatalogPlan of(
      Map<DomainName, Member> members, MemberZoneConfig config, LocalState local) {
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

  /// A plan that is being made.
  private static final class Builder {
    private final MemberZoneConfig config;
    private final LocalState local;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> removals = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private int warningCount;

    Builder(MemberZoneConfig config, LocalState local) {
      this.config = config;
      this.local = local;
    }

    void planMember(Member member) {
      var source = local.source().apply(member.zone());
      if (source.isPresent()) {
        planExisting(member, source.get());
      } else if (local.exists().test(member.zone())) {
        warn(member.zone() + " is a zone of this swarm's own, and stays so");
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
        warn(member.zone() + " comes from primaries that somebody here has named, and stays so");
      } else if (!local.isFollowed().test(owner)) {
        warn(member.zone() + " has come with " + owner + ", which is not followed any more");
      } else if (member.newOwner().filter(heir -> heir.toString().equals(owner)).isEmpty()) {
        warn(member.zone() + " belongs to " + owner + ", which does not hand it over (coo)");
      }
    }

    /// RFC 9432 §5.4: a zone begins anew when its entry has another label.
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

    void planUnlisted(DomainName zone, PrimarySource source) {
      if (!source.getMember().getLeaving() || source.getMember().getReturning()) {
        var next = source.toBuilder();
        next.getMemberBuilder().setLeaving(true).setReturning(false);
        addRemoval(zone, source, next.build());
      }
    }

    /// One that is under way already is not counted again.
    private void addRemoval(DomainName zone, PrimarySource before, PrimarySource after) {
      (before.getMember().getLeaving() ? steps : removals)
          .add(new Step(zone, Optional.of(before), after));
    }

    private void warn(String text) {
      warningCount++;
      if (warnings.size() < WARNINGS_MAX) {
        warnings.add(text);
      }
    }

    CatalogPlan build() {
      boolean isTooMuch =
          removals.size() > Math.max(UNCONFIRMED_REMOVALS_MAX, local.memberCount() / 10)
              && removals.size() > local.removalsAllowed();
      if (!isTooMuch) {
        steps.addAll(removals);
      }
      return new CatalogPlan(steps, isTooMuch ? removals.size() : 0, warnings, warningCount);
    }
  }
}

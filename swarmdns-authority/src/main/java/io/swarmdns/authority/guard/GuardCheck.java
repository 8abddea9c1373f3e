package io.swarmdns.authority.guard;

import io.swarmdns.authority.settings.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rules of the guards, for one change of one zone. Previews and the leader both use them.
///
/// @param earlier the zone's recent deletions before this change
public record GuardCheck(
    Protection protection, GuardedAuthor author, RecentDeletions earlier, long nowMillis) {
  /// The number of RRsets that a refusal names.
  static final int NAMED_MAX = 5;

  private static final int DELETIONS_ALLOWED = 10;
  private static final int PERCENT_ALLOWED = 30;

  public GuardCheck {
    earlier = earlier.at(nowMillis);
  }

  public boolean applies(Guard guard) {
    return author.isSubjectTo(guard, protection)
        && !author.overrides().contains(guard)
        && protection.suspension(guard, nowMillis).isEmpty();
  }

  /// Returns the smallest number of RRsets from which a zone may lose this many more.
  long sizeThatAllows(int deleted) {
    long total = earlier.rrsets() + deleted;
    return deleted == 0 || total <= DELETIONS_ALLOWED || !applies(Guard.MASS_DELETION)
        ? 0
        : Math.ceilDiv(100 * total, PERCENT_ALLOWED) - earlier.rrsets();
  }

  /// Returns the RRsets whose usage decides about the change.
  public Set<RRsetKey> neededUsage(ChangeImpact impact) {
    return guardedLosses(impact)
        .filter(_ -> impact.losses().size() <= AnswerDiff.LOSSES_MAX)
        .map(ChangeImpact::usageKey)
        .collect(Collectors.toSet());
  }

  private Stream<AnswerEffect> guardedLosses(ChangeImpact impact) {
    return applies(Guard.IN_USE)
        ? impact.losses().stream().filter(loss -> !loss.getExempt())
        : Stream.empty();
  }

  public List<GuardRefusal> refusals(ChangeImpact impact, GuardServices.Usage usage) {
    var refusals = new ArrayList<GuardRefusal>();
    for (var guard : Guard.values()) {
      var reason =
          switch (guard) {
            case IN_USE -> inUse(impact, usage);
            case MASS_DELETION -> massDeletion(impact);
            case LOCKED ->
                Optional.of(impact.locked())
                    .filter(locks -> !locks.isEmpty())
                    .map(locks ->
                        "the change affects locked records: "
                            + named(locks.stream(), locks.size()));
          };
      reason
          .filter(_ -> applies(guard))
          .ifPresent(text ->
              refusals.add(
                  GuardRefusal.newBuilder()
                      .setGuard(guard.toString())
                      .setReason(text)
                      .setRemedy(author.remedy(guard, protection.zone()))
                      .build()));
    }
    return refusals;
  }

  private Optional<String> inUse(ChangeImpact impact, GuardServices.Usage usage) {
    if (impact.losses().size() > AnswerDiff.LOSSES_MAX) {
      return Optional.of(
          "the change removes more than "
              + AnswerDiff.LOSSES_MAX
              + " answers, which are too many to check their use");
    }
    long sinceMillis = Math.max(0, nowMillis - protection.inUsePeriod().toMillis());
    var used =
        guardedLosses(impact)
            .map(loss -> ChangeImpact.withUsage(loss, usage))
            .filter(loss -> loss.getUsage().getLastQueryMillis() > sinceMillis)
            .sorted(Comparator.comparing(AnswerEffect::getUsage, EffectText.BUSIEST_FIRST))
            .toList();
    return used.isEmpty()
        ? Optional.empty()
        : Optional.of(
            named(used.stream().map(loss -> EffectText.of(loss, nowMillis)), used.size()));
  }

  private Optional<String> massDeletion(ChangeImpact impact) {
    if (impact.zoneRRsets() >= sizeThatAllows(impact.deleted())) {
      return Optional.empty();
    }
    long before = earlier.rrsets();
    var subject =
        before == 0
            ? "the change deletes"
            : "this change and those of the last "
                + EffectText.duration(RecentDeletions.WINDOW)
                + " delete";
    return Optional.of(
        "%s %d of the zone's %d RRsets, which is more than %d %%%s"
            .formatted(
                subject,
                before + impact.deleted(),
                before + impact.zoneRRsets(),
                PERCENT_ALLOWED,
                impact.examples().isEmpty()
                    ? ""
                    : ": " + named(impact.examples().stream(), impact.deleted())));
  }

  private static String named(Stream<String> items, int count) {
    return items.limit(NAMED_MAX).collect(Collectors.joining("; "))
        + (count > NAMED_MAX ? "; and " + (count - NAMED_MAX) + " more" : "");
  }

  /// Returns the risks of a change that the guard in-use has allowed; empty if there are none.
  public String warning(ChangeImpact impact, GuardServices.Usage usage) {
    var unobserved =
        Stream.of(usage.missingNodes())
            .filter(nodes -> !nodes.isEmpty())
            .map(nodes ->
                "the guard in-use had no statistics from %s, so the removed answers may still be queried there"
                    .formatted(String.join(", ", nodes)));
    var hidden =
        impact.losses().stream()
            .filter(loss ->
                applies(Guard.IN_USE)
                    && loss.getExempt()
                    && !loss.getWildcard().isEmpty()
                    && List.of("A", "CNAME").contains(loss.getType())
                    && !ZoneAnswers.isUnderscored(DomainName.parse(loss.getName())))
            .limit(NAMED_MAX)
            .map(loss ->
                EffectText.of(loss, nowMillis) + " (give the name its own records if it is used)");
    return Stream.concat(unobserved, hidden).collect(Collectors.joining("; "));
  }
}

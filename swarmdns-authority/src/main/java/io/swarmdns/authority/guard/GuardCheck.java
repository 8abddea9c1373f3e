package io.swarmdns.authority.guard;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.GuardServices;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rules of the guards, for one change of one zone. Previews and the leader both use them.
///
/// @param earlier the zone's recent deletions before this change
public record GuardCheck(
    Protection protection, GuardedAuthor author, RecentDeletions earlier, long nowMillis) {
  /// The number of RRsets that a refusal names.
  static final int NAMED_MAX = 5;

  public static final String PAUSE_REASON =
      "the key can delete no RRset for one minute after a refused mass deletion";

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
  long sizeThatAllows(int deleted, long missing) {
    long total = missing + deleted;
    return deleted == 0 || total <= DELETIONS_ALLOWED || !applies(Guard.MASS_DELETION)
        ? 0
        : Math.ceilDiv(100 * total, PERCENT_ALLOWED) - missing;
  }

  /// Returns the RRsets whose usage decides about the change.
  public Set<RRsetKey> neededUsage(ChangeImpact impact) {
    return guardedLosses(impact)
        .filter(_ -> impact.losses().size() <= AnswerDiff.LOSSES_MAX)
        .map(ChangeImpact::usageKey)
        .collect(Collectors.toSet());
  }

  /// Returns the RRsets that must be assessed before a decision.
  public Set<RRsetKey> openQuestions(ChangeImpact impact) {
    var all = new HashSet<>(neededUsage(impact));
    impact.possiblyBroken().forEach(all::add);
    return all;
  }

  /// Returns the refusal of a change by a key whose mass deletion has just been refused.
  public Optional<GuardRefusal> refusalDuringPause(ChangeImpact impact) {
    return impact.deletions().any() && applies(Guard.MASS_DELETION)
        ? Optional.of(refusal(Guard.MASS_DELETION, PAUSE_REASON))
        : Optional.empty();
  }

  /// Returns the refusal of a change by a key that keeps repeating a refused mass deletion, which
  /// would otherwise succeed in parts as the earlier deletions leave the window.
  public Optional<GuardRefusal> refusalOfRetry(ChangeImpact impact) {
    return impact.deletions().count() > DELETIONS_ALLOWED && applies(Guard.MASS_DELETION)
        ? Optional.of(
            refusal(
                Guard.MASS_DELETION,
                "the change deletes %d RRsets within %s of the key's last refused mass deletion"
                    .formatted(
                        impact.deletions().count(), EffectText.duration(RecentDeletions.WINDOW))))
        : Optional.empty();
  }

  private GuardRefusal refusal(Guard guard, String reason) {
    return GuardRefusal.newBuilder()
        .setGuard(guard.toString())
        .setReason(reason)
        .setRemedy(author.remedy(guard, protection.zone()))
        .build();
  }

  /// @param rrsets the RRsets that the reason names, in the form of [Protection#lock]
  private GuardRefusal refusal(Guard guard, String reason, List<String> rrsets) {
    var refusal = refusal(guard, reason).toBuilder();
    if (!rrsets.isEmpty()) {
      int space = rrsets.getFirst().lastIndexOf(' ');
      refusal
          .setOwner(rrsets.getFirst().substring(0, space))
          .setType(rrsets.getFirst().substring(space + 1));
    }
    return refusal.build();
  }

  private Stream<AnswerEffect> guardedLosses(ChangeImpact impact) {
    return applies(Guard.IN_USE)
        ? impact.losses().stream().filter(loss -> !loss.getExempt())
        : Stream.empty();
  }

  public List<GuardRefusal> refusals(ChangeImpact impact, GuardServices.Usage usage) {
    return Guard.OF_PROTECTION.stream()
        .filter(this::applies)
        .flatMap(guard -> refusal(guard, impact, usage).stream())
        .toList();
  }

  private Optional<GuardRefusal> refusal(
      Guard guard, ChangeImpact impact, GuardServices.Usage usage) {
    return switch (guard) {
      case IN_USE -> inUse(impact, usage);
      case MASS_DELETION ->
          massDeletion(impact.deletions())
              .map(reason -> refusal(guard, reason, impact.deletions().examples()));
      case LOCKED ->
          Optional.of(impact.locked())
              .filter(locks -> !locks.isEmpty())
              .map(locks ->
                  refusal(
                      guard,
                      "the change affects locked records: " + named(locks.stream(), locks.size()),
                      locks));
      case LOSS, EXPOSURE, OUTAGE, GUESS -> Optional.empty();
    };
  }

  private Optional<GuardRefusal> inUse(ChangeImpact impact, GuardServices.Usage usage) {
    if (impact.losses().size() > AnswerDiff.LOSSES_MAX) {
      return Optional.of(
          refusal(
              Guard.IN_USE,
              "the change removes more than "
                  + AnswerDiff.LOSSES_MAX
                  + " answers, which are too many to check their use"));
    }
    long sinceMillis = Math.max(0, nowMillis - protection.inUsePeriod().toMillis());
    var used =
        guardedLosses(impact)
            .map(loss -> ChangeImpact.withUsage(loss, usage))
            .filter(loss ->
                loss.getUsage().getLastQueryMillis() > sinceMillis
                    || !loss.getUsage().getNeededBy().isEmpty())
            .sorted(Comparator.comparing(AnswerEffect::getUsage, EffectText.BUSIEST_FIRST))
            .toList();
    var reason = named(used.stream().map(loss -> EffectText.of(loss, nowMillis)), used.size());
    return used.stream()
        .findFirst()
        .map(first ->
            refusal(Guard.IN_USE, reason).toBuilder()
                .setOwner(first.getName())
                .setType(first.getType())
                .build());
  }

  private Optional<String> massDeletion(ChangeImpact.Deletions deletions) {
    if (deletions.present() >= sizeThatAllows(deletions.count(), deletions.missing())) {
      return Optional.empty();
    }
    long before = deletions.missing();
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
                before + deletions.count(),
                before + deletions.present(),
                PERCENT_ALLOWED,
                deletions.examples().isEmpty()
                    ? ""
                    : ": " + named(deletions.examples().stream(), deletions.count())));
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
    var inOtherZones =
        impact.losses().stream()
            .filter(loss ->
                loss.getExempt()
                    && loss.getOutcome() == AnswerEffect.Outcome.BROKEN
                    && loss.getType().equals("TXT"))
            .limit(NAMED_MAX)
            .map(loss -> EffectText.of(loss, nowMillis));
    var limits =
        impact.limits().stream().map(limit -> "the guard in-use may have missed a use: " + limit);
    return Stream.of(unobserved, limits, hidden, inOtherZones)
        .flatMap(Function.identity())
        .collect(Collectors.joining("; "));
  }
}

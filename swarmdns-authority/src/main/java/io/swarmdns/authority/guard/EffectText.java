package io.swarmdns.authority.guard;

import io.swarmdns.proto.AnswerEffect;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetUsage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.stream.Collectors;

/// Describes the effects of a change for people.
public final class EffectText {
  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  /// Orders usage from the busiest to the unused.
  public static final Comparator<RRsetUsage> BUSIEST_FIRST =
      Comparator.comparingDouble(RRsetUsage::getQueriesPerMinute)
          .thenComparingLong(RRsetUsage::getLastQueryMillis)
          .reversed();

  private EffectText() {}

  public static String of(AnswerEffect effect, long nowMillis) {
    var text =
        new StringBuilder(
            effect.getName() + " " + effect.getType() + " " + outcome(effect.getOutcome()));
    if (!effect.getError().isEmpty()) {
      text.append(", because ").append(effect.getError());
    }
    if (!effect.getTarget().isEmpty()) {
      text.append(" at its target ").append(effect.getTarget());
    }
    if (!effect.getWildcard().isEmpty()) {
      text.append(", because it no longer matches ").append(effect.getWildcard());
    }
    if (effect.hasUsage()) {
      text.append(effect.getWildcard().isEmpty() ? ": " : "; the whole wildcard: ")
          .append(usage(effect.getUsage(), nowMillis));
    }
    if (effect.getReferencesCount() > 0) {
      text.append(
          effect.getReferencesList().stream()
              .map(EffectText::of)
              .distinct()
              .collect(
                  Collectors.joining(
                      ", ",
                      "; ",
                      effect.getReferencesCount() == 1 ? " points to it" : " point to it")));
    }
    return text.toString();
  }

  /// Names a referring record, with its time if a timed change will write it.
  public static String of(NameReference reference) {
    var text = reference.getOwner() + " " + reference.getType();
    return reference.getTimedChange().isEmpty()
        ? text
        : "%s (from %s on, by timed change %s)"
            .formatted(
                text,
                Instant.ofEpochMilli(reference.getDueMillis()).truncatedTo(ChronoUnit.SECONDS),
                reference.getTimedChange());
  }

  private static String outcome(AnswerEffect.Outcome outcome) {
    return switch (outcome) {
      case ADDED -> "is new";
      case CHANGED, OUTCOME_UNSPECIFIED, UNRECOGNIZED -> "changes";
      case NXDOMAIN, NODATA -> "becomes " + outcome;
      case REFERRAL -> "is hidden by a delegation";
      case WILDCARD -> "gets other data from a wildcard";
      case NO_GLUE -> "is no longer served as glue";
      case BROKEN -> "breaks";
      case NO_ZONE -> "is no longer served from this zone";
    };
  }

  public static String usage(RRsetUsage usage, long nowMillis) {
    if (!usage.getNeededBy().isEmpty()) {
      return "needed by " + usage.getNeededBy();
    }
    if (usage.getLastQueryMillis() == 0) {
      return "no query observed";
    }
    long rate = Math.round(usage.getQueriesPerMinute());
    return (rate > 1 ? rate + " queries a minute, last " : "last queried ")
        + duration(Duration.ofMillis(Math.max(0, nowMillis - usage.getLastQueryMillis())))
        + " ago";
  }

  public static String duration(Duration duration) {
    long seconds = duration.toSeconds();
    if (seconds < 2 * MINUTE) {
      return seconds + " s";
    }
    if (seconds < 2 * HOUR) {
      return seconds / MINUTE + " minutes";
    }
    return seconds < 2 * DAY ? seconds / HOUR + " hours" : seconds / DAY + " days";
  }

  public static Instant time(long millis) {
    return Instant.ofEpochSecond(millis / 1_000);
  }
}

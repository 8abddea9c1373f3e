package io.swarmdns.authority.edit;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.state.RecentDeletions;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The keys whose mass deletion in a zone has just been refused. A controller continues with its
/// next batch, which could remove the ownership records of the names that stay, and then retries
/// indefinitely. Confined to the [Editor]'s serial executor.
final class DeletionPauses {
  private static final Duration LENGTH = Duration.ofMinutes(1);

  /// The time of each key's last refused mass deletion, oldest first.
  private final SequencedMap<Key, Long> startMillis = new LinkedHashMap<>();

  private record Key(ZoneId zone, String tsigKey, String apiKey) {}

  /// Adds a refusal if the key is paused. Only a mass deletion starts or extends a pause.
  List<GuardRefusal> apply(
      String author, GuardCheck check, ChangeImpact impact, List<GuardRefusal> refusals) {
    var key = new Key(check.protection().zone(), check.author().tsigKey(), check.author().apiKey());
    if (key.tsigKey().isEmpty() && key.apiKey().isEmpty()) {
      return refusals;
    }
    while (!startMillis.isEmpty()
        && !isWithin(RecentDeletions.WINDOW, startMillis.firstEntry().getValue(), check)) {
      startMillis.pollFirstEntry();
    }
    if (!check.applies(Guard.MASS_DELETION)) {
      startMillis.remove(key);
      return refusals;
    }
    if (refusals.stream()
        .anyMatch(refusal -> Guard.parse(refusal.getGuard()) == Guard.MASS_DELETION)) {
      startMillis.putLast(key, check.nowMillis());
      return refusals;
    }
    var start =
        Optional.ofNullable(startMillis.get(key))
            .or(() -> storedStartMillis(author, check))
            .filter(millis -> isWithin(RecentDeletions.WINDOW, millis, check));
    var refusal = start.flatMap(_ -> check.refusalOfRetry(impact));
    if (refusal.isPresent()) {
      startMillis.putLast(key, check.nowMillis());
    } else if (start.filter(millis -> isWithin(LENGTH, millis, check)).isPresent()) {
      refusal = check.refusalDuringPause(impact);
    }
    return Stream.concat(refusals.stream(), refusal.stream()).toList();
  }

  private static boolean isWithin(Duration period, long millis, GuardCheck check) {
    return Math.abs(check.nowMillis() - millis) < period.toMillis();
  }

  /// A new leader continues the pause from the alert that its predecessor has stored.
  private static Optional<Long> storedStartMillis(String author, GuardCheck check) {
    var protection = check.protection();
    return protection
        .settings()
        .get(Kind.GUARD_REFUSAL, Protection.eventName(protection.zone(), Guard.MASS_DELETION))
        .map(Setting::getGuardEvent)
        .filter(event ->
            event.getAuthor().equals(author)
                && !event.getText().startsWith(GuardCheck.PAUSE_REASON))
        .map(GuardEvent::getTimeMillis);
  }
}

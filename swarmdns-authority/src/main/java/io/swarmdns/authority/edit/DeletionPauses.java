package io.swarmdns.authority.edit;

import io.swarmdns.authority.guard.ChangeImpact;
import io.swarmdns.authority.guard.GuardCheck;
import io.swarmdns.authority.settings.Guard;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.proto.GuardRefusal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The keys that may delete nothing in a zone, because their mass deletion has just been refused. A
/// controller continues with its next batch, which could remove the ownership records of the names
/// that stay. Confined to the [Editor]'s serial executor.
final class DeletionPauses {
  private static final Duration LENGTH = Duration.ofMinutes(1);

  /// The starts of the pauses, oldest first.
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
        && Math.abs(check.nowMillis() - startMillis.firstEntry().getValue()) >= LENGTH.toMillis()) {
      startMillis.pollFirstEntry();
    }
    if (refusals.stream()
        .anyMatch(refusal -> Guard.parse(refusal.getGuard()) == Guard.MASS_DELETION)) {
      startMillis.putLast(key, check.nowMillis());
      return refusals;
    }
    return startMillis.containsKey(key) || hasStoredRefusal(author, check)
        ? Stream.concat(refusals.stream(), check.refusalDuringPause(impact).stream()).toList()
        : refusals;
  }

  /// A new leader continues the pause from the alert that its predecessor has stored.
  private static boolean hasStoredRefusal(String author, GuardCheck check) {
    var protection = check.protection();
    return protection
        .settings()
        .get(Kind.GUARD_REFUSAL, Protection.eventName(protection.zone(), Guard.MASS_DELETION))
        .map(Setting::getGuardEvent)
        .filter(event ->
            event.getAuthor().equals(author)
                && !event.getText().startsWith(GuardCheck.PAUSE_REASON))
        .filter(event -> Math.abs(check.nowMillis() - event.getTimeMillis()) < LENGTH.toMillis())
        .isPresent();
  }
}

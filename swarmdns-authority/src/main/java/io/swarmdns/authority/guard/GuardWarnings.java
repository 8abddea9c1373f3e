package io.swarmdns.authority.guard;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

/// The warnings about refused changes, held transfers and suspended guards.
public record GuardWarnings(Settings settings, long nowMillis) {
  private static final Duration REFUSAL_SHOWN = Duration.ofHours(1);

  public Stream<Problem> all() {
    var suspended =
        settings.all(Kind.GUARD_SUSPENSION).stream()
            .filter(each -> each.getGuardEvent().getTimeMillis() > nowMillis)
            .map(each ->
                problem(
                    ProblemKind.GUARD_SUSPENDED, zone(each), Protection.describeSuspension(each)));
    return Stream.of(heldTransfers(), refusals(), suspended).flatMap(Function.identity());
  }

  public Stream<Problem> refusals() {
    return settings.all(Kind.GUARD_REFUSAL).stream()
        .filter(each -> nowMillis - each.getGuardEvent().getTimeMillis() < REFUSAL_SHOWN.toMillis())
        .filter(each ->
            Protection.of(settings, zone(each)).hasGuards()
                && settings.primaryContact(zone(each)).filter(PrimaryContact::getHeld).isEmpty())
        .map(each -> problem(ProblemKind.GUARD_REFUSAL, zone(each), ofRefusal(each)));
  }

  public Stream<Problem> heldTransfers() {
    return settings.all(Kind.PRIMARY_CONTACT).stream()
        .filter(each -> each.getPrimaryContact().getHeld())
        .map(each ->
            problem(
                ProblemKind.TRANSFER_HELD,
                ZoneId.parse(each.getKey().getName()),
                "zone %s keeps its last version, because %s"
                    .formatted(each.getKey().getName(), each.getPrimaryContact().getFailure())));
  }

  public static String ofRefusal(Setting setting) {
    var event = setting.getGuardEvent();
    return "the guard %s of zone %s refused a change by %s at %s: %s"
        .formatted(
            event.getGuard(),
            zone(setting),
            event.getAuthor(),
            EffectText.time(event.getTimeMillis()),
            event.getText());
  }

  private static Problem problem(ProblemKind kind, ZoneId zone, String message) {
    return new Problem(kind, message).inZone(zone);
  }

  private static ZoneId zone(Setting event) {
    return ZoneId.parse(Protection.zoneOfEvent(event.getKey()));
  }
}

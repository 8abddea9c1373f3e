package io.swarmdns.authority.settings;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/// The zones that `swarmctl apply` has begun to create or publish. Until they are configured,
/// UPDATE, NOTIFY and transfers for them are refused, because such a request could reach a more
/// public zone or bypass a restriction.
public record ZoneReservations(Settings settings) {
  /// After this time, the run is probably abandoned.
  private static final Duration USUAL_MAX = Duration.ofMinutes(5);

  public static SettingKey key(ZoneId zone) {
    return Settings.key(Kind.RESERVED_ZONE, zone.toString());
  }

  public boolean contains(ZoneId zone) {
    return settings.get(Kind.RESERVED_ZONE, zone).isPresent();
  }

  /// Explains a refusal, and names the remedies.
  public static String reason(ZoneId zone) {
    return reserved(zone).text();
  }

  private static Problem reserved(ZoneId zone) {
    return new Problem(
            ProblemKind.ZONE_RESERVED,
            "zone " + zone + " is reserved until swarmctl apply has configured it",
            Remedy.of(
                "Repeat an interrupted run, or give it up with: ",
                ShellCommand.of("swarmctl zone unreserve", zone)))
        .inZone(zone);
  }

  /// Reports the abandoned reservations.
  public Stream<Problem> warnings(long nowMillis) {
    return settings.all(Kind.RESERVED_ZONE).stream()
        .filter(each -> nowMillis - each.getReservedZone().getSinceMillis() > USUAL_MAX.toMillis())
        .map(ZoneReservations::warning);
  }

  private static Problem warning(Setting setting) {
    var reserved = reserved(ZoneId.parse(setting.getKey().getName()));
    var reservation = setting.getReservedZone();
    return reserved.withMessage(
        "updates and transfers have been refused since the run by %s at %s: %s"
            .formatted(
                reservation.getAuthor(),
                Instant.ofEpochSecond(reservation.getSinceMillis() / 1_000),
                reserved.message()));
  }
}

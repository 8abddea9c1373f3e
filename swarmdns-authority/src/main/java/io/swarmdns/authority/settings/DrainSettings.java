package io.swarmdns.authority.settings;

import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.TargetDrain;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.steer.Drains;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Looks up and describes the drains of pools and targets.
public final class DrainSettings {
  private static final SettingsLookup<Drains> DRAINS =
      new SettingsLookup<>(
          Kind.TARGET_DRAIN, all -> index(all.stream().map(Setting::getTargetDrain).toList()));

  private DrainSettings() {}

  public static List<TargetDrain> all(Settings settings) {
    return settings.all(Kind.TARGET_DRAIN).stream().map(Setting::getTargetDrain).toList();
  }

  public static Drains of(Settings settings) {
    return settings.lookup(DRAINS);
  }

  public static Drains index(List<TargetDrain> drains) {
    return new Drains(
        scopes(drains, TargetDrain::getPool), scopes(drains, TargetDrain::getAddress));
  }

  private static Map<String, Set<String>> scopes(
      List<TargetDrain> drains, Function<TargetDrain, String> subject) {
    return drains.stream()
        .filter(drain -> !subject.apply(drain).isEmpty())
        .collect(
            Collectors.groupingBy(
                subject, Collectors.mapping(TargetDrain::getZone, Collectors.toSet())));
  }

  public static SettingKey key(TargetDrain drain) {
    return SteeringSettings.key(
        Kind.TARGET_DRAIN,
        drain.getZone(),
        drain.getPool().isEmpty() ? drain.getAddress() : "pool:" + drain.getPool());
  }

  /// Returns the name of the pool, or the address.
  public static String name(TargetDrain drain) {
    return drain.getPool() + drain.getAddress();
  }

  public static String subject(TargetDrain drain) {
    return (drain.getZone().isEmpty() ? "" : "zone " + drain.getZone() + ": ")
        + (drain.getPool().isEmpty() ? "target " : "pool ")
        + name(drain);
  }

  public static String describe(TargetDrain drain) {
    return "%s was drained%s by %s at %s%s (%s)"
        .formatted(
            subject(drain),
            drain.getNode().isEmpty() ? "" : " only at node " + drain.getNode(),
            drain.getAuthor(),
            time(drain.getSinceMillis()),
            drain.getUntilMillis() == 0 ? "" : " until " + time(drain.getUntilMillis()),
            drain.getReason());
  }

  private static Instant time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
  }

  public static ShellCommand undrainCommand(TargetDrain drain) {
    var command = ShellCommand.of("swarmctl pool undrain", name(drain));
    if (!drain.getZone().isEmpty()) {
      command = command.with("--zone", drain.getZone());
    }
    return drain.getNode().isEmpty() ? command : command.with("--this-node");
  }
}

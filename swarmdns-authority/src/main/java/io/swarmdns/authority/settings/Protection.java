package io.swarmdns.authority.settings;

import io.swarmdns.authority.finding.Guard;
import io.swarmdns.proto.GuardEvent;
import io.swarmdns.proto.ProtectionStatus;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.RecordTypes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The settings of one zone's change guards.
///
/// @param own the zone's setting, which is empty if the zone has none
public record Protection(Settings settings, ZoneId zone, ZoneProtection own) {
  private static final Duration IN_USE_DEFAULT = Duration.ofDays(7);

  public static Protection of(Settings settings, ZoneId zone) {
    return new Protection(
        settings,
        zone,
        settings
            .get(Kind.ZONE_PROTECTION, zone)
            .orElse(Setting.getDefaultInstance())
            .getZoneProtection());
  }

  /// Whether the guards in-use and mass-deletion are enabled.
  public boolean isEnabled() {
    return own.hasProtect() ? own.getProtect() : settings.zoneDefaults().getProtect();
  }

  public boolean hasGuards() {
    return own.getLocksCount() > 0 || isEnabled();
  }

  public Duration inUsePeriod() {
    return own.getInUseSeconds() == 0 ? IN_USE_DEFAULT : Duration.ofSeconds(own.getInUseSeconds());
  }

  /// Returns the text that stands for an RRset in the list of locks.
  public static String lock(DomainName owner, int type) {
    return owner + " " + RecordTypes.name(type);
  }

  public boolean isLocked(DomainName owner, int type) {
    return own.getLocksCount() > 0
        && Collections.binarySearch(own.getLocksList(), lock(owner, type)) >= 0;
  }

  public Optional<GuardEvent> suspension(Guard guard, long nowMillis) {
    return settings
        .get(Kind.GUARD_SUSPENSION, eventName(zone, guard))
        .map(Setting::getGuardEvent)
        .filter(event -> event.getTimeMillis() > nowMillis);
  }

  public ProtectionStatus.Builder status(long nowMillis) {
    var status =
        ProtectionStatus.newBuilder()
            .setProtection(
                own.toBuilder()
                    .setProtect(isEnabled())
                    .setInUseSeconds((int) inUsePeriod().toSeconds()));
    Guard.OF_PROTECTION.stream()
        .flatMap(guard -> suspension(guard, nowMillis).stream())
        .forEach(status::addSuspensions);
    return status;
  }

  public static String eventName(ZoneId zone, Guard guard) {
    return zone + " " + guard;
  }

  public static String zoneOfEvent(SettingKey key) {
    return key.getName().substring(0, Math.max(0, key.getName().lastIndexOf(' ')));
  }

  public static String describeSuspension(Setting setting) {
    var event = setting.getGuardEvent();
    return "zone %s has its guard %s suspended until %s"
        .formatted(
            zoneOfEvent(setting.getKey()),
            event.getGuard(),
            Instant.ofEpochSecond(event.getTimeMillis() / 1_000));
  }

  static String describeChange(Optional<Setting> old, Setting setting) {
    var before = facts(old.orElse(Setting.getDefaultInstance()).getZoneProtection());
    var after = facts(setting.getZoneProtection());
    return SettingTexts.zone(
        setting,
        Stream.concat(
                after.stream().filter(fact -> !before.contains(fact)).map(fact -> "now " + fact),
                before.stream()
                    .filter(fact -> !after.contains(fact))
                    .map(fact -> "no longer " + fact))
            .collect(Collectors.joining("; ")));
  }

  private static Set<String> facts(ZoneProtection protection) {
    var facts = new LinkedHashSet<String>();
    if (protection.hasProtect()) {
      facts.add(protection.getProtect() ? "has protection enabled" : "has protection disabled");
    }
    if (protection.getInUseSeconds() > 0) {
      facts.add("has an in-use period of " + protection.getInUseSeconds() + " s");
    }
    protection.getExemptKeysList().forEach(key -> facts.add("exempts TSIG key " + key));
    protection.getExemptApiKeysList().forEach(key -> facts.add("exempts API key " + key));
    protection
        .getControllerKeysList()
        .forEach(key -> facts.add("exempts TSIG key " + key + " from in-use"));
    protection
        .getControllerApiKeysList()
        .forEach(key -> facts.add("exempts API key " + key + " from in-use"));
    protection.getLocksList().forEach(rrset -> facts.add("locks " + rrset));
    return facts;
  }
}

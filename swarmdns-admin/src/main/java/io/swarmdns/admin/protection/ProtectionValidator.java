package io.swarmdns.admin.protection;

import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Protection;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.stats.Resolution;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.ZoneProtection;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.SigningPlan;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/// Validates and normalizes the protection of a zone, for commands and for settings files.
public record ProtectionValidator(Settings settings, ZoneId zone) {
  private static final int ENTRIES_MAX = 1_000;

  /// The accuracy of the last-query times.
  private static final int IN_USE_SECONDS_MIN = 10;

  public Setting.Builder setting(ZoneProtection wanted) {
    int seconds = wanted.getInUseSeconds();
    if (seconds != 0
        && (seconds < IN_USE_SECONDS_MIN || seconds > Resolution.RETENTION.toSeconds())) {
      throw Arguments.invalid(
          "the in-use period must be between %ds and %dd"
              .formatted(IN_USE_SECONDS_MIN, Resolution.RETENTION.toDays()));
    }
    int controllers = wanted.getControllerKeysCount() + wanted.getControllerApiKeysCount();
    if (controllers
            + wanted.getLocksCount()
            + wanted.getExemptKeysCount()
            + wanted.getExemptApiKeysCount()
        > ENTRIES_MAX) {
      throw Arguments.invalid("a zone can have at most " + ENTRIES_MAX + " locks and exempt keys");
    }
    var checked =
        wanted.toBuilder()
            .clearLocks()
            .addAllLocks(sorted(wanted.getLocksList(), this::lock))
            .clearExemptKeys()
            .addAllExemptKeys(sorted(wanted.getExemptKeysList(), this::tsigKey))
            .clearExemptApiKeys()
            .addAllExemptApiKeys(sorted(wanted.getExemptApiKeysList(), Arguments::name))
            .clearControllerKeys()
            .addAllControllerKeys(sorted(wanted.getControllerKeysList(), this::tsigKey))
            .clearControllerApiKeys()
            .addAllControllerApiKeys(sorted(wanted.getControllerApiKeysList(), Arguments::name));
    return SettingsChanges.setting(Kind.ZONE_PROTECTION, zone.toString())
        .setZoneProtection(checked);
  }

  private String tsigKey(String name) {
    return Arguments.tsigKey(settings, name).getKey().getName();
  }

  private static List<String> sorted(List<String> texts, UnaryOperator<String> normalize) {
    return texts.stream().map(normalize).distinct().sorted().toList();
  }

  /// One RRset, or all RRsets of a name.
  record Selection(DomainName owner, OptionalInt type) {
    boolean includes(String lock) {
      return type.isPresent()
          ? lock.equals(Protection.lock(owner, type.getAsInt()))
          : lock.startsWith(owner + " ");
    }
  }

  Selection selection(String text) {
    var words = text.strip().split("\\s+", 2);
    var owner = Arguments.owner(words[0], zone.origin());
    if (!owner.isAtOrBelow(zone.origin())) {
      throw Arguments.invalid(owner + " is outside zone " + zone);
    }
    if (zone.origin().labelCount() > 1
        && ("." + owner).endsWith("." + zone.origin() + zone.origin())) {
      throw Arguments.invalid(
          "the lock '%s' repeats the zone's name; add the final dot"
              .formatted(Arguments.printable(text)));
    }
    return new Selection(
        owner, words.length == 1 ? OptionalInt.empty() : OptionalInt.of(Arguments.type(words[1])));
  }

  boolean isLockable(DomainName owner, int type) {
    return type != RrType.SOA
        && !RecordTypes.isMeta(type)
        && !SigningPlan.isOurs(type, owner.equals(zone.origin()));
  }

  String lock(String text) {
    var selection = selection(text);
    int type =
        selection
            .type()
            .orElseThrow(() ->
                Arguments.invalid(
                    "the lock '%s' needs a name and a type, such as 'www A'"
                        .formatted(Arguments.printable(text))));
    if (!isLockable(selection.owner(), type)) {
      throw Arguments.invalid(
          RecordTypes.name(type) + " records cannot be locked, because the cluster changes them");
    }
    return Protection.lock(selection.owner(), type);
  }
}

package io.swarmdns.authority.settings;

import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;

/// Keeps the numbers of revoked grants from being reused, so that a repeated revocation cannot
/// remove another grant. Numbers are recorded from feature level 12 on.
public final class GrantNumbers {
  private static final SettingKey KEY = Settings.key(Kind.LAST_GRANT, Settings.SINGLETON);

  private GrantNumbers() {}

  /// Returns the highest number that any grant has had.
  public static int last(Settings now) {
    return now.all(Kind.GRANT).stream()
        .mapToInt(grant -> number(grant.getKey()))
        .reduce(lastRevoked(now), Math::max);
  }

  /// Returns all grants, in the order of their numbers.
  public static List<GrantInfo> numbered(Settings now) {
    return now.all(Kind.GRANT).stream()
        .map(grant ->
            GrantInfo.newBuilder()
                .setNumber(number(grant.getKey()))
                .setGrant(grant.getGrant())
                .build())
        .sorted(Comparator.comparingInt(GrantInfo::getNumber))
        .toList();
  }

  private static int lastRevoked(Settings now) {
    return now.get(KEY.getKind(), KEY.getName()).map(Setting::getLastGrant).orElse(0);
  }

  public static int number(SettingKey grant) {
    return Integer.parseInt(grant.getName());
  }

  /// Gives the grants that a change creates the next free numbers, because other grants may have
  /// been added since the change was planned.
  public static SettingsChange.Builder renumbered(Settings now, SettingsChange planned) {
    var change = planned.toBuilder();
    var numbers = new HashMap<SettingKey, SettingKey>();
    int last = last(now);
    for (int i = 0; i < planned.getAbsentCount(); i++) {
      if (planned.getAbsent(i).getKind() == Kind.GRANT) {
        change.setAbsent(i, Settings.key(Kind.GRANT, Integer.toString(++last)));
        numbers.put(planned.getAbsent(i), change.getAbsent(i));
      }
    }
    for (var setting : change.getSetBuilderList()) {
      setting.setKey(numbers.getOrDefault(setting.getKey(), setting.getKey()));
    }
    return change;
  }

  /// Extends a change that revokes grants, so that it records their highest number. A change that
  /// adds or revokes grants then conflicts with a concurrent revocation.
  public static SettingsChange.Builder recording(Settings now, SettingsChange.Builder change) {
    int revoked =
        change.getRemoveList().stream()
            .filter(key -> key.getKind() == Kind.GRANT)
            .mapToInt(GrantNumbers::number)
            .max()
            .orElse(0);
    boolean concernsGrants =
        revoked > 0 || change.getSetList().stream().anyMatch(Setting::hasGrant);
    if (!concernsGrants) {
      return change;
    }
    var recording = change.clone();
    now.get(KEY.getKind(), KEY.getName())
        .ifPresentOrElse(recording::addExpected, () -> recording.addAbsent(KEY));
    return revoked > lastRevoked(now)
        ? recording.addSet(Setting.newBuilder().setKey(KEY).setLastGrant(revoked))
        : recording;
  }
}

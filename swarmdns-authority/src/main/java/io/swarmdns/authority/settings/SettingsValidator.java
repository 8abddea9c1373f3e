package io.swarmdns.authority.settings;

import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import java.util.Locale;
import java.util.Optional;

/// Checks the preconditions and limits of a settings change, with the same result on every node.
public final class SettingsValidator {
  static final int NAME_LENGTH_MAX = 255;

  private SettingsValidator() {}

  /// Returns the reason for rejecting the change, or empty if the change can be applied.
  public static Optional<String> rejection(Settings settings, SettingsChange change) {
    var byKey = settings.byKey();
    for (var expected : change.getExpectedList()) {
      if (!expected.equals(byKey.get(expected.getKey()))) {
        return Optional.of(
            "the setting '" + text(expected.getKey()) + "' was changed by another request");
      }
    }
    for (var absent : change.getAbsentList()) {
      if (byKey.containsKey(absent)) {
        return Optional.of("the setting '" + text(absent) + "' already exists");
      }
    }
    for (var key : Settings.keys(change).toList()) {
      if (key.getName().length() > NAME_LENGTH_MAX) {
        return Optional.of(
            "the name of a setting has "
                + key.getName().length()
                + " characters, but the limit is "
                + NAME_LENGTH_MAX);
      }
      if (!SettingKinds.of(key.getKind()).isValidName.test(key.getName())) {
        return Optional.of("the setting '" + text(key) + "' has an invalid name");
      }
    }
    if (byKey.size() + change.getSetCount() > Settings.COUNT_MAX) {
      return Optional.of(
          "the change would exceed the limit of " + Settings.COUNT_MAX + " settings");
    }
    return Optional.empty();
  }

  static String text(SettingKey key) {
    String kind = key.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return key.getName().isEmpty() ? kind : kind + " " + key.getName();
  }
}

package io.swarmdns.ctl.migrate;

import io.swarmdns.system.ShellCommand;

/// A setting of the old server that the import cannot translate, and that could restrict access or
/// change answers. The import skips the affected zones or grants, unless the operator passes
/// `--ignore-setting` with the setting's name.
///
/// @param name the setting's keyword, in lower case
/// @param reason a clause that follows the name in messages, such as "restricts queries"
public record UnsupportedSetting(ConfigLocation place, String name, Effect effect, String reason) {
  /// The part of a zone's configuration that is skipped because of a setting.
  public enum Effect {
    ZONE,
    TRANSFER_GRANTS,
    UPDATE_GRANTS,
    NOTIFY_GRANTS
  }

  /// Describes a setting that is neither translated nor known to be harmless.
  public static UnsupportedSetting unknown(ConfigLocation place, String name) {
    return new UnsupportedSetting(
        place, name, Effect.ZONE, "is not translated, and could restrict access or change answers");
  }

  /// Returns the reason for skipping a zone or grant, with the remedy.
  String message() {
    return "%s %s; to import regardless, add --ignore-setting %s"
        .formatted(name, reason, ShellCommand.word(name));
  }
}

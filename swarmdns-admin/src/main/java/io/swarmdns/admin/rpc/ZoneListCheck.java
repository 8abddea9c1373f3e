package io.swarmdns.admin.rpc;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// Checks the zones of a grant, a secondary server or a catalog before they are stored.
public final class ZoneListCheck {
  private ZoneListCheck() {}

  /// Requires that the views of the zones exist. Views exist only if every node supports them.
  ///
  /// @param zones valid zone IDs
  public static void requireViews(Settings now, List<String> zones) {
    for (var text : zones) {
      var zone = ZoneId.parse(text);
      if (!zone.isInDefaultView()) {
        Arguments.existing(now, Kind.VIEW, zone.view(), "view", "view list");
      }
    }
  }
}

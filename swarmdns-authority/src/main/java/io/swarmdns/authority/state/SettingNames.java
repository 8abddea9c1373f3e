package io.swarmdns.authority.state;

import io.swarmdns.proto.SettingKey;
import io.swarmdns.zone.name.DomainName;

/// Names of settings that are read again and again, and must be what their kind's are.
final class SettingNames {
  private SettingNames() {}

  static boolean isValid(SettingKey key) {
    return switch (key.getKind()) {
      case PLACED_GROUP -> key.getName().matches("[1-9][0-9]{0,2}");
      case GRANT -> key.getName().matches("[1-9][0-9]{0,8}");
      case PLACED_ZONE, FOLLOWED_CATALOG, OFFERED_CATALOG -> isZone(key.getName());
      default -> true;
    };
  }

  private static boolean isZone(String name) {
    try {
      return DomainName.parse(name).toString().equals(name);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}

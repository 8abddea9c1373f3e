package io.swarmdns.ctl.typed;

import io.swarmdns.zone.input.NameInput;
import java.util.List;

/// Converts the names that restrict a grant or an API key.
public final class NameArguments {
  private NameArguments() {}

  /// Returns the absolute form of a name to which a grant or API key is restricted. If `zones`
  /// contains exactly one zone, the name may be relative to that zone. Otherwise the name is
  /// treated as absolute.
  public static String within(String name, List<String> zones) {
    if (zones.size() != 1) {
      return ZoneOrigins.absolute(name);
    }
    String origin = ZoneOrigins.origin(zones.getFirst());
    return NameInput.absolute(NameInput.owner(name, origin), origin);
  }
}

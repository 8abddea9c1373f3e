package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import java.util.Collection;

/// Lets tests in other packages create [Settings].
public final class TestSettings {
  private TestSettings() {}

  public static Settings of(Collection<Setting> all) {
    return Settings.of(all);
  }
}

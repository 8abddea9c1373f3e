package io.swarmdns.authority.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoredPrivacyTest {
  private static Setting privateZone(String name) {
    return Setting.newBuilder().setKey(Settings.key(SettingKey.Kind.PRIVATE_ZONE, name)).build();
  }

  @Test
  void aZoneIsRestoredAsPrivateIfItWasPrivateThenOrLater() {
    var then = Settings.of(List.of(privateZone("both."), privateZone("earlier.")));
    var newest = Settings.of(List.of(privateZone("both."), privateZone("later.")));

    assertEquals(
        List.of(privateZone("both."), privateZone("earlier."), privateZone("later.")),
        SnapshotStreams.restoredSettings(then, newest));
  }
}

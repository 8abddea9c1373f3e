package io.swarmdns.authority.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which DNSSEC keys a restore to an earlier time gives to a zone that has been deleted.
class RestoredKeysTest {
  private static Setting keys(Kind kind, long createdMillis) {
    var key = SigningKey.newBuilder().setCreatedMillis(createdMillis);
    return Setting.newBuilder()
        .setKey(Settings.key(kind, "example."))
        .setSignedZone(SignedZone.newBuilder().addKeys(key))
        .build();
  }

  private static Setting superseded(long createdMillis) {
    var setting = keys(Kind.DELETED_ZONE_KEYS, createdMillis).toBuilder();
    setting.getSignedZoneBuilder().setSuperseded(true);
    return setting.build();
  }

  private static List<Setting> restore(Setting then, Setting... newest) {
    return SnapshotStreams.restoredSettings(
        Settings.of(List.of(then)), Settings.of(List.of(newest)));
  }

  @Test
  void aZoneThatWasDeletedLaterIsSignedWithItsLastKeys() {
    var expected = List.of(keys(Kind.SIGNED_ZONE, 2));
    assertEquals(expected, restore(keys(Kind.SIGNED_ZONE, 1), keys(Kind.DELETED_ZONE_KEYS, 2)));
    assertEquals(expected, restore(keys(Kind.SIGNED_ZONE, 1), superseded(2)));
  }

  @Test
  void theKeysOfAZoneThatWasDeletedEarlierStayUnused() {
    var retained = keys(Kind.DELETED_ZONE_KEYS, 1);
    assertEquals(List.of(retained), restore(retained, superseded(1)));
    assertEquals(List.of(superseded(1)), restore(superseded(1), superseded(1)));
  }

  @Test
  void restoredSignaturesAreRemovedIfTheKeysWereDeactivatedLater() {
    var inactive = keys(Kind.SIGNED_ZONE, 1).toBuilder();
    inactive.getSignedZoneBuilder().setManual(true).setStripping(true);
    var stripping = inactive.build();
    inactive.getSignedZoneBuilder().setDormant(true);
    var dormant = inactive.build();
    assertEquals(List.of(stripping), restore(keys(Kind.SIGNED_ZONE, 1), dormant));
    assertEquals(List.of(dormant), restore(dormant, dormant));
  }

  @Test
  void theKeysOfTheNewestZoneTakePrecedence() {
    var newest = keys(Kind.SIGNED_ZONE, 2);
    assertEquals(
        List.of(newest, superseded(1)), restore(keys(Kind.SIGNED_ZONE, 1), newest, superseded(1)));
  }
}

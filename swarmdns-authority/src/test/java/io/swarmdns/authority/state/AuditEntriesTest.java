package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditEntriesTest {
  @Test
  void aChangedSettingNamesItsZoneInAField() {
    var change =
        SettingsChange.newBuilder()
            .addSet(
                MetadataEntries.setting(
                    ZoneId.parse("a.test..office"), Map.of("X-TEAM", List.of("web"))));
    var entry =
        AuditEntries.of(
                1,
                LogEntry.newBuilder().setFormat(FeatureLevel.CURRENT).build(),
                change.build(),
                Settings.EMPTY)
            .orElseThrow();
    assertEquals(
        List.of("a.test..office"),
        entry.getSettingZonesList().stream().map(AuditEntry.Owner::getOrigin).toList());
  }

  @Test
  void onlyTheDeletionOfAPlacedZoneIsCalledADeletion() {
    var id = ByteString.copyFromUtf8("id");
    assertEquals(
        "zone a.test. was deleted from placement group 2",
        removalOf(PlacedZone.newBuilder().setGroup(2)));
    assertEquals(
        "zone a.test. is in placement group 0",
        removalOf(PlacedZone.newBuilder().setMovesFrom(2).setMove(id)));
    assertEquals("", removalOf(PlacedZone.newBuilder().setGroup(2).setMaker(id)));
    assertEquals("", removalOf(PlacedZone.newBuilder().setGroup(2).setMovesTo(1).setMove(id)));
  }

  private static String removalOf(PlacedZone.Builder placed) {
    var key = Settings.key(SettingKey.Kind.PLACED_ZONE, "a.test.");
    return SettingKinds.of(key.getKind())
        .removed
        .apply(Setting.newBuilder().setKey(key).setPlacedZone(placed).build());
  }

  @Test
  void aChangedSecondaryServerNamesTheRemovedZones() {
    var setting = Setting.newBuilder().setKey(Settings.key(SettingKey.Kind.SECONDARY, "192.0.2.1"));
    var now = setting.setSecondary(Secondary.newBuilder().addZones("a.test.")).build();
    var before = setting.setSecondary(now.getSecondary().toBuilder().addZones("b.test.")).build();
    assertEquals(
        "secondary server 192.0.2.1 changed; zones a.test.; removed zones b.test.",
        SettingKinds.of(SettingKey.Kind.SECONDARY).changed.of(Optional.of(before), now));
  }
}

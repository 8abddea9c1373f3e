package io.swarmdns.authority.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostZoneNamesTest {
  @Test
  void onlyMissingInternalZonesAreMarked() {
    var lost = lostAtLevel(FeatureLevel.LOST_ZONES);

    assertEquals(
        List.of("own..lab", "private."),
        lost.newMarks().stream().map(mark -> mark.getKey().getName()).toList());
    assertEquals(Optional.empty(), lost.warning());
  }

  @Test
  void aClusterWithOlderNodesGetsAWarningInstead() {
    var lost = lostAtLevel(FeatureLevel.LOST_ZONES - 1);

    assertEquals(List.of(), lost.release().getSetList());
    assertEquals(3, lost.release().getRemoveCount());
    assertTrue(lost.warning().orElseThrow().contains("own..lab"));
  }

  private static LostZoneNames lostAtLevel(int level) {
    var settings = new ArrayList<Setting>();
    settings.add(setting(Kind.FEATURE_LEVEL, Settings.SINGLETON).setFeatureLevel(level).build());
    settings.add(ZonePrivacy.setting(ZoneId.parse("private.")));
    for (var zone : List.of("public.", "private.", "own..lab", "restored..lab")) {
      settings.add(
          setting(Kind.PLACED_ZONE, zone)
              .setPlacedZone(PlacedZone.newBuilder().setGroup(1))
              .build());
    }
    return LostZoneNames.missingFrom(Settings.of(settings), Set.of(ZoneId.parse("restored..lab")));
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }
}

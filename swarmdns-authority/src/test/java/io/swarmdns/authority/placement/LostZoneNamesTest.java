package io.swarmdns.authority.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.ZonePrivacy;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostZoneNamesTest {
  private static final List<String> LOST =
      List.of("public.test.", "private.test.", "own.test..lab");

  @Test
  void aRestoreMarksTheMissingInternalZonesOfAnOlderBackup() {
    var saved =
        olderCluster(
            placed("restored..lab", ""), placed("reserved..lab", "n1"), placed("later.", ""));
    var newest = Settings.of(List.of(ZonePrivacy.setting(ZoneId.parse("later."))));

    var marks = LostZoneNames.marksForRestore(saved, newest, Set.of(ZoneId.parse("restored..lab")));

    assertEquals(
        List.of("later.", "own.test..lab", "private.test."),
        marks.stream().map(mark -> mark.getKey().getName()).sorted().toList());
  }

  private static Settings olderCluster(Setting... others) {
    var settings = new ArrayList<>(List.of(others));
    settings.add(setting(Kind.FEATURE_LEVEL, Settings.SINGLETON).setFeatureLevel(10).build());
    settings.add(ZonePrivacy.setting(ZoneId.parse("private.test.")));
    LOST.forEach(zone -> settings.add(placed(zone, "")));
    return Settings.of(settings);
  }

  private static Setting placed(String zone, String reservedBy) {
    return setting(Kind.PLACED_ZONE, zone)
        .setPlacedZone(
            PlacedZone.newBuilder().setGroup(1).setMaker(ByteString.copyFromUtf8(reservedBy)))
        .build();
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }
}

package io.swarmdns.authority.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.DeletedZoneSerial;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeletedZoneSerialsTest {
  private static Setting deletedAt(int millis) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.DELETED_ZONE_SERIAL, "z" + millis + "."))
        .setDeletedZoneSerial(DeletedZoneSerial.newBuilder().setDeletedMillis(millis))
        .build();
  }

  @Test
  void theOldestSerialsBeyondTheLimitAreRemoved() {
    var all =
        IntStream.range(8, DeletedZoneSerials.COUNT_MAX + 10)
            .mapToObj(DeletedZoneSerialsTest::deletedAt)
            .toList();
    var settings = Settings.of(all);

    var change = new DeletedZoneSerials(settings).pruning().orElseThrow().build();

    assertEquals(
        List.of("z8.", "z9."), change.getRemoveList().stream().map(SettingKey::getName).toList());
    assertTrue(new DeletedZoneSerials(settings.with(change)).pruning().isEmpty());
  }
}

package io.swarmdns.cluster.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Rcode;

class UpdateHandlerTest {
  @Test
  void anUpdateOfAZoneWhoseHoldersAreUnreachableFailsTemporarily() {
    var store = new ZoneStore(new NameHash(5), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    var placed =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_ZONE, "placed.example."))
            .setPlacedZone(PlacedZone.newBuilder().setGroup(1));
    var entry =
        LogEntry.newBuilder()
            .setFormat(FeatureLevel.CURRENT)
            .setSettings(SettingsChange.newBuilder().addSet(placed));
    state.apply(1, 0, entry.build().toByteArray());
    var updates = new UpdateHandler(state::settings, _ -> Optional.empty());
    assertEquals(Rcode.SERVFAIL, updates.notHeld(ZoneId.ofOrigin("placed.example.")).rcode());
    assertEquals(Rcode.NOTAUTH, updates.notHeld(ZoneId.ofOrigin("other.example.")).rcode());
  }
}

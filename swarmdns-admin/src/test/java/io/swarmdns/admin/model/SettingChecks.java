package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.admin.model.ModelRRset.RRsetKey;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.TreeSet;

/// Compares the stored settings with the model.
final class SettingChecks {
  private SettingChecks() {}

  static void check(Model model, Settings settings) {
    for (var sample : SettingSamples.ALL) {
      var key = sample.setting().getKey();
      assertEquals(
          model.settings.get(key),
          settings.get(key.getKind(), key.getName()).orElse(null),
          key.getKind().name());
    }
    for (var id : Model.ZONES) {
      var zone = model.zones.getOrDefault(id, new ModelZone());
      assertEquals(
          zone.hasMetadata,
          settings.get(Kind.ZONE_METADATA, id).isPresent(),
          "the metadata of " + id);
      assertEquals(
          zone.hasOwnPool,
          new SteeringSettings(settings).resolve(Kind.POOL, id, "own").isPresent(),
          "the pool of " + id);
      assertEquals(
          zone.isSecondary,
          settings.get(Kind.PRIMARY_SOURCE, id).isPresent(),
          "the primary server of " + id);
      assertEquals(zone.protection, protection(settings, id), "the protection of " + id);
    }
  }

  private static ModelProtection protection(Settings settings, String id) {
    var stored =
        settings
            .get(Kind.ZONE_PROTECTION, id)
            .orElse(Setting.getDefaultInstance())
            .getZoneProtection();
    var locks = new TreeSet<RRsetKey>();
    for (var lock : stored.getLocksList()) {
      var words = lock.split(" ", -1);
      locks.add(new RRsetKey(words[0].replace("." + Model.origin(id), ""), words[1]));
    }
    var suspended = new TreeSet<>(ModelProtection.GUARDS);
    suspended.removeIf(guard -> settings.get(Kind.GUARD_SUSPENSION, id + " " + guard).isEmpty());
    return new ModelProtection(stored.getProtect(), locks, suspended);
  }
}

package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.SettingKind;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.SettingsChange;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the stored settings after `swarmctl export` and `apply`. A comparison of two exports
/// cannot find a field that the export omits.
class SettingsRoundTripTest {
  @ParameterizedTest
  @EnumSource
  void everyDeclaredFieldReachesAnEmptyCluster(FilledSettings variant, @TempDir Path home)
      throws Exception {
    var authority = ClusterCa.found(InstantSource.system()).authority();
    var files = home.resolve("dns");
    var secrets = "--secrets=" + home.resolve("secrets");
    try (var original = new ModelCluster(home, authority, SizeThresholds.DEFAULT);
        var copy = original.emptyTwin();
        var atOriginal = new ModelCommandLine(original);
        var atCopy = new ModelCommandLine(copy)) {
      var node = original.holder().node;
      node.importText(node.header(Model.BASE), ZoneOperations.apex(1) + "www 60 A 192.0.2.1\n");
      node.importText(node.header(FilledSettings.PARENT), ZoneOperations.apex(1));
      node.importText(node.header(FilledSettings.CHILD), ZoneOperations.apex(1));
      var change = SettingsChange.newBuilder();
      SettingKinds.where(SettingKind::isExported).forEach(kind -> change.addSet(variant.of(kind)));
      node.context.settings().change("test", _ -> Optional.of(change));
      var stored = original.settings();

      atOriginal.expect(0, "export", files, secrets);
      atCopy.expect(0, "apply", files, secrets, "--yes");

      for (var setting : change.getSetList()) {
        var key = setting.getKey();
        assertTrue(stored.get(key.getKind(), key.getName()).isPresent(), key::toString);
      }
      DeclaredSettings.assertSame(stored, Set.of(), copy.settings());
    }
  }

  @Test
  void noFieldIsOmittedFromBothVariants() {
    assertTrue(Collections.disjoint(FilledSettings.FIRST.omitted, FilledSettings.SECOND.omitted));
  }
}

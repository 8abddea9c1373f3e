package io.swarmdns.cluster.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which serials secondary zones have after a restore.
class RestoredSerialsTest {
  private static final int SERIAL = 100;

  private static Setting.Builder setting(Kind kind, String zone) {
    return Setting.newBuilder().setKey(Settings.key(kind, zone));
  }

  private static byte[] restore(JournalledGroup group, Path directory) throws IOException {
    var random = new SecureRandom();
    var signer = new PointSigner(ByteString.copyFromUtf8("sixteen bytes..."), new byte[] {7});
    var alice = BackupIdentity.create(signer.keys(), random);
    var vault = new DirectoryVault(directory);
    group.savePoint(
        vault, Epoch.begin(vault, signer, List.of(alice.recipient()), List.of(), random), signer);
    var bytes = new ByteArrayOutputStream();
    try (var backup =
        ClusterRestore.open(vault, alice, Long.MAX_VALUE, 2_000_000, new ArrayList<>())) {
      backup.writeTo(bytes);
    }
    return bytes.toByteArray();
  }

  private static int serial(GroupState state, String zone) {
    return state.lastChange(ZoneId.ofOrigin(zone)).orElseThrow().getAfter().getSerial();
  }

  @Test
  void aSecondaryZoneKeepsItsSerialUnlessTheClusterAssignsIt(@TempDir Path directory)
      throws IOException {
    var store = new ZoneStore(new NameHash(118), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    try (var group = new JournalledGroup(0)) {
      group.create("own.", SERIAL);
      for (var zone : List.of("plain.", "signed.", "once-signed.")) {
        group.create(zone, SERIAL);
        group.set(
            setting(Kind.PRIMARY_SOURCE, zone)
                .setPrimarySource(PrimarySource.getDefaultInstance())
                .build());
      }
      group.set(
          setting(Kind.SIGNED_ZONE, "signed.")
              .setSignedZone(SignedZone.getDefaultInstance())
              .build());
      var contact = PrimaryContact.newBuilder().setSerial(7).setTaken(1);
      group.set(setting(Kind.PRIMARY_CONTACT, "once-signed.").setPrimaryContact(contact).build());
      state.restore(new ByteArrayInputStream(restore(group, directory)), 1, 1);

      assertEquals(SERIAL, serial(state, "plain."));
      assertTrue(state.settings().primaryContact(ZoneId.ofOrigin("plain.")).isEmpty());
      assertTrue(serial(state, "own.") > SERIAL);
      for (var zone : List.of("signed.", "once-signed.")) {
        assertTrue(serial(state, zone) > SERIAL, zone);
        var restored = state.settings().primaryContact(ZoneId.ofOrigin(zone)).orElseThrow();
        assertTrue(restored.hasSerial(), "the first transfer must not adopt the primary's serial");
        assertEquals(0, restored.getTaken(), "the first refresh must transfer the whole zone");
      }
    } finally {
      state.clear();
      store.epochs().collect();
    }
  }
}

package io.swarmdns.authority.restore;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.ChangesetBatch;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SwarmPolicy;
import io.swarmdns.zone.canonical.CanonicalZoneReader;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.canonical.SerialChange;
import io.swarmdns.zone.canonical.StreamedApex;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NodeRRsets;
import io.swarmdns.zone.store.VersionStamp;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import io.swarmdns.zone.store.ZoneVersion;
import io.swarmdns.zone.text.TextSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests which serials zones have after a forced recovery.
class RecoverySerialsTest {
  private static final int SERIAL = 100;
  private static final Instant LAST_CHANGE = Instant.parse("2026-03-01T00:00:00Z");
  private static final Instant RECOVERY = LAST_CHANGE.plusSeconds(60);
  private static final int RAISED = SERIAL + 1_000 + 60;
  private static final String UNSIGNED =
      "@ 60 SOA a b 100 3600 600 604800 60\n@ 60 NS a\na 60 A 192.0.2.1\n";
  private static final String SIGNED =
      UNSIGNED + "@ 60 RRSIG SOA 13 1 60 20360101000000 20260101000000 1 @ AAAA\n";

  private final ZoneStore store = new ZoneStore(new NameHash(105), ZoneValidator.NONE);
  private final GroupState state = new GroupState(store, new ProposedVersions(store));

  @AfterEach
  void release() {
    state.clear();
    store.epochs().collect();
  }

  @Test
  void onlySerialsThatTheClusterControlsAreRaised() throws IOException {
    create("own.", UNSIGNED);
    create("external.", SIGNED);
    createSecondary("secondary.", UNSIGNED);
    createSecondary("inline.", SIGNED);
    sign("inline.");
    createSecondary("once-signed.", UNSIGNED);
    set(
        setting(Kind.PRIMARY_CONTACT, "once-signed.")
            .setPrimaryContact(PrimaryContact.newBuilder().setSerial(7)));
    recover();
    assertEquals(RAISED, zone("own.").serial());
    assertEquals(SERIAL, zone("external.").serial());
    assertEquals(SERIAL, zone("secondary.").serial());
    assertEquals(RAISED, zone("inline.").serial());
    assertEquals(RAISED, zone("once-signed.").serial());
  }

  @Test
  void theSoaSignatureBecomesDueForRenewal() throws IOException {
    create("signed.", SIGNED);
    sign("signed.");
    recover();
    var apex = new NodeRRsets(DomainName.parse("signed."));
    apex.read(zone("signed.").apex());
    byte[] signature = Objects.requireNonNull(apex.ofType(RrType.RRSIG)).records().getFirst();
    int expiration = ByteBuffer.wrap(signature).getInt(8);
    assertTrue(expiration < RECOVERY.getEpochSecond());
  }

  @Test
  void theSignedSoaIsServedAfterRepeatedRecoveriesAndAfterAReload() throws IOException {
    create("signed.", SIGNED);
    sign("signed.");
    byte[] before = stream(zone("signed."));

    recover();
    recover();

    assertTrue(zone("signed.").serial() > RAISED);
    assertArrayEquals(before, stream(zone("signed.").served()));

    // A restore raises the serial in the stream, from which a node then loads the zone.
    byte[] stored = stream(zone("signed."));
    var change =
        new SerialChange(
            StreamedApex.read(ByteBuffer.wrap(stored)).orElseThrow(),
            VersionStamp.of(zone("signed.")),
            9_000);
    change.begin(stored);
    change.end(stored);
    var _ =
        store.commit(
            List.of(
                new ZoneChange.Restore(
                    CanonicalZoneReader.read(
                        new ByteArrayInputStream(stored), store.hasher(), stored.length))));
    assertEquals(9_000, zone("signed.").serial());
    assertArrayEquals(before, stream(zone("signed.").served()));
  }

  private static byte[] stream(ZoneVersion zone) throws IOException {
    var out = new ByteArrayOutputStream();
    CanonicalZoneWriter.write(zone, out);
    return out.toByteArray();
  }

  @Test
  void noIxfrStartsFromALostSerial() throws Exception {
    create("own.", UNSIGNED);
    recover();
    var zone = ZoneId.parse("own.");
    assertTrue(state.changesBetween(zone, SERIAL + 1, RAISED).isEmpty());
  }

  @Test
  void aDatedSerialIsRaisedAboveTheCurrentDate() throws IOException {
    create("own.", UNSIGNED.replace(" 100 ", " 2020010100 "));
    var policy = SwarmPolicy.newBuilder();
    policy.getZoneDefaultsBuilder().setDatedSerials(true);
    set(setting(Kind.SWARM, Settings.SINGLETON).setSwarm(policy));
    recover();
    assertEquals(2026030100 + 1_060, zone("own.").serial());
  }

  @Test
  void manyZonesAreRaisedInSeveralEntries() throws IOException {
    int zones = 1_500;
    for (int i = 0; i < zones; i++) {
      create("z" + i + ".", UNSIGNED);
    }
    assertTrue(recover() > 1);
    for (int i = 0; i < zones; i++) {
      assertEquals(RAISED, zone("z" + i + ".").serial());
    }
  }

  /// Applies the entries of a recovery, and returns their number.
  private int recover() {
    var entries = new RecoverySerials(state.settings(), RECOVERY).entries(state);
    entries.forEach(entry -> state.apply(1, state.position().index() + 1, entry));
    return entries.size();
  }

  private ZoneVersion zone(String name) {
    return Objects.requireNonNull(store.current().get(ZoneId.ofOrigin(name))).current();
  }

  private void create(String name, String text) throws IOException {
    var version =
        new ZoneTextLoader(store.hasher(), InstantSource.fixed(LAST_CHANGE))
            .load(TextSource.of("text", text), ZoneId.ofOrigin(name), _ -> {})
            .version()
            .orElseThrow();
    var stream = new ByteArrayOutputStream();
    CanonicalZoneWriter.write(version, stream);
    var result =
        ZoneMessages.message(new ZoneResult.Replaced(null, VersionStamp.of(version), version))
            .setStream(ByteString.copyFrom(stream.toByteArray()));
    version.release();
    var changeset = FinishedChangeset.newBuilder().addZones(result);
    apply(
        LogEntry.newBuilder().setChangesets(ChangesetBatch.newBuilder().addChangesets(changeset)));
  }

  private void createSecondary(String name, String text) throws IOException {
    create(name, text);
    set(setting(Kind.PRIMARY_SOURCE, name).setPrimarySource(PrimarySource.getDefaultInstance()));
  }

  private void sign(String name) {
    set(setting(Kind.SIGNED_ZONE, name).setSignedZone(SignedZone.getDefaultInstance()));
  }

  private static Setting.Builder setting(Kind kind, String name) {
    return Setting.newBuilder().setKey(Settings.key(kind, name));
  }

  private void set(Setting.Builder setting) {
    apply(LogEntry.newBuilder().setSettings(SettingsChange.newBuilder().addSet(setting)));
  }

  private void apply(LogEntry.Builder entry) {
    entry.setFormat(FeatureLevel.CURRENT).setTimeMillis(LAST_CHANGE.toEpochMilli());
    state.apply(1, state.position().index() + 1, entry.build());
  }
}

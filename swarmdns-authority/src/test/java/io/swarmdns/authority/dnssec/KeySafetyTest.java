package io.swarmdns.authority.dnssec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.jobs.SignedZoneWriter;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.dnssec.operator.SigningReport;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.SigningSubmitter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningKey;
import io.swarmdns.proto.SigningKey.Duty;
import io.swarmdns.proto.SigningKey.Stage;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SignatureVerifier;
import io.swarmdns.zone.text.RdataText;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the safety check of key changes and the comparison with the parent's DS records. The
/// cluster holds both the zone and its parent, and signs with real keys.
class KeySafetyTest {
  private static final ZoneId PARENT = ZoneId.ofOrigin("test.");
  private static final ZoneId ZONE = ZoneId.ofOrigin("child.test.");
  private static final String TEXT =
      "@ 60 SOA ns.example. admin 1 60 60 600 60\n@ 60 NS ns.example.\nwww 60 A 192.0.2.1\n";

  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private final SecureRandom random = new SeededSecureRandom(1);
  private final NameHash hasher = new NameHash(1);
  private final GroupContext group = SingleNodeGroup.create(hasher, () -> now, 1);
  private final Supplier<Settings> cluster = group.state()::settings;
  private final SettingsWriter settings =
      new SettingsWriter(group.leader(), group.state(), group.log(), random);
  private final ZoneKeySealer sealer = new ZoneKeySealer(() -> Optional.of(new byte[32]), random);
  private final NodeClock clock = new AlwaysTrustedClock(() -> now);
  private final ZoneKeyGenerator keys = new ZoneKeyGenerator(cluster, sealer, clock, random);
  private final ClusterSigner signer = new ClusterSigner(cluster, sealer, hasher, clock);
  private final ParentDsMonitor monitor =
      new ParentDsMonitor(
          cluster,
          new ParentZones(
              new ParentSides(
                  new ZoneLocator(cluster, group.store()),
                  _ -> Optional.of(group),
                  _ -> List.of(),
                  new DnskeyCheck(
                      cluster,
                      Map::of,
                      new RRsetClient(
                          new DnsClient(
                              TransferLimits.SMALL,
                              new SystemSockets(List.of()),
                              clock,
                              random))))),
          clock);

  @BeforeEach
  void createZones() throws InterruptedException {
    var level =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON))
            .setFeatureLevel(FeatureLevel.CURRENT);
    settings.change("admin", _ -> Optional.of(SettingsChange.newBuilder().addSet(level)));
    edit(
        PARENT,
        ZoneEdit.newBuilder()
            .setCreate(ZoneText.newBuilder().setText(TEXT + "child 60 NS ns.example.\n")));
    edit(ZONE, ZoneEdit.newBuilder().setCreate(ZoneText.newBuilder().setText(TEXT)));
    new DnssecOperations(settings, keys).sign("admin", ZONE, "", Optional.empty());
  }

  private void edit(ZoneId zone, ZoneEdit.Builder edit) {
    var changeset =
        Changeset.newBuilder()
            .setRequestId(EditRequest.newId(random))
            .addZones(edit.setOrigin(zone.toString()));
    var request =
        SubmitRequest.newBuilder()
            .setAuthor("admin")
            .setAllZonesAllowed(true)
            .setSource(
                Source.DELEGATION) // The guard outage refuses a wrong DS record from a client.
            .setChangeset(changeset);
    assertInstanceOf(EditOutcome.Committed.class, group.leader().submit(request.build()).join());
  }

  private EditOutcome signWith(ClusterSigner used) throws InterruptedException {
    group.store().signBy(used);
    return new SigningSubmitter(group, random).sign(ZONE, "signed", List.of(), /* full= */ true);
  }

  private SignedZone state() {
    return cluster.get().signedZone(ZONE).orElseThrow();
  }

  private static byte[] ds(SigningKey key) {
    return KeyData.delegation(ZONE.origin(), ZoneKeys.dnskeyRdata(key));
  }

  private SignedZone withParentDs(SignedZone zone, byte[] ds) throws InterruptedException {
    var set =
        RRsetText.newBuilder()
            .setOwner(ZONE.origin().toString())
            .setType("DS")
            .addRecords(RdataText.of(RrType.DS, ds));
    edit(
        PARENT,
        ZoneEdit.newBuilder()
            .setOperations(
                Operations.newBuilder().addOperations(Operation.newBuilder().setSet(set))));
    return monitor.update(ZONE, zone, SigningPolicy.getDefaultInstance());
  }

  private SigningKey newKey(int algorithm, KeyRole role) {
    return keys.generate(
        ZONE,
        state(),
        SigningPolicy.newBuilder().setAlgorithm(algorithm).build(),
        role,
        keys.seal(),
        Stage.ACTIVE);
  }

  private SignedZone step(SignedZone current, SignedZone.Builder next) {
    try (var zone = group.store().lease(ZONE).orElseThrow()) {
      return new KeyStepCheck(cluster, signer).apply(zone.get(), current, next.build());
    }
  }

  private void assertRefused(String reason, SignedZone current, SignedZone.Builder next) {
    var result = step(current, next);
    assertEquals(current, result.toBuilder().clearRefusal().build());
    assertTrue(result.getRefusal().contains(reason), result.getRefusal());
  }

  @Test
  void aZoneIsNotPublishedWithSignaturesThatDoNotVerify() throws InterruptedException {
    var outcome =
        signWith(
            new ClusterSigner(
                cluster, sealer, hasher, () -> now, FakeSigner::open, SignatureVerifier.STANDARD));
    assertTrue(outcome.text().contains("does not verify"), outcome.text());
    try (var zone = group.store().lease(ZONE).orElseThrow()) {
      assertFalse(zone.get().isSigned());
    }
    assertInstanceOf(EditOutcome.Committed.class, signWith(signer));
  }

  @Test
  void stepsThatWouldMakeTheZoneBogusAreRefused() throws InterruptedException {
    signWith(signer);
    var current = state();
    var successor = newKey(13, KeyRole.ALL);
    var replaced = current.toBuilder().setKeys(0, successor);
    assertRefused("www.child.test. A has no signature by a published key", current, replaced);
    assertRefused(
        "for algorithm 15", current, current.toBuilder().addKeys(newKey(15, KeyRole.ALL)));
    assertRefused(
        "would sign the zone's records",
        current,
        current.toBuilder().addKeys(newKey(15, KeyRole.KSK)));
    assertRefused(
        "would sign the DNSKEY RRset",
        current,
        current.toBuilder().addKeys(newKey(15, KeyRole.ZSK)));

    var secure = withParentDs(current, ds(current.getKeys(0)));
    assertRefused("would match no key", secure, secure.toBuilder().setKeys(0, successor));
    assertRefused("would match no key", secure, secure.toBuilder().setStripping(true));

    var safe = secure.toBuilder().addKeys(successor);
    assertEquals(safe.build(), step(secure, safe.clone().setRefusal("an earlier reason")));
  }

  @Test
  void expiredSignaturesDoNotExcuseAnUnsafeStep() throws InterruptedException {
    signWith(signer);
    now = now.plus(Duration.ofDays(365));
    var current = state();
    var successor = newKey(13, KeyRole.ALL);
    assertRefused(
        "has no signature by a published key", current, current.toBuilder().setKeys(0, successor));
    var safe = current.toBuilder().addKeys(successor);
    assertEquals(safe.build(), step(current, safe));
  }

  @Test
  void aDsRecordWithTheRightTagAndAWrongDigestDoesNotCount() throws InterruptedException {
    var wanted = state().toBuilder();
    wanted.getKeysBuilder(0).setEntry(Duty.newBuilder().setStage(Stage.WANTED));
    int tag = ZoneKeys.tag(wanted.getKeys(0));
    byte[] ds = ds(wanted.getKeys(0));
    for (int position : new int[] {2, ds.length - 1}) { // the algorithm, and the digest
      byte[] wrong = ds.clone();
      wrong[position] ^= 2;
      var seen = withParentDs(wanted.build(), wrong);
      assertFalse(seen.getParentKeysList().contains(tag));
      var warnings = new KnownDs(ZONE, seen).warnings().toString();
      assertTrue(
          warnings.contains("for key " + tag + " of child.test. has a wrong digest"), warnings);
    }
    var seen = withParentDs(wanted.build(), ds);
    assertEquals(List.of(tag), seen.getParentKeysList());
    assertEquals(List.of(), new KnownDs(ZONE, seen).warnings());
  }

  @Test
  void theDsRecordOfAnotherOperatorIsNotToBeReplaced() throws InterruptedException {
    var other = newKey(13, KeyRole.ALL);
    var zone = state().toBuilder().addForeignKeys(ByteString.copyFrom(ZoneKeys.dnskeyRdata(other)));
    var warnings = new KnownDs(ZONE, withParentDs(zone.build(), ds(other))).warnings().toString();
    assertTrue(warnings.contains("only for the other operator"), warnings);
  }

  @Test
  void aMismatchIsFoundPeriodicallyAndAfterARestore() throws InterruptedException {
    var policy = SigningPolicy.getDefaultInstance();
    assertEquals(state(), monitor.update(ZONE, state(), policy));
    byte[] other = ds(newKey(13, KeyRole.ALL));
    assertEquals(state(), withParentDs(state(), other), "no lookup is due yet");

    var restored = state().toBuilder().setKeys(0, newKey(13, KeyRole.ALL)).build();
    assertTrue(new KnownDs(ZONE, monitor.update(ZONE, restored, policy)).isBroken());

    now = now.plus(Duration.ofHours(1));
    assertTrue(
        new SignedZoneWriter(settings)
            .change(ZONE, state(), Optional.of(monitor.update(ZONE, state(), policy))));
    assertEquals(1, KnownDs.brokenCount(cluster.get()));
    var problems = new SigningReport(cluster.get()).problems(now).toString();
    assertTrue(problems.contains("validating resolvers reject child.test."), problems);
  }
}

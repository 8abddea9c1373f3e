package io.swarmdns.server.warning;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.server.metrics.Metrics;
import io.swarmdns.testkit.time.Poll;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.Signature;
import io.swarmdns.zone.sign.ZoneKey;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneBuilder;
import io.swarmdns.zone.store.ZoneChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

public class SignatureMonitorTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private final NameHash hasher = new NameHash(127);
  private final ZoneStore store = new ZoneStore(hasher, ZoneValidator.NONE);
  private final ServedZones served = new ServedZones(store);
  private final SignatureMonitor monitor = new SignatureMonitor(served);

  SignatureMonitorTest() {
    monitor.watch(store);
  }

  /// Returns a monitor that has checked one signed zone, and therefore reports its metrics.
  public static SignatureMonitor withOneZone() {
    var fixture = new SignatureMonitorTest();
    fixture.put(fixture.store, "good.test", -1, 20);
    assertEquals("", fixture.warning(Settings.EMPTY, NOW));
    return fixture.monitor;
  }

  private static Instant day(int days) {
    return NOW.plus(Duration.ofDays(days));
  }

  /// Stores a zone with one signature, whose validity period is given in days from now.
  private void put(ZoneStore into, String origin, int beginDays, int endDays) {
    var name = DomainName.parse(origin);
    var key = new ZoneKey(KeyData.of(257, 13, new byte[3]), _ -> new byte[8]);
    byte[] soa = new byte[22];
    byte[] signature =
        Signature.atApex(
            name,
            RrType.SOA,
            new RRsetData(60, List.of(soa)),
            key,
            (int) day(beginDays).getEpochSecond(),
            (int) day(endDays).getEpochSecond());
    try (var builder = new ZoneBuilder(ZoneId.of(name), hasher)) {
      byte[] owner = name.wire();
      builder.record(owner, owner.length, RrType.SOA, 60, soa, 0, soa.length, 1);
      builder.record(owner, owner.length, RrType.RRSIG, 60, signature, 0, signature.length, 2);
      into.commit(List.of(new ZoneChange.Replace(builder.build())));
    }
  }

  private String warning(Settings cluster, Instant now) {
    var warning = monitor.check(cluster, now);
    warning.ifPresent(found -> assertRaised("signatures", found));
    return warning.map(Problem::message).orElse("");
  }

  private String metrics() {
    try (var metrics = new Metrics(List.of(monitor))) {
      return metrics.text();
    }
  }

  @Test
  void theZoneThatFailsFirstIsNamedUntilItIsRenewedOrRemoved() {
    put(store, "good.test", -1, 20);
    put(store, "late.test", -28, 2);
    put(store, "expired.test", -31, -1);
    assertEquals(
        "DNSSEC signatures of zone expired.test. (and 1 more) expired at 2026-12-31T00:00:00Z",
        warning(Settings.EMPTY, NOW));
    assertTrue(metrics().contains("swarmdns_signatures_served_valid_seconds -86400.0"));
    assertTrue(metrics().contains("swarmdns_signatures_zones{state=\"invalid\"} 1.0"));
    assertTrue(metrics().contains("swarmdns_signatures_zones{state=\"expiring\"} 1.0"));

    store.commit(List.of(new ZoneChange.Remove(ZoneId.ofOrigin("expired.test"))));
    assertEquals(
        "DNSSEC signatures of zone late.test. expire at 2027-01-03T00:00:00Z",
        warning(Settings.EMPTY, NOW));

    put(store, "late.test", 0, 30);
    assertEquals("", warning(Settings.EMPTY, NOW));
  }

  @Test
  void anUnchangedZoneIsReportedWhenItsSignaturesExpire() {
    put(store, "a.test", -1, 20);
    assertEquals("", warning(Settings.EMPTY, NOW));
    Poll.until(() -> warning(Settings.EMPTY, day(21)).contains("a.test. expired at"));
  }

  @Test
  void aReleasedZoneIsReportedUntilTheClusterHasItsKeys() {
    var secondary =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PRIMARY_SOURCE, "moved.test."))
            .setPrimarySource(PrimarySource.getDefaultInstance());
    var signed =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SIGNED_ZONE, "moved.test."))
            .setSignedZone(SignedZone.getDefaultInstance());
    put(store, "moved.test", -1, 20);
    put(store, "presigned.test", -1, 10);

    assertEquals("", releaseWarning(Settings.of(List.of(secondary.build()))));
    assertEquals(
        "signed zone moved.test. was released without its private keys, so its signatures are"
            + " valid only until 2027-01-21T00:00:00Z. Import the keys with swarmctl dnssec import"
            + " moved.test. KEY-FILES",
        releaseWarning(Settings.EMPTY));
    assertRaised("released", monitor.checkReleased(_ -> true));
    assertEquals("", releaseWarning(Settings.of(List.of(signed.build()))));
  }

  private String releaseWarning(Settings cluster) {
    assertEquals("", warning(cluster, NOW));
    return monitor
        .checkReleased(ZoneId.ofOrigin("moved.test")::equals)
        .map(Problem::text)
        .orElse("");
  }

  @Test
  void signaturesThatAreNotYetValidAreReported() {
    put(store, "a.test", 25, 40);
    assertTrue(warning(Settings.EMPTY, NOW).endsWith("not valid before 2027-01-26T00:00:00Z"));
  }

  @Test
  void anotherSignerMayRenewLaterThanTheCluster() {
    var signed =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SIGNED_ZONE, "ours.test."))
            .setSignedZone(SignedZone.getDefaultInstance());
    put(store, "other.test", -12, 2);
    put(store, "ours.test", -10, 4);
    assertEquals(
        "DNSSEC signatures of zone ours.test. expire at 2027-01-05T00:00:00Z",
        warning(Settings.of(List.of(signed.build())), NOW));
  }

  @Test
  void aZoneIsReportedOnceItsPlacementGroupIsServed() {
    var group = new ZoneStore(hasher, ZoneValidator.NONE, served.epochs());
    monitor.watch(group);
    put(group, "a.test", -31, -1);
    assertEquals("", warning(Settings.EMPTY, NOW));
    served.add(1, group);
    assertTrue(warning(Settings.EMPTY, NOW).contains("a.test. expired at"));
  }
}

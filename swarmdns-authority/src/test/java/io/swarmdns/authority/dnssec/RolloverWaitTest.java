package io.swarmdns.authority.dnssec;

import static io.swarmdns.authority.dnssec.RolloverSimCluster.ZONE;
import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.dnssec.operator.ExternalKeyOperations;
import io.swarmdns.authority.dnssec.operator.SigningReport;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.proto.CacheWait;
import io.swarmdns.proto.ForeignKeysChange;
import io.swarmdns.proto.PendingStep;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.PlacedZone;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.zone.sign.KeyData;
import io.swarmdns.zone.sign.SigningAlgorithm;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Tests what a key rollover waits for, with the real signing job in virtual time.
class RolloverWaitTest {
  private static final int HOUR = 3_600;
  private static final int DAY = 24 * HOUR;
  private static final int TTL = 300;
  private static final int PROPAGATION = 600;
  private static final String ADMIN = RolloverSimOperator.NAME;
  private static final String TEXT =
      "@ 300 SOA ns hostmaster %d 7200 3600 604800 300\n@ 300 NS ns\nns %d A 192.0.2.1\n";

  private static final String ONE_ZSK = "ACTIVE";
  private static final String NEW_ZSK_WAITS = "ACTIVE COMING";
  private static final String OLD_ZSK_STAYS = "REPLACED ACTIVE";

  /// The DNSKEY RRset of the other operator's name server.
  private List<byte[]> otherOperatorsKeys = List.of();

  private final RolloverSimCluster cluster =
      new RolloverSimCluster(new Random(1), new FakeParentServer(() -> otherOperatorsKeys, DAY));

  private void sign() throws InterruptedException {
    cluster.setFeatureLevel(FeatureLevel.CURRENT);
    cluster.create(TEXT.formatted(1, TTL));
    cluster.policy(policy(TTL));
    cluster.operations().sign(ADMIN, ZONE, "", Optional.empty());
  }

  private void establish() throws InterruptedException {
    sign();
    run(HOUR);
    cluster.operations().confirmDs(ADMIN, ZONE);
    run(HOUR);
  }

  private static SigningPolicy policy(int keyTtl) {
    return SigningPolicy.newBuilder()
        .setTwoKeys(true)
        .setKeyTtlSeconds(keyTtl)
        .setSpreadSeconds(PROPAGATION)
        .build();
  }

  /// Advances the time, and runs the signing job whenever it is due, but at most every 5 minutes
  /// while it only polls.
  private void run(int seconds) throws InterruptedException {
    long end = cluster.nowMillis() + 1_000L * seconds;
    while (cluster.nowMillis() < end) {
      long pause = cluster.runSigningJob().toMillis();
      pause = pause == 60_000 ? 300_000 : Math.max(1, pause);
      cluster.setTime(Math.min(end, cluster.nowMillis() + pause));
    }
  }

  private void stayLeaderless(int seconds) {
    cluster.setTime(cluster.nowMillis() + 1_000L * seconds);
    cluster.changeLeader();
  }

  private void roll(KeyRole role) throws InterruptedException {
    cluster.operations().roll(ADMIN, ZONE, role, false);
  }

  private void setTtl(int seconds) throws InterruptedException {
    cluster.edit(List.of(RolloverSimOperator.set("www", "A", seconds, "192.0.2.1")));
  }

  private SignedZone setting() {
    return cluster.setting().orElseThrow();
  }

  private ZoneSigning report() {
    return cluster.report().orElseThrow();
  }

  private List<String> clusterWarnings() {
    return new SigningReport(cluster.settings())
        .problems(Instant.ofEpochMilli(cluster.nowMillis())).stream().map(Problem::text).toList();
  }

  private List<String> pendingCodes() {
    return report().getPendingList().stream().map(PendingStep::getCode).toList();
  }

  private String zsks() {
    return setting().getKeysList().stream()
        .filter(key -> key.hasZone())
        .map(key -> key.getZone().getStage().name())
        .collect(Collectors.joining(" "));
  }

  private String ksks() {
    return setting().getKeysList().stream()
        .filter(key -> key.hasEntry())
        .map(key -> key.getEntry().getStage().name())
        .collect(Collectors.joining(" "));
  }

  /// Asserts that the ZSKs have the given states until `seconds` have passed, and that the rollover
  /// ends after that.
  private void assertWaits(String states, int seconds) throws InterruptedException {
    run(seconds - 1);
    assertEquals(states, zsks());
    run(seconds + 2 * HOUR);
    assertEquals(ONE_ZSK, zsks());
  }

  @Test
  void theOldZskOutlastsATtlThatNoLeaderSaw() throws InterruptedException {
    establish();
    setTtl(DAY);
    setTtl(TTL);
    cluster.changeLeader();
    roll(KeyRole.ZSK);
    assertWaits(OLD_ZSK_STAYS, DAY);
    assertTrue(setting().getPropagatedMillis() > 0);
  }

  @Test
  void aBriefTtlIsRememberedAfterItsHistoryRecordIsEvicted() throws InterruptedException {
    cluster.create(TEXT.formatted(1, TTL));
    setTtl(DAY);
    for (int i = 0; i <= ZoneHistory.COUNT_MAX; i++) {
      setTtl(1 + i % 2);
    }
    cluster.policy(policy(TTL));
    cluster.operations().sign(ADMIN, ZONE, "", Optional.empty());
    run(DAY - 1);
    assertEquals("COMING", ksks());
    run(2 * HOUR);
    assertEquals("WANTED", ksks());
  }

  @Test
  void theTtlOfAReplacedZoneDelaysTheFirstDs() throws InterruptedException {
    cluster.create(TEXT.formatted(1, DAY));
    cluster.replace(TEXT.formatted(2, TTL));
    cluster.policy(policy(TTL));
    cluster.operations().sign(ADMIN, ZONE, "", Optional.empty());
    run(DAY - 1);
    assertEquals("COMING", ksks());
  }

  @Test
  void aNewZskOutwaitsADnskeyTtlThatNoLeaderSaw() throws InterruptedException {
    establish();
    cluster.policy(policy(DAY));
    setTtl(1); // Every edit publishes the DNSKEY RRset with the policy's TTL.
    cluster.policy(policy(TTL));
    roll(KeyRole.ZSK);
    assertWaits(NEW_ZSK_WAITS, DAY);
  }

  @Test
  void aSecondReductionOfTheDnskeyTtlExtendsTheWait() throws InterruptedException {
    establish();
    cluster.policy(policy(DAY));
    run(HOUR);
    cluster.policy(policy(DAY / 2));
    run(DAY - HOUR);
    cluster.policy(policy(TTL));
    roll(KeyRole.ZSK);
    assertWaits(NEW_ZSK_WAITS, DAY / 2);
  }

  @Test
  void theFirstDsWaitsFromWhenTheZoneIsSigned() throws InterruptedException {
    sign();
    stayLeaderless(3 * DAY);
    run(PROPAGATION + TTL - 1);
    assertEquals("COMING", ksks());
    run(HOUR);
    assertEquals("WANTED", ksks());
  }

  /// Checks that the first DS record is due at the time that is announced before signing.
  private CacheWait assertFirstDsIsPunctual(int ttlSeconds) throws InterruptedException {
    var announced = report();
    assertEquals(
        cluster.nowMillis() + 1_000L * (ttlSeconds + PROPAGATION), announced.getNextMillis());
    run(5);
    assertEquals(announced.getNextMillis(), report().getNextMillis());
    assertEquals(announced.getNextWait(), report().getNextWait());
    run(ttlSeconds + PROPAGATION - 6);
    assertEquals(List.of(), pendingCodes());
    run(3);
    assertEquals(List.of("add-ds"), pendingCodes());
    assertEquals(List.of(), clusterWarnings());
    return announced.getNextWait();
  }

  @Test
  void theFirstDsWaitsForTheLongestTtlExceptThatOfGlue() throws InterruptedException {
    sign();
    setTtl(3 * HOUR);
    cluster.edit(
        List.of(
            RolloverSimOperator.set("sub", "NS", TTL, "ns.sub"),
            RolloverSimOperator.set("ns.sub", "A", DAY, "192.0.2.2")));
    assertEquals(
        "the TTL of www.example.test. A (10800 s) plus the propagation delay (%d s)"
            .formatted(PROPAGATION),
        assertFirstDsIsPunctual(3 * HOUR).getText());
  }

  @Test
  void theFirstDsWaitsForATtlThatWasLoweredBeforeSigning() throws InterruptedException {
    sign();
    setTtl(3 * HOUR);
    setTtl(TTL);
    var wait = assertFirstDsIsPunctual(3 * HOUR);
    assertEquals(3 * HOUR, wait.getZoneTtlSeconds());
    assertEquals("", wait.getOwner());
  }

  @Test
  void theFirstDsWaitsForALongerDnskeyTtl() throws InterruptedException {
    sign();
    cluster.policy(policy(3 * HOUR));
    assertEquals(3 * HOUR, assertFirstDsIsPunctual(3 * HOUR).getDnskeyTtlSeconds());
  }

  @Test
  void aDsStepIsPendingAlthoughATimedStepIsNext() throws InterruptedException {
    establish();
    run(DAY);
    setTtl(DAY);
    roll(KeyRole.ALL);
    run(3 * HOUR);
    assertTrue(report().getNextMillis() > 0, report().getNext());
    assertEquals(List.of("add-ds"), pendingCodes());
    assertEquals(List.of(), clusterWarnings());
    cluster.operations().confirmDs(ADMIN, ZONE);
    assertEquals(List.of(), pendingCodes());
  }

  @Test
  void theDsStepOfAnEmergencyRolloverIsAProblem() throws InterruptedException {
    establish();
    cluster.operations().roll(ADMIN, ZONE, KeyRole.KSK, true);
    run(3 * HOUR);
    assertEquals(List.of("add-ds"), pendingCodes());
    assertTrue(clusterWarnings().getFirst().contains("emergency rollover"));
    assertEquals(clusterWarnings(), reportedWarnings());
    cluster.operations().confirmDs(ADMIN, ZONE);
    assertEquals(List.of(), clusterWarnings());
  }

  @Test
  void aPartitionedNodeBlocksARolloverUntilItIsRemoved() throws InterruptedException {
    establish();
    cluster.setPartitioned(true);
    roll(KeyRole.ZSK);
    run(3 * HOUR);
    assertEquals(NEW_ZSK_WAITS, zsks());
    assertEquals(1, clusterWarnings().size());
    assertRaised(
        "rollover-delayed",
        new SigningReport(cluster.settings()).problems(Instant.ofEpochMilli(cluster.nowMillis())));
    assertEquals(clusterWarnings(), reportedWarnings());
    assertTrue(
        reportedWarnings().getFirst().endsWith("run swarmctl node remove n2"), report().toString());
    cluster.removePeer();
    assertEquals(List.of(), clusterWarnings());
    run(HOUR);
    assertEquals(ONE_ZSK, zsks());
  }

  @Test
  void aNodeThatFailsWithTheNewKeyBlocksOnlyTheLaterStep() throws InterruptedException {
    establish();
    roll(KeyRole.ZSK);
    run(PROPAGATION + 1);
    cluster.setPartitioned(true);
    run(3 * HOUR);
    assertEquals(OLD_ZSK_STAYS, zsks());
  }

  @Test
  void aPartitionedNodeBlocksTheRemovalOfAKsk() throws InterruptedException {
    establish();
    run(DAY);
    roll(KeyRole.KSK);
    run(PROPAGATION + 1);
    cluster.setPartitioned(true);
    run(HOUR);
    cluster.operations().confirmDs(ADMIN, ZONE);
    run(DAY + HOUR);
    assertEquals("REPLACED ACTIVE", ksks());
    cluster.setPartitioned(false);
    run(HOUR);
    assertEquals("ACTIVE", ksks());
  }

  @Test
  void theWaitCountsFromTheReturnOfANodeAfterALeaderlessPeriod() throws InterruptedException {
    establish();
    cluster.setPartitioned(true);
    roll(KeyRole.ZSK);
    run(1);
    stayLeaderless(DAY);
    cluster.setPartitioned(false);
    assertWaits(NEW_ZSK_WAITS, TTL);
  }

  @Test
  void loweringThePropagationDelayDoesNotShortenAWaitThatWasChecked() throws InterruptedException {
    establish();
    roll(KeyRole.ZSK);
    run(PROPAGATION + 1);
    cluster.policy(policy(TTL).toBuilder().setSpreadSeconds(1).build());
    assertWaits(NEW_ZSK_WAITS, TTL - 1);
    assertEquals(0, setting().getPropagationSeconds());
  }

  @Test
  void aLoweredTtlCountsFromTheReturnOfANode() throws InterruptedException {
    establish();
    setTtl(6 * HOUR);
    cluster.setPartitioned(true);
    setTtl(TTL);
    run(DAY);
    cluster.setPartitioned(false);
    roll(KeyRole.ZSK);
    assertWaits(OLD_ZSK_STAYS, 6 * HOUR);
  }

  @Test
  void anEmergencyRolloverWaitsForNoNodeAndNoOtherOperator() throws InterruptedException {
    establish();
    addForeignKey();
    cluster.setPartitioned(true);
    cluster.operations().roll(ADMIN, ZONE, KeyRole.ZSK, true);
    run(1);
    assertEquals(OLD_ZSK_STAYS, zsks());
  }

  @Test
  void witnessesAndNodesOfOtherGroupsDoNotHoldTheZone() {
    var group = PlacedGroup.newBuilder().addNodes("a").addNodes("witness").addLeaving("b");
    var settings =
        Settings.of(
            List.of(
                RolloverSimCluster.node("a", Role.PRIMARY),
                RolloverSimCluster.node("b", Role.BACKUP),
                RolloverSimCluster.node("other", Role.PRIMARY),
                RolloverSimCluster.node("witness", Role.WITNESS),
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.PLACED_GROUP, "1"))
                    .setPlacedGroup(group)
                    .build(),
                Setting.newBuilder()
                    .setKey(Settings.key(Kind.PLACED_ZONE, ZONE.toString()))
                    .setPlacedZone(PlacedZone.newBuilder().setGroup(1))
                    .build()));
    assertEquals(List.of("a", "b"), new LaggingServers(settings, ZONE).holders());
  }

  private ExternalKeyOperations external() {
    return new ExternalKeyOperations(cluster.operations());
  }

  private void change(ForeignKeysChange.Builder change) throws InterruptedException {
    assertTrue(external().changeForeignKeys(ADMIN, ZONE, change.build()));
  }

  private ByteString foreignKey() {
    var algorithm = SigningAlgorithm.ECDSAP256SHA256;
    var pair = algorithm.generate(cluster.operations().keys().random());
    return ByteString.copyFrom(KeyData.of(257, 13, algorithm.publicKeyData(pair.getPublic())));
  }

  private void addForeignKey() throws InterruptedException {
    change(ForeignKeysChange.newBuilder().addAdd(foreignKey()));
  }

  private List<byte[]> ownKeys() {
    return setting().getKeysList().stream().map(ZoneKeys::dnskeyRdata).toList();
  }

  @Test
  void aNewZskWaitsForTheConfirmationThatTheOtherOperatorPublishesIt() throws InterruptedException {
    establish();
    addForeignKey();
    var confirm = ForeignKeysChange.newBuilder().setConfirm(true);
    assertThrows(IllegalArgumentException.class, () -> change(confirm));
    roll(KeyRole.ZSK);
    run(3 * HOUR);
    assertEquals(NEW_ZSK_WAITS, zsks());
    var key = "key " + ZoneKeys.tag(setting().getKeysList().getLast());
    assertTrue(report().getNext().endsWith(key + ", then run swarmctl dnssec foreign confirm"));
    assertEquals(List.of(), clusterWarnings());
    assertEquals(List.of("other-operator"), pendingCodes());
    change(confirm);
    assertWaits(NEW_ZSK_WAITS, PROPAGATION + TTL);
  }

  @Test
  void aNewZskWaitsForTheOtherOperatorsServersAndTheirTtl() throws InterruptedException {
    establish();
    addForeignKey();
    change(ForeignKeysChange.newBuilder().setSetServers(true).addServers("192.0.2.54"));
    otherOperatorsKeys = ownKeys();
    roll(KeyRole.ZSK);
    run(3 * HOUR);
    assertTrue(report().getNext().endsWith("192.0.2.54:53"), report().getNext());
    otherOperatorsKeys = ownKeys();
    assertWaits(NEW_ZSK_WAITS, DAY);
  }

  @Test
  void aNewAlgorithmIsNotPublishedBeforeTheOtherOperatorHasIt() throws InterruptedException {
    establish();
    addForeignKey();
    cluster.policy(policy(TTL).toBuilder().setAlgorithm(15).build());
    run(3 * HOUR);
    assertEquals("ACTIVE EARLY", zsks());
    assertTrue(report().getNext().startsWith("waiting for the other operator"));
  }

  @Test
  void ownKeysInTheOtherOperatorsRRsetAreSkippedAndNamed() throws InterruptedException {
    establish();
    var own = ownKeys().stream().map(ByteString::copyFrom).toList();
    var onlyOwn = ForeignKeysChange.newBuilder().addAllAdd(own);
    assertThrows(IllegalArgumentException.class, () -> change(onlyOwn));
    var foreign = foreignKey();
    var all = onlyOwn.addAdd(foreign);
    change(all);
    assertEquals(List.of(foreign), setting().getForeignKeysList());
    var skipped = external().skippedKeys(ZONE, all.getAddList());
    assertEquals(2, skipped.size());
    assertTrue(skipped.getFirst().contains("key " + KeyData.tag(ownKeys().getFirst())));
  }

  private List<String> reportedWarnings() {
    return report().getDiagnosticsList().stream().map(TextProblem::getMessage).toList();
  }
}

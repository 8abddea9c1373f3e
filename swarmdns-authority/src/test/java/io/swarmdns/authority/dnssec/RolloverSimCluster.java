package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.dnssec.jobs.DnssecBootstrapping;
import io.swarmdns.authority.dnssec.jobs.KeyMaintenance;
import io.swarmdns.authority.dnssec.jobs.RrsigRenewals;
import io.swarmdns.authority.dnssec.jobs.SignedZoneWriter;
import io.swarmdns.authority.dnssec.jobs.SigningJob;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.dnssec.operator.DsInstructions;
import io.swarmdns.authority.dnssec.operator.LongestTtl;
import io.swarmdns.authority.dnssec.operator.ManualKeyChange;
import io.swarmdns.authority.dnssec.operator.NextSteps;
import io.swarmdns.authority.dnssec.operator.SigningReport;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.KeyChange;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.proto.ZoneText;
import io.swarmdns.system.NodeClock;
import io.swarmdns.testkit.random.SeededSecureRandom;
import io.swarmdns.testkit.time.AlwaysTrustedClock;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A cluster that signs one zone with fake signatures in virtual time. Provides the operations that
/// an operator can request. Only the leader is real: a second primary node exists as its progress
/// reports, and a witness never reports.
final class RolloverSimCluster {
  static final ZoneId ZONE = ZoneId.ofOrigin("example.test.");
  private static final String OPERATOR = "admin";
  private static final String PEER = "n2";

  private final SeededSecureRandom random;
  private final GroupContext group;
  private final Supplier<SigningJob> leaders;
  private final DnssecOperations operations;
  private final SettingsWriter settings;
  private final ParentZones parentZones;
  private SigningJob leader;
  private long nowMillis = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

  RolloverSimCluster(RandomGenerator numbers, ClientSockets parents) {
    random = new SeededSecureRandom(numbers);
    NodeClock clock = new AlwaysTrustedClock(() -> Instant.ofEpochMilli(nowMillis));
    var hasher = new NameHash(numbers.nextLong());
    group = SingleNodeGroup.create(hasher, clock, numbers.nextLong());
    settings = new SettingsWriter(group.leader(), group.state(), group.log(), random);
    var vault = new ZoneKeySealer(() -> Optional.of(new byte[32]), random);
    var keys = new ZoneKeyGenerator(group.state()::settings, vault, clock, random);
    var delegations =
        new RRsetClient(new DnsClient(TransferLimits.DEFAULT, parents, clock, random));
    operations = new DnssecOperations(settings, keys);
    parentZones =
        new ParentZones(
            new ParentSides(
                new ZoneLocator(group.state()::settings, group.store()),
                _ -> Optional.of(group),
                _ -> List.of(),
                new DnskeyCheck(group.state()::settings, Map::of, delegations)));
    leaders =
        () -> {
          var signer =
              new ClusterSigner(
                  group.state()::settings,
                  vault,
                  hasher,
                  clock,
                  FakeSigner::open,
                  FakeSigner::isSignature);
          group.store().signBy(signer);
          var writer = new SignedZoneWriter(settings);
          var bootstrapping =
              new DnssecBootstrapping(
                  group.state()::settings,
                  new ZoneLocator(group.state()::settings, group.store()),
                  _ -> Optional.empty(),
                  random);
          var rollovers =
              new KeyMaintenance(
                  group.state()::settings,
                  writer,
                  keys,
                  new ParentDsMonitor(group.state()::settings, parentZones, clock),
                  new KeyStepCheck(group.state()::settings, signer),
                  new KeyPropagation(
                      new DnskeyCheck(group.state()::settings, Map::of, delegations)),
                  bootstrapping);
          return new SigningJob(
              group.state()::settings,
              writer,
              signer,
              keys,
              rollovers,
              _ -> {},
              bootstrapping,
              Runnable::run,
              new RrsigRenewals());
        };
    leader = leaders.get();
    var members =
        List.of(node("n1", Role.PRIMARY), node(PEER, Role.PRIMARY), node("w", Role.WITNESS));
    var enrolment =
        SettingsChange.newBuilder().setRequestId(EditRequest.newId(random)).addAllSet(members);
    requireCommitted(group.leader().change(enrolment.build()).join());
    setPartitioned(false);
  }

  static Setting node(String name, Role role) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.NODE, name))
        .setNode(EnrolledNode.newBuilder().setRole(role))
        .build();
  }

  /// Cuts the second primary node off from the leader, or lets it catch up.
  void setPartitioned(boolean isPartitioned) {
    long index = isPartitioned ? group.state().position().index() : Long.MAX_VALUE;
    group.progress().forget(PEER);
    group.progress().recordPeer(AppliedReport.newBuilder().setNode(PEER).setIndex(index).build());
  }

  void removePeer() throws InterruptedException {
    var key = Settings.key(Kind.NODE, PEER);
    settings.change(OPERATOR, _ -> Optional.of(SettingsChange.newBuilder().addRemove(key)));
  }

  void setFeatureLevel(int level) throws InterruptedException {
    var setting =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON))
            .setFeatureLevel(level);
    settings.change(OPERATOR, _ -> Optional.of(SettingsChange.newBuilder().addSet(setting)));
  }

  Settings settings() {
    return group.state().settings();
  }

  /// Simulates a leader change. The new leader has only the zone and the settings, and none of its
  /// predecessor's in-memory state.
  void changeLeader() {
    leader = leaders.get();
  }

  long nowMillis() {
    return nowMillis;
  }

  void setTime(long millis) {
    nowMillis = millis;
  }

  DnssecOperations operations() {
    return operations;
  }

  /// Changes one key manually, and returns its ID.
  int changeKey(KeyChange.Builder change) throws InterruptedException {
    try (var zone = group.store().lease(ZONE).orElseThrow()) {
      return new ManualKeyChange(operations, leader.signer(), group, zone.get(), change.build())
          .commit(OPERATOR, parentZones);
    }
  }

  Optional<SignedZone> setting() {
    return group.state().settings().signedZone(ZONE);
  }

  SigningPolicy policy() {
    return group.state().settings().signingPolicy(Settings.DEFAULT_POLICY);
  }

  void policy(SigningPolicy next) throws InterruptedException {
    var setting =
        Setting.newBuilder()
            .setKey(Settings.key(Kind.SIGNING_POLICY, Settings.DEFAULT_POLICY))
            .setSigningPolicy(next);
    settings.change(OPERATOR, _ -> Optional.of(SettingsChange.newBuilder().addSet(setting)));
  }

  /// Runs the leader's signing job once, and returns the delay until its next run.
  Duration runSigningJob() throws InterruptedException {
    var result = leader.sign(ZONE, group);
    if (!(result instanceof SigningJob.UpToDate)) {
      return result.delay();
    }
    var keys = leader.maintainKeys(ZONE, group).orElse(SigningJob.SOON);
    return keys.compareTo(result.delay()) < 0 ? keys : result.delay();
  }

  int serial() {
    try (var zone = group.store().lease(ZONE).orElseThrow()) {
      return zone.get().serial();
    }
  }

  /// Returns the RRsets that the zone currently serves.
  ServedSnapshot served(ServedSnapshot before, Set<ServedSnapshot.PublishedKey> keys) {
    try (var zone = group.store().lease(ZONE).orElseThrow()) {
      return ServedSnapshot.read(zone.get(), before, keys, nowMillis / 1_000);
    }
  }

  /// Returns the zone's DNSSEC status as operators see it.
  Optional<ZoneSigning> report() {
    try (var zone = group.store().lease(ZONE).orElseThrow()) {
      var cluster = settings();
      var ttl =
          cluster
              .zoneKeys(ZONE)
              .filter(RolloverStep::dependsOnZoneTtl)
              .map(signed -> LongestTtl.of(zone.get(), group, signed, cluster, nowMillis));
      var steps =
          new NextSteps(
              new DsInstructions(cluster, parentZones, _ -> true), Instant.ofEpochMilli(nowMillis));
      return new SigningReport(cluster).of(ZONE, Optional.of(zone.get()), ttl, steps);
    }
  }

  void create(String text) throws InterruptedException {
    edit(ZoneEdit.newBuilder().setCreate(ZoneText.newBuilder().setText(text)));
  }

  void replace(String text) throws InterruptedException {
    edit(ZoneEdit.newBuilder().setReplace(ZoneText.newBuilder().setText(text)));
  }

  void edit(List<Operation> steps) throws InterruptedException {
    edit(ZoneEdit.newBuilder().setOperations(Operations.newBuilder().addAllOperations(steps)));
  }

  private void edit(ZoneEdit.Builder edit) throws InterruptedException {
    var request =
        SubmitRequest.newBuilder()
            .setAuthor(OPERATOR)
            .setAllZonesAllowed(true)
            .setChangeset(
                Changeset.newBuilder()
                    .setRequestId(EditRequest.newId(random))
                    .addZones(edit.setOrigin(ZONE.toString())))
            .build();
    requireCommitted(group.leader().submit(request).join());
  }

  private static void requireCommitted(EditOutcome outcome) {
    if (!(outcome instanceof EditOutcome.Committed)) {
      throw new AssertionError("an edit was not committed: " + outcome);
    }
  }
}

package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.DnssecOperations.KeyRole;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetText;
import io.swarmdns.proto.SigningPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The operator in the rollover simulation. Starts rollovers, changes the policy, disables and
/// enables DNSSEC and edits the zone, at random times and unrealistically often.
final class RolloverSimOperator {
  static final String NAME = "admin";
  static final String PARENT = "192.0.2.53";

  private static final int[] ALGORITHMS = {13, 15, 15};
  private static final int[] TTLS = {30, 300, 3_600, 86_400, 172_800};
  private static final int[] KEY_TTLS = {60, 300, 3_600, 86_400};
  private static final int[] EXPIRES = {3_600, 86_400, 604_800, 1_209_600, 3_600_000};
  private static final String[] OWNERS = {"www", "*.wild", "a.b", "sub"};
  private final RolloverSimWorld world;

  /// The time of the last emergency rollover. The operator does not confirm DS records that were
  /// requested earlier, because they belong to a replaced key.
  private long emergencyRollMillis;

  /// The time of the last forced removal of the signatures. DS records that were requested earlier
  /// are exempt from the checks.
  private long forcedUnsignMillis;

  RolloverSimOperator(RolloverSimWorld world) {
    this.world = world;
  }

  long emergencyRollMillis() {
    return emergencyRollMillis;
  }

  long forcedUnsignMillis() {
    return forcedUnsignMillis;
  }

  void begin() throws InterruptedException {
    world.cluster.setFeatureLevel(FeatureLevel.CURRENT);
    var text =
        """
        @ 3600 SOA ns hostmaster 1 7200 3600 %d 300
        @ 3600 NS ns
        ns 3600 A 192.0.2.1
        www 300 A 192.0.2.1
        sub 300 NS ns.other.
        """
            .formatted(world.pick(EXPIRES));
    world.cluster.policy(policy());
    if (world.oneIn(2)) {
      new RolloverSimImport(world).run(text);
    } else {
      world.cluster.create(text);
      world.cluster.operations().sign(NAME, RolloverSimCluster.ZONE, "", Optional.empty());
    }
    world.after(RolloverSimWorld.HOUR, this::act);
  }

  /// Disables the policy's automatic rollovers and makes sure that signing is enabled, so that the
  /// keys can converge.
  void stop() throws InterruptedException {
    var policy = world.cluster.policy().toBuilder().clearZoneKeyDays().clearEntryKeyDays();
    world.cluster.policy(policy.build());
    useDefaultPolicy();
    if (world.setting.getKeysList().stream().filter(ZoneKeys::needsDs).count() > 1) {
      // Imported KSKs stay until a rollover replaces them.
      world.cluster.operations().roll(NAME, RolloverSimCluster.ZONE, KeyRole.ALL, false);
    }
    world.pollNow();
  }

  /// Enables signing, and replaces the policy that was inferred for an imported zone.
  private void useDefaultPolicy() throws InterruptedException {
    world
        .cluster
        .operations()
        .sign(NAME, RolloverSimCluster.ZONE, Settings.DEFAULT_POLICY, Optional.empty());
  }

  private SigningPolicy policy() {
    var policy =
        SigningPolicy.newBuilder()
            .setAlgorithm(world.pick(ALGORITHMS))
            .setTwoKeys(world.oneIn(2))
            .setDenialValue(world.below(3))
            .setSignatureDays(world.pick(0, 3, 14))
            .setKeyTtlSeconds(world.pick(KEY_TTLS))
            .setSpreadSeconds(world.lagSeconds * world.pick(1, 1, 2));
    if (world.oneIn(3)) {
      policy.setZoneKeyDays(world.pick(7, 30, 90));
    }
    if (world.oneIn(3)) {
      policy.setEntryKeyDays(world.pick(14, 60, 180));
    }
    if (world.parentIsPolled) {
      policy.addParents(PARENT);
    }
    return policy.build();
  }

  private void act() throws InterruptedException {
    if (world.isQuiet) {
      return;
    }
    world.after(
        world.oneIn(4)
            ? world.between(0, RolloverSimWorld.HOUR)
            : world.between(0, 14 * RolloverSimWorld.DAY),
        this::act);
    if (world.hasLeader()) {
      if (world.oneIn(5)) {
        world.after(world.oneIn(2) ? 0 : world.between(0, RolloverSimWorld.DAY), world::partition);
      }
      switch (world.below(16)) {
        case 0, 1, 2, 3, 4 -> roll(world.oneIn(8));
        case 5, 6 -> setPolicy(policy());
        case 7 -> unsign(world.oneIn(3));
        case 8 -> serveLongTtlBriefly();
        case 9 -> serveLongDnskeyTtlBriefly();
        default -> edit();
      }
    }
  }

  private void roll(boolean atOnce) throws InterruptedException {
    var which = List.of(KeyRole.ALL, KeyRole.ZSK, KeyRole.KSK).get(world.below(3));
    world.log("roll %s%s".formatted(which, atOnce ? " now" : ""));
    if (atOnce) {
      world.caches.exemptKeys();
      emergencyRollMillis = world.now();
    }
    world.cluster.operations().roll(NAME, RolloverSimCluster.ZONE, which, atOnce);
    world.pollNow();
  }

  private void setPolicy(SigningPolicy next) throws InterruptedException {
    if (world.cluster.setting().isPresent()) {
      world.log("policy %s".formatted(next.toString().replace('\n', ' ')));
      world.cluster.policy(next);
      if (world.setting.hasOwnPolicy() && !world.setting.getEnding()) {
        useDefaultPolicy();
      }
      world.pollNow();
    }
  }

  private void serveLongTtlBriefly() throws InterruptedException {
    world.log("a TTL of three days");
    world.cluster.edit(List.of(set("brief", "TXT", 259_200, "long")));
    revertAndRoll(() -> world.cluster.edit(List.of(set("brief", "TXT", 30, "short"))));
  }

  /// Any edit publishes the DNSKEY RRset with the policy's TTL, before the signing job runs.
  private void serveLongDnskeyTtlBriefly() throws InterruptedException {
    var policy = world.cluster.policy();
    world.log("a DNSKEY TTL of three days");
    world.cluster.policy(policy.toBuilder().setKeyTtlSeconds(259_200).build());
    edit();
    revertAndRoll(() -> world.cluster.policy(policy));
  }

  /// Reverts a change within seconds, possibly too late for a node that is partitioned meanwhile,
  /// and starts a rollover.
  private void revertAndRoll(RolloverSimWorld.Action revert) {
    if (world.oneIn(4)) {
      world.after(0, world::partition);
    }
    world.after(
        world.between(1, 10 * RolloverSimWorld.SECOND),
        () -> {
          if (world.hasLeader() && !world.isQuiet) {
            world.log("the TTL is lowered again");
            revert.run();
            roll(false);
          }
        });
  }

  private void unsign(boolean atOnce) throws InterruptedException {
    world.log("unsign%s".formatted(atOnce ? " now" : ""));
    if (atOnce) {
      world.caches.exemptDelegations();
      forcedUnsignMillis = world.now();
    }
    world.cluster.operations().unsign(NAME, RolloverSimCluster.ZONE, atOnce);
    world.pollNow();
    world.after(world.between(0, 10 * RolloverSimWorld.DAY), this::sign);
  }

  private void sign() throws InterruptedException {
    if (world.hasLeader()) {
      world.log("sign");
      world.cluster.operations().sign(NAME, RolloverSimCluster.ZONE, "", Optional.empty());
      world.pollNow();
    } else {
      world.after(RolloverSimWorld.HOUR, this::sign);
    }
  }

  private void edit() throws InterruptedException {
    var steps = new ArrayList<Operation>();
    for (int i = world.below(3); i >= 0; i--) {
      steps.add(step(OWNERS[world.below(OWNERS.length)]));
    }
    if (world.oneIn(4)) {
      long serial = (world.cluster.serial() + 1) & 0xffffffffL;
      steps.add(
          set(
              "@",
              "SOA",
              world.pick(300, 3_600, 86_400),
              "ns hostmaster %d 7200 3600 %d %d"
                  .formatted(serial, world.pick(EXPIRES), world.pick(60, 300, 3_600))));
    }
    world.log("edit");
    world.cluster.edit(steps);
  }

  private Operation step(String owner) {
    var type = owner.equals("sub") ? "DS" : world.oneIn(2) ? "A" : "TXT";
    if (world.oneIn(4)) {
      return Operation.newBuilder()
          .setRemoveRrset(RRsetKey.newBuilder().setOwner(owner).setType(type))
          .build();
    }
    var data =
        switch (type) {
          case "DS" -> world.below(100) + " 13 2 " + "ab".repeat(32);
          case "A" -> "192.0.2." + world.below(9);
          default -> "t" + world.below(9);
        };
    return set(owner, type, world.pick(TTLS), data);
  }

  static Operation set(String owner, String type, int ttlSeconds, String data) {
    return Operation.newBuilder()
        .setSet(
            RRsetText.newBuilder()
                .setOwner(owner)
                .setType(type)
                .setTtlSeconds(ttlSeconds)
                .addRecords(data))
        .build();
  }
}

package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import java.util.function.Consumer;

/// Simulates one year of a signed zone. The seed determines all events.
final class RolloverSimulation {
  /// The time within which all rollovers must finish after the operator has stopped making changes.
  private static final long CONVERGENCE_MAX = 60 * RolloverSimWorld.DAY;

  private final RolloverSimWorld world;
  private final RolloverSimLeader leader;
  private final RolloverSimOperator operator;
  private final RolloverSimParent parent;

  /// The statistics of one run.
  ///
  /// @param checks the number of combinations of cached RRsets that were validated
  record Result(int keys, long checks) {}

  private RolloverSimulation(long seed, Consumer<String> trace) {
    world = new RolloverSimWorld(seed, trace);
    leader = new RolloverSimLeader(world);
    operator = new RolloverSimOperator(world);
    parent = new RolloverSimParent(world, operator);
  }

  /// @param trace receives one line for each event
  static Result run(long seed, Consumer<String> trace) throws InterruptedException {
    var year = new RolloverSimulation(seed, trace);
    try {
      return year.run();
    } catch (AssertionError | RuntimeException e) {
      year.world.log("%s%n%s".formatted(e, year.world.setting));
      throw e;
    }
  }

  private Result run() throws InterruptedException {
    world.log(
        "name servers lag by up to %d s; DS records are %s"
            .formatted(
                world.lagSeconds, world.parentIsPolled ? "polled" : "confirmed by the operator"));
    operator.begin();
    leader.interrupted();
    world.after(RolloverSimWorld.HOUR, parent::pollCds);
    world.after(world.between(0, 30 * RolloverSimWorld.DAY), this::changeLeader);
    runUntil(world.now() + RolloverSimWorld.YEAR);
    world.log("the quiet phase begins");
    world.isQuiet = true;
    operator.stop();
    long restMillis = world.now();
    while (!hasConverged()) {
      if (world.now() > restMillis + CONVERGENCE_MAX) {
        throw new AssertionError("the keys did not converge");
      }
      runUntil(world.now() + RolloverSimWorld.DAY);
    }
    return new Result(leader.keyCount(), world.caches.checks());
  }

  /// Makes the cluster leaderless for a random time, after which a new leader takes over.
  private void changeLeader() {
    if (!world.isQuiet) {
      long millis =
          world.oneIn(3)
              ? world.between(0, 5 * RolloverSimWorld.DAY)
              : world.between(0, RolloverSimWorld.MINUTE);
      world.log("no leader for %d s".formatted(millis / RolloverSimWorld.SECOND));
      world.leaderlessUntilMillis = world.now() + millis;
      world.nextPollMillis = world.leaderlessUntilMillis;
      world.cluster.changeLeader();
      world.after(world.between(millis, millis + 60 * RolloverSimWorld.DAY), this::changeLeader);
    }
  }

  private void runUntil(long endMillis) throws InterruptedException {
    while (true) {
      long lookMillis = Math.max(world.nextPollMillis, world.leaderlessUntilMillis);
      long atMillis = Math.min(lookMillis, world.nextMillis());
      if (atMillis > endMillis) {
        world.cluster.setTime(endMillis);
        return;
      }
      world.cluster.setTime(atMillis);
      if (world.nextMillis() == atMillis) {
        world.step();
        leader.interrupted();
      } else {
        leader.poll();
      }
    }
  }

  /// Whether the zone has either one ZSK and one KSK or a single CSK, and the parent zone has the
  /// matching DS record.
  private boolean hasConverged() {
    var setting = world.setting;
    if (KeyRollover.isRolling(setting) || setting.getEnding() || setting.getKeysCount() == 0) {
      return false;
    }
    var keys = setting.getKeysList();
    int algorithm = world.cluster.policy().getAlgorithm();
    if (keys.stream().filter(ZoneKeys::needsDs).count() != 1
        || keys.stream().filter(ZoneKeys::signsZone).count() != 1
        || keys.stream().anyMatch(key -> key.getAlgorithm() != algorithm)
        || !keys.stream().allMatch(key -> ZoneKeys.needsDs(key) || ZoneKeys.signsZone(key))) {
      throw new AssertionError("the zone has surplus keys or lacks a key");
    }
    return parent.isUpToDate();
  }
}

package io.swarmdns.authority.dnssec;

import java.util.function.Consumer;

/// A year of a signed zone, from a seed.
final class RolloverSimulation {
  /// After everybody has left the zone alone, all that was begun is to end.
  private static final long CONVERGENCE_MAX = 60 * RolloverSimWorld.DAY;

  private final RolloverSimWorld world;
  private final RolloverSimLeader leader;
  private final RolloverSimOperator operator;
  private final RolloverSimParent parent;

  /// What there was of it.
  ///
  /// @param checks pairs of what a resolver may have had
  record Result(int keys, long checks) {}

  private RolloverSimulation(long seed, Consumer<String> trace) {
    world = new RolloverSimWorld(seed, trace);
    leader = new RolloverSimLeader(world);
    operator = new RolloverSimOperator(world);
    parent = new RolloverSimParent(world, operator);
  }

  /// @param trace is told what happens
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
        "servers are %d s late, the parent is %s"
            .formatted(world.lagSeconds, world.parentIsPolled ? "asked" : "told of"));
    operator.begin();
    world.after(RolloverSimWorld.HOUR, parent::pollCds);
    world.after(world.between(0, 30 * RolloverSimWorld.DAY), this::changeLeader);
    runUntil(world.now() + RolloverSimWorld.YEAR);
    world.log("everybody rests");
    world.isQuiet = true;
    operator.stop();
    long restMillis = world.now();
    while (!hasConverged()) {
      if (world.now() > restMillis + CONVERGENCE_MAX) {
        throw new AssertionError("the keys never come to rest");
      }
      runUntil(world.now() + RolloverSimWorld.DAY);
    }
    return new Result(leader.keyCount(), world.caches.checks());
  }

  /// Nobody leads for a while, then another node.
  private void changeLeader() {
    if (!world.isQuiet) {
      long millis =
          world.oneIn(3)
              ? world.between(0, 5 * RolloverSimWorld.DAY)
              : world.between(0, RolloverSimWorld.MINUTE);
      world.log("nobody leads for %d s".formatted(millis / RolloverSimWorld.SECOND));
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

  /// One key signs the zone, one the keys, or the same does both, and the parent leads to it.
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
      throw new AssertionError("keys are left over, or missing");
    }
    return parent.isUpToDate();
  }
}

package io.swarmdns.authority.dnssec;

import java.util.function.Consumer;

/// A year of a signed zone, from a seed.
final class SigningYear {
  /// After everybody has left the zone alone, all that was begun is to end.
  private static final long REST_MAX = 60 * YearWorld.DAY;

  private final YearWorld world;
  private final YearLeader leader;
  private final YearPeople people;
  private final YearParent parent;

  /// What there was of it.
  ///
  /// @param checks pairs of what a resolver may have had
  record Result(int keys, long checks) {}

  private SigningYear(long seed, Consumer<String> trace) {
    world = new YearWorld(seed, trace);
    leader = new YearLeader(world);
    people = new YearPeople(world);
    parent = new YearParent(world, people);
  }

  /// @param trace is told what happens
  static Result run(long seed, Consumer<String> trace) throws InterruptedException {
    var year = new SigningYear(seed, trace);
    try {
      return year.run();
    } catch (AssertionError | RuntimeException e) {
      year.world.tell("%s%n%s".formatted(e, year.world.setting));
      throw e;
    }
  }

  private Result run() throws InterruptedException {
    world.tell(
        "servers are %d s late, the parent is %s"
            .formatted(world.lagSeconds, world.parentIsAsked ? "asked" : "told of"));
    people.begin();
    world.after(YearWorld.HOUR, parent::look);
    world.after(world.between(0, 30 * YearWorld.DAY), this::changeLeader);
    runUntil(world.now() + YearWorld.YEAR);
    world.tell("everybody rests");
    world.isCalm = true;
    people.rest();
    long restMillis = world.now();
    while (!isAtRest()) {
      if (world.now() > restMillis + REST_MAX) {
        throw new AssertionError("the keys never come to rest");
      }
      runUntil(world.now() + YearWorld.DAY);
    }
    return new Result(leader.keyCount(), world.caches.checks());
  }

  /// Nobody leads for a while, then another node.
  private void changeLeader() {
    if (!world.isCalm) {
      long millis =
          world.oneIn(3) ? world.between(0, 5 * YearWorld.DAY) : world.between(0, YearWorld.MINUTE);
      world.tell("nobody leads for %d s".formatted(millis / YearWorld.SECOND));
      world.absentMillis = world.now() + millis;
      world.lookMillis = world.absentMillis;
      world.cluster.changeLeader();
      world.after(world.between(millis, millis + 60 * YearWorld.DAY), this::changeLeader);
    }
  }

  private void runUntil(long endMillis) throws InterruptedException {
    while (true) {
      long lookMillis = Math.max(world.lookMillis, world.absentMillis);
      long atMillis = Math.min(lookMillis, world.nextMillis());
      if (atMillis > endMillis) {
        world.cluster.at(endMillis);
        return;
      }
      world.cluster.at(atMillis);
      if (world.nextMillis() == atMillis) {
        world.step();
        leader.interrupted();
      } else {
        leader.look();
      }
    }
  }

  /// One key signs the zone, one the keys, or the same does both, and the parent leads to it.
  private boolean isAtRest() {
    var setting = world.setting;
    if (KeyCourse.isChanging(setting) || setting.getEnding() || setting.getKeysCount() == 0) {
      return false;
    }
    var keys = setting.getKeysList();
    int algorithm = world.cluster.policy().getAlgorithm();
    if (keys.stream().filter(ZoneKeys::isForParent).count() != 1
        || keys.stream().filter(ZoneKeys::signsZone).count() != 1
        || keys.stream().anyMatch(key -> key.getAlgorithm() != algorithm)
        || !keys.stream().allMatch(key -> ZoneKeys.isForParent(key) || ZoneKeys.signsZone(key))) {
      throw new AssertionError("keys are left over, or missing");
    }
    return parent.hasWhatItShould();
  }
}

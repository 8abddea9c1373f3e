package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.KeyData;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The parent in a simulated year. It follows its child late, and in half of all years the cluster
/// has to believe what somebody says of it.
final class YearParent {
  private final YearWorld world;
  private final YearPeople people;

  YearParent(YearWorld world, YearPeople people) {
    this.world = world;
    this.people = people;
  }

  /// What it was asked for.
  private record Order(List<byte[]> records, boolean isEnding, long atMillis) {}

  private static Set<ByteString> set(List<byte[]> records) {
    return records.stream().map(ByteString::copyFrom).collect(Collectors.toSet());
  }

  private boolean has(List<byte[]> records) {
    return set(records).equals(set(world.delegation));
  }

  boolean hasWhatItShould() {
    return has(wanted());
  }

  /// What the parent is to have, as the zone says, or `swarmctl dnssec ds`.
  private List<byte[]> wanted() {
    var cds = world.caches.at(RrType.CDS);
    if (cds.isEmpty()) {
      return world.delegation;
    }
    return Arrays.equals(cds.get().records().getFirst(), new byte[5])
        ? List.of()
        : cds.get().records();
  }

  private boolean isWaitedFor() {
    return world
        .cluster
        .report()
        .filter(report -> report.getNextMillis() == 0 && report.getNext().contains("the parent"))
        .isPresent();
  }

  /// Reads what the zone wants, and does that some time later.
  void look() {
    long pause =
        world.isCalm ? 6 * YearWorld.HOUR : world.between(YearWorld.HOUR, 4 * YearWorld.DAY);
    var order = new Order(wanted(), world.setting.getEnding(), world.now());
    boolean isWaitedFor = isWaitedFor();
    long later = 0;
    if (!has(order.records())) {
      later = world.between(YearWorld.MINUTE, world.isCalm ? YearWorld.HOUR : 2 * YearWorld.DAY);
      world.after(later, () -> follow(order));
    }
    if (isWaitedFor && !world.parentIsAsked) {
      later += world.between(0, world.isCalm ? YearWorld.HOUR : YearWorld.DAY);
      world.after(later, () -> say(order));
      if (world.oneIn(4)) { // and once more, by mistake
        later += world.between(0, YearWorld.HOUR);
        world.after(later, () -> say(order));
      }
    }
    world.after(later + pause, this::look);
  }

  private void follow(Order order) {
    if (world.delegation.isEmpty() && !set(wanted()).equals(set(order.records()))) {
      return; // before it trusts a zone it looks whether that still wants it (RFC 8078 §3.3)
    }
    world.delegation = order.records();
    world.tell(
        "the parent has %s".formatted(order.records().stream().map(KeyData::namedTag).toList()));
    world.caches.parent(set(order.records()), world.now());
    if (order.atMillis() < people.endedMillis()) {
      world.caches.excuseDelegations();
    }
    world.caches.check(world.now());
    if (world.parentIsAsked) {
      world.lookMillis =
          Math.min(world.lookMillis, world.now() + world.between(0, YearWorld.MINUTE));
    }
  }

  /// Somebody says that the parent has what it was to have.
  private void say(Order order) throws InterruptedException {
    boolean isAsked =
        world.setting.getEnding()
            || world.setting.getKeysList().stream().anyMatch(ZoneKeys::isForParent);
    if (isAsked
        && world.leads()
        && has(order.records())
        && order.isEnding() == world.setting.getEnding()
        && order.atMillis() > people.hurriedMillis()) {
      world.tell("somebody says that the parent has it");
      world.cluster.people().confirm(YearPeople.NAME, YearCluster.ZONE);
      world.lookNow();
    }
  }
}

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
final class RolloverSimParent {
  private final RolloverSimWorld world;
  private final RolloverSimOperator operator;

  RolloverSimParent(RolloverSimWorld world, RolloverSimOperator operator) {
    this.world = world;
    this.operator = operator;
  }

  /// What it was asked for.
  private record DsRequest(List<byte[]> records, boolean isEnding, long atMillis) {}

  private static Set<ByteString> set(List<byte[]> records) {
    return records.stream().map(ByteString::copyFrom).collect(Collectors.toSet());
  }

  private boolean has(List<byte[]> records) {
    return set(records).equals(set(world.delegation));
  }

  boolean isUpToDate() {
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
  void pollCds() {
    long pause =
        world.isQuiet
            ? 6 * RolloverSimWorld.HOUR
            : world.between(RolloverSimWorld.HOUR, 4 * RolloverSimWorld.DAY);
    var order = new DsRequest(wanted(), world.setting.getEnding(), world.now());
    boolean isWaitedFor = isWaitedFor();
    long later = 0;
    if (!has(order.records())) {
      later =
          world.between(
              RolloverSimWorld.MINUTE,
              world.isQuiet ? RolloverSimWorld.HOUR : 2 * RolloverSimWorld.DAY);
      world.after(later, () -> publishDs(order));
    }
    if (isWaitedFor && !world.parentIsPolled) {
      later += world.between(0, world.isQuiet ? RolloverSimWorld.HOUR : RolloverSimWorld.DAY);
      world.after(later, () -> confirmDs(order));
      if (world.oneIn(4)) { // and once more, by mistake
        later += world.between(0, RolloverSimWorld.HOUR);
        world.after(later, () -> confirmDs(order));
      }
    }
    world.after(later + pause, this::pollCds);
  }

  private void publishDs(DsRequest order) {
    if (world.delegation.isEmpty() && !set(wanted()).equals(set(order.records()))) {
      return; // before it trusts a zone it looks whether that still wants it (RFC 8078 §3.3)
    }
    world.delegation = order.records();
    world.log(
        "the parent has %s".formatted(order.records().stream().map(KeyData::namedTag).toList()));
    world.caches.onParentChanged(set(order.records()), world.now());
    if (order.atMillis() < operator.forcedUnsignMillis()) {
      world.caches.exemptDelegations();
    }
    world.caches.check(world.now());
    if (world.parentIsPolled) {
      world.nextPollMillis =
          Math.min(world.nextPollMillis, world.now() + world.between(0, RolloverSimWorld.MINUTE));
    }
  }

  /// Somebody says that the parent has what it was to have.
  private void confirmDs(DsRequest order) throws InterruptedException {
    boolean isAsked =
        world.setting.getEnding()
            || world.setting.getKeysList().stream().anyMatch(ZoneKeys::needsDs);
    if (isAsked
        && world.hasLeader()
        && has(order.records())
        && order.isEnding() == world.setting.getEnding()
        && order.atMillis() > operator.emergencyRollMillis()) {
      world.log("somebody says that the parent has it");
      world.cluster.operations().confirmDs(RolloverSimOperator.NAME, RolloverSimCluster.ZONE);
      world.pollNow();
    }
  }
}

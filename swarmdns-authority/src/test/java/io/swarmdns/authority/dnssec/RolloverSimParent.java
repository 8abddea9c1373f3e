package io.swarmdns.authority.dnssec;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.sign.KeyData;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The parent zone in the rollover simulation. It updates its DS records after a random delay, and
/// changes their TTL at random. For half of the seeds, the cluster does not query the parent zone
/// and relies on the operator's confirmation.
final class RolloverSimParent {
  private final RolloverSimWorld world;
  private final RolloverSimOperator operator;

  RolloverSimParent(RolloverSimWorld world, RolloverSimOperator operator) {
    this.world = world;
    this.operator = operator;
  }

  /// A DS RRset that the child zone requested, and the time of the request.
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

  /// Returns the DS records that the zone requests in its CDS RRset. `swarmctl dnssec ds` prints
  /// the same records.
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
        .filter(
            report -> report.getNextMillis() == 0 && report.getNext().contains("at your registrar"))
        .isPresent();
  }

  /// Reads the zone's CDS RRset, and schedules the DS update for a random later time.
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
    } else if (world.oneIn(20)) {
      world.changeParentTtl();
      world.log("the DS TTL is %d".formatted(world.parentTtlSeconds));
      world.setDelegation(world.delegation);
    }
    if (isWaitedFor && !world.parentIsPolled) {
      later += world.between(0, world.isQuiet ? RolloverSimWorld.HOUR : RolloverSimWorld.DAY);
      world.after(later, () -> confirmDs(order));
      if (world.oneIn(4)) { // The operator confirms a second time by mistake.
        later += world.between(0, RolloverSimWorld.HOUR);
        world.after(later, () -> confirmDs(order));
      }
    }
    world.after(later + pause, this::pollCds);
  }

  private void publishDs(DsRequest order) {
    if (world.delegation.isEmpty() && !set(wanted()).equals(set(order.records()))) {
      return; // RFC 8078 §3.3: the parent rechecks the CDS RRset before it adds the first DS.
    }
    world.changeParentTtl();
    world.setDelegation(order.records());
    world.log(
        "the parent zone has DS records for %s with TTL %d"
            .formatted(
                order.records().stream().map(KeyData::namedTag).toList(), world.parentTtlSeconds));
    if (order.atMillis() < operator.forcedUnsignMillis()) {
      world.caches.exemptDelegations();
    }
    world.caches.check(world.now());
    if (world.parentIsPolled) {
      world.nextPollMillis =
          Math.min(world.nextPollMillis, world.now() + world.between(0, RolloverSimWorld.MINUTE));
    }
  }

  /// Simulates the operator's confirmation that the parent zone has published the requested DS
  /// records.
  private void confirmDs(DsRequest order) throws InterruptedException {
    boolean isAsked =
        world.setting.getEnding()
            || world.setting.getKeysList().stream().anyMatch(ZoneKeys::needsDs);
    if (isAsked
        && world.hasLeader()
        && has(order.records())
        && order.isEnding() == world.setting.getEnding()
        && (!order.isEnding() || order.records().isEmpty())
        && order.atMillis() > operator.emergencyRollMillis()) {
      world.log("the operator confirms the DS records");
      world.cluster.operations().confirmDs(RolloverSimOperator.NAME, RolloverSimCluster.ZONE);
      world.pollNow();
    }
  }
}

package io.swarmdns.authority.memory;

import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.MemoryReport;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.proto.ZoneEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Runs on the leader of a placement group, and admits new zone data only if it fits on every
/// connected node of the group, because followers cannot reject committed data. Each node must
/// remain able to compact its largest zone, which also suffices for a restart. Thread-safe.
public final class MemoryAdmission {
  /// An edit that adds at most this much is always admitted, unless it creates a zone or is part of
  /// a bulk operation.
  private static final int SMALL_EDIT_BYTES = 16 << 10;

  private final MemoryMonitor guard;
  private final Supplier<List<AppliedReport>> followers;
  private final List<Reservation> reservations = new ArrayList<>();

  /// The memory for an admitted zone, which a follower's report omits until it has applied the
  /// zone.
  public static final class Reservation implements AutoCloseable {
    private final long bytes;
    private volatile long index = Long.MAX_VALUE;

    private Reservation(long bytes) {
      this.bytes = bytes;
    }

    public void committedAt(long logIndex) {
      index = logIndex;
    }

    /// Cancels the reservation unless the zone was committed.
    @Override
    public void close() {
      if (index == Long.MAX_VALUE) {
        index = -1;
      }
    }
  }

  /// @param followers supplies the newest report of each connected follower that has a memory limit
  public MemoryAdmission(MemoryMonitor guard, Supplier<List<AppliedReport>> followers) {
    this.guard = guard;
    this.followers = followers;
  }

  /// Returns a rejection if an edit of one log entry adds data for which a node has no memory.
  public Optional<Refused> rejection(SubmitRequest request) {
    var zones = request.getChangeset().getZonesList();
    long added = addedBytes(request);
    boolean isLarge = added > (request.getBulk() ? 0 : SMALL_EDIT_BYTES);
    try {
      if (isLarge || zones.stream().anyMatch(ZoneEdit::hasCreate)) {
        guard.report().ifPresent(memory -> require("the leader", memory, 0, added, 0));
        followers.get().forEach(node -> require(node.getNode(), node.getMemory(), 0, added, 0));
      }
      return Optional.empty();
    } catch (MemoryLimitException e) {
      return Optional.of(e.refused(zones.isEmpty() ? "" : zones.getFirst().getOrigin()));
    }
  }

  /// Estimates the growth. A replacement is not counted, because it may shrink a large zone.
  private static long addedBytes(SubmitRequest request) {
    long bytes = 0;
    for (var change : request.getDifferenceList()) {
      bytes += change.getAfter().getSerializedSize() - change.getBefore().getSerializedSize();
    }
    for (var zone : request.getChangeset().getZonesList()) {
      bytes += zone.hasCreate() ? zone.getSerializedSize() + request.getStream().size() : 0;
      for (var operation : zone.getOperations().getOperationsList()) {
        if (operation.hasSet() || operation.hasAdd() || operation.hasPatch()) {
          bytes += operation.getSerializedSize();
        }
      }
    }
    return bytes;
  }

  /// Admits a whole zone that the leader has already built.
  ///
  /// @param replacedBytes the size of the version that the zone replaces, or 0
  /// @param sender the node that submitted the zone, and keeps its own copy until the commit
  /// @throws MemoryLimitException if the zone does not fit on a node
  public synchronized Reservation reserve(long bytes, long replacedBytes, String sender) {
    long growth = bytes - replacedBytes;
    guard
        .report()
        .map(memory -> memory.toBuilder().setFreeBytes(memory.getFreeBytes() + bytes).build())
        .ifPresent(memory -> require("the leader", memory, bytes, growth, 0));
    var nodes = followers.get();
    long applied =
        nodes.stream().mapToLong(AppliedReport::getIndex).min().orElse(Long.MAX_VALUE - 1);
    reservations.removeIf(each -> each.index <= applied);
    for (var node : nodes) {
      long pending =
          reservations.stream()
              .filter(each -> each.index > node.getIndex())
              .mapToLong(each -> each.bytes)
              .sum();
      var memory =
          node.getMemory().toBuilder().setFreeBytes(node.getMemory().getFreeBytes() - pending);
      long peak = MemoryMonitor.BUILD_FACTOR * bytes + (node.getNode().equals(sender) ? bytes : 0);
      require(node.getNode(), memory.build(), bytes, growth, peak);
    }
    reservations.add(new Reservation(Math.max(0, growth)));
    return reservations.getLast();
  }

  private static void require(
      String node, MemoryReport memory, long zoneBytes, long growthBytes, long peakBytes) {
    long compaction = Math.max(memory.getCompactionBytes(), MemoryMonitor.BUILD_FACTOR * zoneBytes);
    long needed = Math.max(peakBytes, growthBytes > 0 ? growthBytes + compaction : 0);
    if (needed > Math.max(0, memory.getFreeBytes())) {
      throw new MemoryLimitException(node, memory, needed);
    }
  }
}

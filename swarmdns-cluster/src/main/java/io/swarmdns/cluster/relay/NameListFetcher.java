package io.swarmdns.cluster.relay;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.proto.NameListPiece;
import io.swarmdns.proto.NameListRequest;
import io.swarmdns.proto.NameListsGrpc;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.zone.limit.FloodedZones;
import io.swarmdns.zone.limit.NameList;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches a [NameList] for each of the [FloodedZones], refreshes it while the flood lasts, and
/// drops it afterwards. Without a list, all unknown names of a zone share one limit. Not
/// thread-safe; calls of [#run] must not overlap.
public final class NameListFetcher {
  private static final Logger LOG = LoggerFactory.getLogger(NameListFetcher.class);
  private static final RateLimitedLogger FAILURE_LOG = new RateLimitedLogger(LOG);

  /// The delay between calls of [#run].
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /// The memory for all lists together. One list may use half of it, so that its replacement fits
  /// beside it.
  private static final long BYTES_MAX = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

  /// The memory that a list needs besides its names, including the objects of this class.
  private static final int OVERHEAD_BYTES = 256;

  static final Duration REFRESH_MIN = Duration.ofSeconds(10);

  /// Makes the refresh interval of two million names one minute.
  private static final long REFRESH_NANOS_PER_NAME = 30_000;

  /// The delay after a zone was too large, which a holder determines by counting its names.
  static final Duration OVERSIZED_DELAY = Duration.ofMinutes(1);

  static final Duration KEPT_AFTER_FLOOD = Duration.ofMinutes(1);

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);

  /// A run starts no call after this time, so that newer floods get their turn.
  private static final Duration RUN_MAX = Duration.ofSeconds(5);

  private final ServedZones served;
  private final IntFunction<List<Channel>> holders;
  private final long bytesMax;
  private final LongSupplier nanoTime;
  private final Map<ZoneId, Flood> floods = new HashMap<>();
  private long usedBytes;

  /// The state of one flooded zone.
  private static final class Flood {
    long reportedNanos;
    long dueNanos;

    /// The serial of the current list; empty if there is no list.
    OptionalInt serial = OptionalInt.empty();

    long bytes;

    Flood(long nowNanos) {
      dueNanos = nowNanos;
    }
  }

  /// @param holders returns the peer ports of a placement group's holders, most preferred first
  public NameListFetcher(ServedZones served, IntFunction<List<Channel>> holders) {
    this(served, holders, BYTES_MAX, System::nanoTime);
  }

  NameListFetcher(
      ServedZones served,
      IntFunction<List<Channel>> holders,
      long bytesMax,
      LongSupplier nanoTime) {
    this.served = served;
    this.holders = holders;
    this.bytesMax = bytesMax;
    this.nanoTime = nanoTime;
  }

  /// Handles the floods that were reported since the last call. Blocks.
  public void run() {
    long startNanos = nanoTime.getAsLong();
    var reported = served.floodedZones().takeReports();
    for (var zone : reported) {
      floods.computeIfAbsent(zone, _ -> new Flood(startNanos)).reportedNanos = startNanos;
    }
    dropEndedFloods(startNanos);
    for (var zone : reported) {
      var flood = floods.get(zone);
      if (flood != null && startNanos - flood.dueNanos >= 0 && hasTime(startNanos)) {
        var delay = refresh(zone, flood, startNanos);
        flood.dueNanos = nanoTime.getAsLong() + delay.toNanos();
      }
    }
  }

  private boolean hasTime(long startNanos) {
    return nanoTime.getAsLong() - startNanos < RUN_MAX.toNanos();
  }

  private void dropEndedFloods(long nowNanos) {
    for (var entries = floods.entrySet().iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      if (nowNanos - entry.getValue().reportedNanos > KEPT_AFTER_FLOOD.toNanos()) {
        served.floodedZones().removeNames(entry.getKey());
        usedBytes -= entry.getValue().bytes;
        entries.remove();
      }
    }
  }

  /// Tries the holders in turn, and returns the delay until the next refresh. A failure keeps the
  /// current list.
  private Duration refresh(ZoneId id, Flood flood, long startNanos) {
    var zone = served.current().get(id);
    var failure = Status.UNAVAILABLE.withDescription("no holder is available");
    for (var holder : zone == null ? List.<Channel>of() : holders.apply(zone.group())) {
      try {
        fetch(holder, id, flood);
        long names = flood.bytes / NameList.BYTES_PER_NAME;
        return Duration.ofNanos(Math.max(REFRESH_MIN.toNanos(), names * REFRESH_NANOS_PER_NAME));
      } catch (StatusRuntimeException e) {
        failure = e.getStatus();
      }
      if (failure.getCode() == Status.Code.OUT_OF_RANGE || !hasTime(startNanos)) {
        break;
      }
    }
    FAILURE_LOG.warn(
        "cannot fetch the names of the flooded zone {}, so new names share the rate limit"
            + " of the flood: {}",
        id,
        reason(failure));
    return failure.getCode() == Status.Code.OUT_OF_RANGE ? OVERSIZED_DELAY : REFRESH_MIN;
  }

  /// A holder reports only that the zone exceeds the requested size, which depends on the memory
  /// that is left.
  String reason(Status failure) {
    if (failure.getCode() != Status.Code.OUT_OF_RANGE) {
      return String.valueOf(failure.asException().getMessage());
    }
    return usedBytes > bytesMax / 2
        ? "the current name lists leave memory for only " + namesMax() + " more names"
        : "the zone exceeds the limit of " + namesMax() + " names";
  }

  private int namesMax() {
    long freeBytes = Math.min(bytesMax / 2, bytesMax - usedBytes) - OVERHEAD_BYTES;
    return (int) Math.max(0, freeBytes / NameList.BYTES_PER_NAME);
  }

  private void fetch(Channel holder, ZoneId zone, Flood flood) {
    var request =
        NameListRequest.newBuilder()
            .setZone(zone.toString())
            .setSeed(served.hasher().seed())
            .setNamesMax(namesMax());
    flood.serial.ifPresent(request::setKnownSerial);
    // Closing the context ends the call if this node stops reading it.
    try (var call = Context.current().withCancellation()) {
      call.run(() -> {
        var pieces =
            NameListsGrpc.newBlockingStub(holder)
                .withDeadlineAfter(CALL_TIMEOUT)
                .list(request.build());
        if (pieces.hasNext()) {
          var first = pieces.next();
          install(zone, flood, first, read(first, pieces, request.getNamesMax()));
        }
      });
    }
  }

  private static NameList read(NameListPiece first, Iterator<NameListPiece> rest, int namesMax) {
    if (first.getNames() < 0 || first.getNames() > namesMax) {
      throw invalid("the name list exceeds the requested size");
    }
    var list = new NameList(first.getNames());
    addEntries(first, list);
    rest.forEachRemaining(piece -> addEntries(piece, list));
    if (!list.isComplete()) {
      throw invalid("the name list has fewer entries than announced");
    }
    return list;
  }

  private static void addEntries(NameListPiece piece, NameList list) {
    try {
      for (int i = 0; i < piece.getEntriesCount(); i++) {
        list.add(piece.getEntries(i));
      }
    } catch (IllegalStateException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  private static StatusRuntimeException invalid(String reason) {
    return Status.DATA_LOSS.withDescription(reason).asRuntimeException();
  }

  private void install(ZoneId zone, Flood flood, NameListPiece first, NameList list) {
    LOG.debug("fetched {} names of the flooded zone {}", first.getNames(), zone);
    long bytes = OVERHEAD_BYTES + (long) first.getNames() * NameList.BYTES_PER_NAME;
    usedBytes += bytes - flood.bytes;
    flood.bytes = bytes;
    flood.serial = OptionalInt.of(first.getSerial());
    served.floodedZones().putNames(zone, list);
  }
}

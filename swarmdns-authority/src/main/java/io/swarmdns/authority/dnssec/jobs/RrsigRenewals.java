package io.swarmdns.authority.dnssec.jobs;

import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.sign.ValidityPeriod;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/// Tracks, for each zone that this node signs, the earliest RRSIG expiration and the names that are
/// due for re-signing. Finding these names requires a scan of the whole zone, so one scan supplies
/// many edits. Thread-safe, provided that only one thread works on a zone at a time.
public final class RrsigRenewals {
  /// The maximum number of names that one scan collects.
  static final int LISTED_MAX = 50_000;

  /// The maximum number of names that one edit re-signs. The limit keeps the edit short, because
  /// other edits must wait for it.
  private static final int BATCH_SIZE = 200;

  /// The minimum and maximum pause between two re-signing edits. An edit takes about 20 ms of CPU
  /// time, so with the maximum pause fewer than 1% of queries coincide with an edit. There is no
  /// pause while the zone has invalid signatures.
  private static final Duration URGENT_PAUSE = Duration.ofMillis(100);

  private static final Duration ROUTINE_PAUSE = Duration.ofSeconds(4);

  /// The target time for the routine re-signing of a whole zone. This is half of the available
  /// margin: a signature becomes due for renewal one day before its remaining validity falls below
  /// the zone's SOA EXPIRE.
  private static final Duration ZONE_PASS_MAX = Duration.ofHours(12);

  /// The maximum number of names in all re-signing edits that are in flight. Many small zones can
  /// share one log entry, while an ordinary edit never waits for more than two full batches.
  private static final int IN_FLIGHT_NAMES_MAX = 2 * BATCH_SIZE;

  /// The fixed cost of an edit, expressed as a number of names.
  private static final int EDIT_OVERHEAD_NAMES = 4;

  /// @param pause the delay after each edit that re-signs these names
  record Batch(List<DomainName> names, Duration pause) {}

  private final Map<ZoneId, Long> expirySeconds = new ConcurrentHashMap<>();
  private final Map<ZoneId, Batch> waiting = new ConcurrentHashMap<>();
  private final Semaphore inFlightNames = new Semaphore(IN_FLIGHT_NAMES_MAX, /* fair= */ true);

  /// The time from which each zone fails validation, in seconds since 1970. A zone has no entry if
  /// it has changed since its last scan.
  private final Map<ZoneId, Long> deadlineSeconds = new ConcurrentHashMap<>();

  /// Waits until the leader has capacity for an edit that signs the given number of names, and then
  /// runs `edit`.
  <T> T withCapacity(int names, ZoneLocks.Work<T> edit) throws InterruptedException {
    int permits = Math.min(BATCH_SIZE, EDIT_OVERHEAD_NAMES + names);
    inFlightNames.acquire(permits);
    try {
      return edit.run();
    } finally {
      inFlightNames.release(permits);
    }
  }

  /// Returns the position of a zone in the signer's queue: the time from which the zone fails
  /// validation. A zone that has changed comes after the zones that already fail, and before all
  /// others.
  long rank(ZoneId zone, Instant now) {
    return deadlineSeconds.getOrDefault(zone, now.getEpochSecond());
  }

  /// Records the validity of a zone's signatures before the zone's first run on this leader.
  void recordValidity(ZoneVersion zone, Instant now) {
    ValidityPeriod.of(zone, now)
        .ifPresent(period ->
            deadlineSeconds.put(zone.id(), now.getEpochSecond() + period.secondsLeft(now)));
  }

  /// Moves a zone ahead of all zones with valid signatures, because an operator may be waiting.
  void prioritize(ZoneId zone, Instant now) {
    deadlineSeconds.computeIfPresent(zone, (_, end) -> end < now.getEpochSecond() ? end : null);
  }

  /// @param firstEndSeconds the earliest RRSIG expiration, in seconds since the Unix epoch
  void recordScan(ZoneVersion zone, long firstEndSeconds, DueSignatures due, SigningPolicy policy) {
    expirySeconds.put(zone.id(), firstEndSeconds);
    if (due.isRoutine()) {
      deadlineSeconds.put(zone.id(), due.firstEndSeconds());
    } else {
      deadlineSeconds.computeIfPresent(zone.id(), (_, end) -> Math.min(end, firstEndSeconds));
    }
    // With ZONEMD, use the shortest pause. A large zone has no ZONEMD record until the edits have
    // stopped, and some secondary servers require that record.
    long millis =
        due.isRoutine() && !policy.getZonemd()
            ? ZONE_PASS_MAX.toMillis() * BATCH_SIZE / zone.recordCount()
            : 0;
    var pause =
        Duration.ofMillis(Math.clamp(millis, URGENT_PAUSE.toMillis(), ROUTINE_PAUSE.toMillis()));
    waiting.put(zone.id(), new Batch(due.names(), due.hasInvalid() ? Duration.ZERO : pause));
  }

  /// Discards the names queued for a zone after its keys or policy have changed, which forces a new
  /// scan.
  void invalidate(ZoneId zone) {
    waiting.remove(zone);
  }

  /// Records the earliest RRSIG expiration of a zone that cannot currently be signed.
  void recordExpiry(ZoneVersion zone) {
    expirySeconds.computeIfAbsent(zone.id(), _ -> SignatureEnds.of(zone).firstEndSeconds());
  }

  /// Removes and returns the names for the next re-signing edit. If that edit fails, the next scan
  /// finds the names again.
  Batch next(ZoneId zone) {
    var due = Objects.requireNonNullElse(waiting.remove(zone), new Batch(List.of(), URGENT_PAUSE));
    var names = due.names();
    if (names.size() <= BATCH_SIZE) {
      if (!names.isEmpty()) {
        deadlineSeconds.remove(zone);
      }
      return new Batch(names, URGENT_PAUSE);
    }
    waiting.put(zone, new Batch(names.subList(BATCH_SIZE, names.size()), due.pause()));
    return new Batch(names.subList(0, BATCH_SIZE), due.pause());
  }

  OptionalLong firstExpirySeconds() {
    return expirySeconds.values().stream().mapToLong(Long::longValue).min();
  }

  void forget(ZoneId zone) {
    expirySeconds.remove(zone);
    deadlineSeconds.remove(zone);
    waiting.remove(zone);
  }
}

package io.swarmdns.authority.dnssec;

import io.swarmdns.proto.SigningPolicy;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.DueSignatures;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.store.ZoneVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/// What a leader remembers of the signatures in its zones: when the first one ends, and which names
/// wait for new ones. To find these takes a pass over the whole zone, so one pass is for many
/// edits. Thread-safe, with one thread at a time for each zone.
final class RrsigRenewals {
  /// Names that one pass lists.
  static final int LISTED_MAX = 50_000;

  /// Names whose signatures are renewed by one edit: as long as that takes, others wait.
  private static final int BATCH_SIZE = 200;

  /// Between two edits. One takes some 20 ms of a processor: in routine, less than a hundredth of
  /// the queries meet one.
  private static final Duration URGENT_PAUSE = Duration.ofMillis(100);

  private static final Duration ROUTINE_PAUSE = Duration.ofSeconds(4);

  /// For a whole zone. Signatures are due a day before they would end within its EXPIRE.
  private static final Duration ZONE_PASS_MAX = Duration.ofHours(12);

  /// @param pause after these, or between their edits
  record Batch(List<DomainName> names, Duration pause) {}

  private final Map<DomainName, Long> expirySeconds = new ConcurrentHashMap<>();
  private final Map<DomainName, Batch> waiting = new ConcurrentHashMap<>();

  /// @param firstEndSeconds since 1970
  void recordScan(ZoneVersion zone, long firstEndSeconds, DueSignatures due, SigningPolicy policy) {
    expirySeconds.put(zone.origin(), firstEndSeconds);
    // A large zone has no digest while it is edited, and some secondaries insist on one.
    long millis =
        due.isRoutine() && !policy.getZonemd()
            ? ZONE_PASS_MAX.toMillis() * BATCH_SIZE / zone.recordCount()
            : 0;
    var pause =
        Duration.ofMillis(Math.clamp(millis, URGENT_PAUSE.toMillis(), ROUTINE_PAUSE.toMillis()));
    waiting.put(zone.origin(), new Batch(due.names(), pause));
  }

  /// Its keys or its policy are others: what waits is found anew.
  void invalidate(DomainName zone) {
    waiting.remove(zone);
  }

  /// Of a zone that cannot be signed at this moment.
  void recordExpiry(ZoneVersion zone) {
    expirySeconds.computeIfAbsent(zone.origin(), _ -> SignatureEnds.of(zone).firstEndSeconds());
  }

  /// The names for the next edit. If that fails, the next pass finds them again.
  Batch next(DomainName zone) {
    var due = Objects.requireNonNullElse(waiting.remove(zone), new Batch(List.of(), URGENT_PAUSE));
    var names = due.names();
    if (names.size() <= BATCH_SIZE) {
      return new Batch(names, URGENT_PAUSE);
    }
    waiting.put(zone, new Batch(names.subList(BATCH_SIZE, names.size()), due.pause()));
    return new Batch(names.subList(0, BATCH_SIZE), due.pause());
  }

  OptionalLong firstExpirySeconds() {
    return expirySeconds.values().stream().mapToLong(Long::longValue).min();
  }

  void forget(DomainName zone) {
    expirySeconds.remove(zone);
    waiting.remove(zone);
  }

  void clear() {
    expirySeconds.clear();
    waiting.clear();
  }
}

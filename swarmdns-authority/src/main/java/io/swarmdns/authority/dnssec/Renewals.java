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
final class Renewals {
  /// Names that one pass lists.
  static final int LISTED_MAX = 50_000;

  /// Names whose signatures are renewed by one edit: as long as that takes, others wait.
  private static final int AT_ONCE = 200;

  /// Between two edits. One takes some 20 ms of a processor: in routine, less than a hundredth of
  /// the queries meet one.
  private static final Duration HURRIED = Duration.ofMillis(100);

  private static final Duration ROUTINE = Duration.ofSeconds(4);

  /// For a whole zone. Signatures are due a day before they would end within its EXPIRE.
  private static final Duration ZONE_MAX = Duration.ofHours(12);

  /// @param pause after these, or between their edits
  record Batch(List<DomainName> names, Duration pause) {}

  private final Map<DomainName, Long> endSeconds = new ConcurrentHashMap<>();
  private final Map<DomainName, Batch> waiting = new ConcurrentHashMap<>();

  /// @param firstEndSeconds since 1970
  void found(ZoneVersion zone, long firstEndSeconds, DueSignatures due, SigningPolicy policy) {
    endSeconds.put(zone.origin(), firstEndSeconds);
    // A large zone has no digest while it is edited, and some secondaries insist on one.
    long millis =
        due.isRoutine() && !policy.getZonemd()
            ? ZONE_MAX.toMillis() * AT_ONCE / zone.recordCount()
            : 0;
    var pause = Duration.ofMillis(Math.clamp(millis, HURRIED.toMillis(), ROUTINE.toMillis()));
    waiting.put(zone.origin(), new Batch(due.names(), pause));
  }

  /// Its keys or its policy are others: what waits is found anew.
  void reconsider(DomainName zone) {
    waiting.remove(zone);
  }

  /// Of a zone that cannot be signed at this moment.
  void noteEnd(ZoneVersion zone) {
    endSeconds.computeIfAbsent(zone.origin(), _ -> SignatureEnds.of(zone).firstEndSeconds());
  }

  /// The names for the next edit. If that fails, the next pass finds them again.
  Batch next(DomainName zone) {
    var due = Objects.requireNonNullElse(waiting.remove(zone), new Batch(List.of(), HURRIED));
    var names = due.names();
    if (names.size() <= AT_ONCE) {
      return new Batch(names, HURRIED);
    }
    waiting.put(zone, new Batch(names.subList(AT_ONCE, names.size()), due.pause()));
    return new Batch(names.subList(0, AT_ONCE), due.pause());
  }

  OptionalLong firstEndSeconds() {
    return endSeconds.values().stream().mapToLong(Long::longValue).min();
  }

  void forget(DomainName zone) {
    endSeconds.remove(zone);
    waiting.remove(zone);
  }

  void clear() {
    endSeconds.clear();
    waiting.clear();
  }
}

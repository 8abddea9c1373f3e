package io.swarmdns.authority.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.sign.SignatureEnds;
import io.swarmdns.zone.store.ZoneVersion;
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

  private final Map<DomainName, Long> endSeconds = new ConcurrentHashMap<>();
  private final Map<DomainName, List<DomainName>> waiting = new ConcurrentHashMap<>();

  /// @param firstEndSeconds since 1970
  void found(DomainName zone, long firstEndSeconds, List<DomainName> due) {
    endSeconds.put(zone, firstEndSeconds);
    waiting.put(zone, due);
  }

  /// Of a zone that cannot be signed at this moment.
  void noteEnd(ZoneVersion zone) {
    endSeconds.computeIfAbsent(zone.origin(), _ -> SignatureEnds.of(zone).firstEndSeconds());
  }

  /// The names for the next edit. If that fails, the next pass finds them again.
  List<DomainName> next(DomainName zone) {
    var due = Objects.requireNonNullElse(waiting.remove(zone), List.<DomainName>of());
    if (due.size() <= AT_ONCE) {
      return due;
    }
    waiting.put(zone, due.subList(AT_ONCE, due.size()));
    return due.subList(0, AT_ONCE);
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

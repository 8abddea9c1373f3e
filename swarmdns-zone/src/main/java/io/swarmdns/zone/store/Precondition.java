package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// A condition that a zone must meet before changes are applied. The condition is evaluated against
/// the zone's newest version, even if that version is only proposed and not yet published. A name
/// exists only if it has records, so empty non-terminals do not count as existing (RFC 2136
/// §2.4.4).
public sealed interface Precondition {
  ZoneId zone();

  /// The zone exists and has this SOA serial.
  record SerialIs(ZoneId zone, int serial) implements Precondition {}

  record ZoneExists(ZoneId zone) implements Precondition {}

  record ZoneAbsent(ZoneId zone) implements Precondition {}

  /// An RRset of this type exists at the name, with any content.
  record RRsetExists(ZoneId zone, DomainName owner, int type) implements Precondition {}

  record RRsetAbsent(ZoneId zone, DomainName owner, int type) implements Precondition {}

  /// The RRset consists of exactly these records, ignoring their order and the case of embedded
  /// names ([CanonicalRdata]).
  ///
  /// @param ttlSeconds the required TTL, or [#ANY_TTL]
  record RRsetEquals(ZoneId zone, DomainName owner, int type, int ttlSeconds, List<byte[]> records)
      implements Precondition {
    /// Matches any TTL.
    public static final int ANY_TTL = -1;

    public RRsetEquals {
      records = List.copyOf(records);
    }
  }

  record NameExists(ZoneId zone, DomainName owner) implements Precondition {}

  record NameAbsent(ZoneId zone, DomainName owner) implements Precondition {}
}

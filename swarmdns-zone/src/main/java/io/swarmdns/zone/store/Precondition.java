package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.List;

/// A condition that a zone must meet before changes are applied. The condition is evaluated against
/// the zone's newest version, even if that version is only proposed and not yet published. A name
/// exists only if it has records, so empty non-terminals do not count as existing (RFC 2136
/// §2.4.4).
public sealed interface Precondition {
  DomainName origin();

  /// The zone exists and has this SOA serial.
  record SerialIs(DomainName origin, int serial) implements Precondition {}

  record ZoneExists(DomainName origin) implements Precondition {}

  record ZoneAbsent(DomainName origin) implements Precondition {}

  /// An RRset of this type exists at the name, with any content.
  record RRsetExists(DomainName origin, DomainName owner, int type) implements Precondition {}

  record RRsetAbsent(DomainName origin, DomainName owner, int type) implements Precondition {}

  /// The RRset consists of exactly these records, ignoring their order and the case of embedded
  /// names ([CanonicalRdata]).
  ///
  /// @param ttlSeconds the required TTL, or [#ANY_TTL]
  record RRsetEquals(
      DomainName origin, DomainName owner, int type, int ttlSeconds, List<byte[]> records)
      implements Precondition {
    /// Matches any TTL.
    public static final int ANY_TTL = -1;

    public RRsetEquals {
      records = List.copyOf(records);
    }
  }

  record NameExists(DomainName origin, DomainName owner) implements Precondition {}

  record NameAbsent(DomainName origin, DomainName owner) implements Precondition {}
}

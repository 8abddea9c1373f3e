package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One operation of an edit, expressed relative to the zone's current content, as in an
/// administrator's change or a DNS UPDATE (RFC 2136 §3.4.2). Operations are applied in order, and
/// each one sees the effects of the previous ones.
///
/// An operation that changes an RRset also removes the RRset's signatures. If the RRset stays the
/// same, its signatures are kept. RDATA must be uncompressed and well-formed for its type, and the
/// caller must not modify it afterwards.
public sealed interface EditOperation {
  /// A special TTL value that keeps the RRset's current TTL. A new RRset gets the TTL of the zone's
  /// SOA record.
  int TTL_AS_IT_IS = -1;

  DomainName owner();

  /// Creates or replaces an RRset.
  ///
  /// @param type the record type; RRSIG denotes all signatures at the name ([RRsetData])
  /// @param ttlSeconds 0 to 2^31-1, or [#TTL_AS_IT_IS]
  /// @param records the RDATA of at least one record
  record SetRRset(DomainName owner, int type, int ttlSeconds, List<byte[]> records)
      implements EditOperation {
    public SetRRset {
      records = List.copyOf(records);
    }
  }

  /// Adds records to an RRset, creating the RRset if necessary. The TTL applies to the whole RRset
  /// (RFC 2181 §5.2). A name can have only one SOA, CNAME or DNAME record, so a new record of these
  /// types replaces the existing one.
  record AddRecords(DomainName owner, int type, int ttlSeconds, List<byte[]> records)
      implements EditOperation {
    public AddRecords {
      records = List.copyOf(records);
    }
  }

  /// Removes records from an RRset. Records that do not exist are ignored.
  record RemoveRecords(DomainName owner, int type, List<byte[]> records) implements EditOperation {
    public RemoveRecords {
      records = List.copyOf(records);
    }
  }

  /// Deletes an RRset if it exists.
  record DeleteRRset(DomainName owner, int type) implements EditOperation {}

  /// Deletes all RRsets at a name. At the apex, the SOA and NS RRsets and their signatures are kept
  /// (RFC 2136 §3.4.2.3).
  record DeleteName(DomainName owner) implements EditOperation {}

  /// Replaces the derived data of a name. Runs after all other operations, and only if the name
  /// then has a source record.
  ///
  /// @param deriver returns the new data, or empty to keep the current data; may reject the edit by
  ///   throwing `IllegalArgumentException`
  record Derive(DomainName owner, Function<SourceRecord, Optional<Derivation>> deriver)
      implements EditOperation {}
}

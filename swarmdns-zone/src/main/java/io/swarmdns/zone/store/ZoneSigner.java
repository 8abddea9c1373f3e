package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Provides the DNSSEC signing operations for the zones of a [ZoneStore].
@FunctionalInterface
public interface ZoneSigner {
  /// A signer that leaves all zones unsigned.
  ZoneSigner NOBODY = _ -> Optional.empty();

  /// Returns the signing operations for the zone's current keys and settings, or empty if this
  /// cluster does not sign the zone.
  ///
  /// @throws IllegalStateException if this node cannot access the zone's keys
  Optional<Signing> of(ZoneVersion zone);

  /// Returns the reasons why resolvers would reject a zone that has just been signed in full. A
  /// zone with such problems is not published.
  default List<String> problems(ZoneVersion signed) {
    return List.of();
  }

  /// Returns whether the zone's signatures are this signer's and are about to be removed. Edits
  /// then need no signatures.
  default boolean isUnsigning(ZoneId zone) {
    return false;
  }

  /// Computes the DNSSEC records for the edits of one zone.
  interface Signing {
    /// Returns whether the zone already has signatures and an NSEC or NSEC3 chain that this signer
    /// can maintain. If so, edits are signed with [#complete]. Otherwise the zone must first be
    /// signed with [#begin].
    boolean hasBegun(ZoneVersion zone);

    /// Returns whether the signer maintains the records of this type. Ordinary edits cannot change
    /// such records.
    boolean isOurs(int type, boolean atApex);

    /// Returns the edits to the signer's records at the apex. The key records, such as DNSKEY, are
    /// set with every edit. If `begins` is true, the NSEC3PARAM record is also set or deleted.
    List<RRsetEdit> apex(DomainName origin, boolean begins);

    /// Returns the edits that sign the whole zone and build a new NSEC or NSEC3 chain, regardless
    /// of the DNSSEC records that the zone already has.
    List<RRsetEdit> begin(ZoneVersion zone);

    /// Returns the edits that update the signatures and the NSEC or NSEC3 chain after an edit.
    ///
    /// @param base the version before the edit, for which [#hasBegun] is true
    /// @param next the version after the edit, which still has the signatures of unchanged RRsets
    /// @param touched the names whose nodes differ from `base`, and any other names to check
    List<RRsetEdit> complete(ZoneVersion base, ZoneVersion next, Collection<DomainName> touched);

    /// Returns the final edits, which can be computed only after all other records have been
    /// signed, such as a new ZONEMD record.
    ///
    /// @param changes the changes to `base` so far, including signatures
    default List<RRsetEdit> finish(ZoneVersion base, List<RRsetChange> changes) {
      return List.of();
    }

    /// Returns a variant for background signing. Because no client is waiting, the variant also
    /// does work that is slow in a large zone, such as computing the ZONEMD digest.
    default Signing unhurried() {
      return this;
    }
  }
}

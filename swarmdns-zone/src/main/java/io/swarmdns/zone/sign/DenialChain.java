package io.swarmdns.zone.sign;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.ZoneVersion;

/// A zone's chain of NSEC or of NSEC3 records, as one of its versions has it.
interface DenialChain extends DenialChainPatch.Chain {
  /// The chain that a zone is to have.
  ///
  /// @param version which may have another, or none
  static DenialChain of(SigningPlan.Denial denial, ZoneVersion version) {
    return denial == SigningPlan.Denial.NSEC
        ? new NsecChain(version)
        : new Nsec3Chain(version, denial == SigningPlan.Denial.NSEC3_OPT_OUT);
  }

  /// The type of its records.
  int type();

  /// Where a name stands in the circle.
  byte[] key(DomainName name);

  /// The name that has the record of a link.
  DomainName owner(byte[] key);

  /// Whether a name is to have a link.
  boolean covers(NameContent name);

  /// Whether a name has a link in this version.
  default boolean hasLink(NameContent name) {
    return covers(name);
  }

  /// The data of a link's record.
  ///
  /// @param next the key of the next
  /// @param bitmap which types the name has (RFC 4034 §4.1.2)
  byte[] data(byte[] next, byte[] bitmap);

  /// The bitmap in such data.
  byte[] bitmap(byte[] data);
}

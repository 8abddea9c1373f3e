package io.swarmdns.authority.acl;

import io.swarmdns.zone.name.DomainName;
import java.util.Optional;
import java.util.regex.Pattern;

/// The owner names of the TXT records of ACME challenges.
final class ChallengeNames {
  /// For dns-account-01, the first label is 80 bits of the account's digest in Base32
  /// (draft-ietf-acme-dns-account-label).
  private static final Pattern CHALLENGE =
      Pattern.compile("(_[a-z2-7]{16}\\.)?_acme-challenge\\..*");

  private ChallengeNames() {}

  /// Returns the name of the DNS-01 challenge (RFC 8555 §8.4) that validates the same host. Empty
  /// unless the name belongs to a DNS-01 or dns-account-01 challenge.
  static Optional<DomainName> asDns01(DomainName owner) {
    var challenge = CHALLENGE.matcher(owner.toString());
    if (!challenge.matches()) {
      return Optional.empty();
    }
    return challenge.group(1) == null ? Optional.of(owner) : owner.parent();
  }
}

package io.swarmdns.authority.guard;

import io.swarmdns.zone.check.StoredZoneChecks;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.regex.Pattern;

/// Recognizes the records of DNS-01 challenges (RFC 8555 §8.4), which exist only for minutes.
public final class AcmeRecords {
  private static final Pattern DIGEST = Pattern.compile("[\\w-]{43}");

  private AcmeRecords() {}

  /// Also matches the names of dns-account-01, which have a further label in front.
  public static boolean isChallengeName(DomainName name) {
    return ("." + name).contains("._acme-challenge.");
  }

  /// Whether all records of a TXT RRset have the form of a digest.
  static boolean hasOnlyDigests(List<byte[]> texts) {
    return !texts.isEmpty()
        && texts.stream().map(StoredZoneChecks::text).allMatch(DIGEST.asMatchPredicate());
  }

  /// Whether TXT records are challenges, by their name or by their form.
  public static boolean areChallenges(DomainName owner, List<byte[]> texts) {
    return isChallengeName(owner) || hasOnlyDigests(texts);
  }
}

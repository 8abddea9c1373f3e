package io.swarmdns.authority.dnssec;

import io.swarmdns.authority.dnssec.keys.ZoneKeys;
import io.swarmdns.proto.SignedZone;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.sign.KeyData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// The part of the DNSSEC safety check that needs only a zone's signing state, so that any node can
/// apply it to any change. A change is refused only for problems that it introduces; otherwise a
/// zone that is already bogus could not be repaired step by step.
public final class KeyStateCheck {
  private KeyStateCheck() {}

  /// Returns the reason why a change would make validating resolvers reject the zone.
  ///
  /// @param before the default instance if the cluster does not sign the zone yet
  public static Optional<String> problem(ZoneId zone, SignedZone before, SignedZone after) {
    var ds = new KnownDs(zone, after);
    // Compare both sets of keys with the newest DS records, so that recording them is never
    // refused.
    var oldKeys =
        after.toBuilder()
            .clearKeys()
            .addAllKeys(before.getKeysList())
            .setStripping(before.getStripping());
    boolean wasBroken = before.getKeysCount() > 0 && new KnownDs(zone, oldKeys.build()).isBroken();
    if (ds.isBroken() && !wasBroken) {
      return Optional.of(ds.text() + " would match no key that signs the DNSKEY RRset");
    }
    var known = algorithmProblems(before);
    return algorithmProblems(after).stream().filter(each -> !known.contains(each)).findFirst();
  }

  /// Each algorithm in the DNSKEY RRset must sign every RRset (RFC 4035 §2.2).
  private static List<String> algorithmProblems(SignedZone zone) {
    if (zone.getStripping() || zone.getKeysCount() == 0) {
      return List.of();
    }
    var published = zone.getKeysList().stream().filter(ZoneKeys::isPublished).toList();
    var algorithms = new TreeSet<Integer>();
    published.forEach(key -> algorithms.add(key.getAlgorithm()));
    zone.getForeignKeysList().forEach(key -> algorithms.add(KeyData.algorithm(key.toByteArray())));
    var problems = new ArrayList<String>();
    if (published.isEmpty()) {
      problems.add("the zone would publish none of its keys");
    }
    for (int algorithm : algorithms) {
      var keys = published.stream().filter(key -> key.getAlgorithm() == algorithm).toList();
      var subject = "the DNSKEY RRset would have a key of algorithm " + algorithm;
      if (keys.isEmpty()) {
        problems.add(subject + " only from another operator; see swarmctl dnssec foreign remove");
      } else if (keys.stream().noneMatch(ZoneKeys::signsKeys)) {
        problems.add(subject + ", but no key of that algorithm would sign the DNSKEY RRset");
      } else if (keys.stream().noneMatch(ZoneKeys::signsZone)) {
        problems.add(subject + ", but no key of that algorithm would sign the zone's records");
      }
    }
    return problems;
  }
}

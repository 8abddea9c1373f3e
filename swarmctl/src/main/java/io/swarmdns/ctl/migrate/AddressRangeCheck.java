package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;

/// Reports address ranges such as `192.0.2.1-192.0.2.9` in the ACLs of one zone.
///
/// Knot DNS and NSD compare addresses in the machine's byte order, so on most machines a range
/// matches other addresses than the documented ones. A range within the last octet matches at least
/// the documented addresses, so only an allow rule with such a range can be translated safely.
///
/// @param effect the part of the zone's configuration that depends on the ACL
public record AddressRangeCheck(ImportNotes remarks, String origin, Effect effect) {
  /// Checks a range in a rule that allows access.
  public void allowed(LegacyConfigLine line, AddressSet range) {
    var first = range.networks().getFirst().replaceFirst("/.*", "");
    if (range.isWithin(AddressSet.network(first + (first.contains(":") ? "/120" : "/24")))) {
      remarks.add(
          line.place(),
          "the old server also matches addresses outside this range: only the range gets a grant");
    } else {
      unsupported(line);
    }
  }

  /// Reports a range that cannot be translated, such as a range in a rule that denies access.
  public void unsupported(LegacyConfigLine line) {
    var reason =
        "has a range, which the old server does not match as documented: write it as networks";
    remarks.addUnsupported(
        origin, new UnsupportedSetting(line.place(), line.keyword(), effect, reason));
  }
}

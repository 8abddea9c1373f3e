package io.swarmdns.admin.acme;

import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.zone.name.DomainName;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds a CAA RRset of the cluster that forbids a CA (RFC 8659). Blocks.
///
/// @param identities the CA's issuer domain names; if there are none, every restriction is reported
record CaaCheck(ClusterRecords records, Collection<String> identities) {
  private static final int HOPS_MAX = 8;
  private static final int CRITICAL = 128;
  private static final Set<String> KNOWN_TAGS =
      Set.of("issue", "issuewild", "iodef", "issuemail", "issuevmc");
  private static final Pattern PROPERTY = Pattern.compile("(\\d+) (\\w+) \"\\s*([^;\"\\s]*)(.*)");

  /// @param name a requested name, which may be a wildcard
  Optional<String> obstacle(String name) {
    for (var owner : DomainName.parse(name.replace("*.", "") + ".").upwards().toList()) {
      var rrset = lookUp(owner);
      if (!rrset.isEmpty()) {
        return permits(rrset, name)
            ? Optional.empty()
            : Optional.of(
                "the CAA records of %s restrict the issuance for %s: %.300s%s"
                    .formatted(
                        owner,
                        name,
                        String.join(", ", rrset),
                        identities.isEmpty()
                            ? ""
                            : "; they must permit " + String.join(" or ", identities)));
      }
    }
    return Optional.empty();
  }

  private List<String> lookUp(DomainName start) {
    var name = start;
    for (int hops = 0; hops < HOPS_MAX; hops++) {
      var owner = name;
      var rrsets =
          records
              .publicZone(owner)
              .or(() -> records.context().locator().zoneOf(owner))
              .map(zone -> records.at(zone, owner))
              .orElse(Map.of());
      var alias = rrsets.get("CNAME");
      if (alias == null) {
        return rrsets.getOrDefault("CAA", List.of());
      }
      name = DomainName.parse(alias.getFirst());
    }
    return List.of();
  }

  /// A property with parameters (RFC 8657) does not count as a permission, because it may name
  /// another account or method.
  private boolean permits(List<String> rrset, String name) {
    var byTag = new HashMap<String, Boolean>();
    for (var record : rrset) {
      var property = PROPERTY.matcher(record.toLowerCase(Locale.ROOT));
      if (!property.matches()
          || (Integer.parseInt(property.group(1)) >= CRITICAL
              && !KNOWN_TAGS.contains(property.group(2)))) {
        return false;
      }
      byTag.merge(
          property.group(2),
          identities.stream().anyMatch(property.group(3)::equalsIgnoreCase)
              && !property.group(4).contains("="),
          Boolean::logicalOr);
    }
    boolean ofHosts = byTag.getOrDefault("issue", true);
    return name.startsWith("*.") ? byTag.getOrDefault("issuewild", ofHosts) : ofHosts;
  }
}

package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Grant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One rule of BIND's `update-policy`, such as `grant dhcp. subdomain dyn.example.org. A AAAA;`.
///
/// @param keys the names of the matching TSIG keys
/// @param isForAnyKey whether the rule also matches keys that are created later
/// @param name the name that `range` refers to; empty for the name of the request's key
record BindUpdateRule(
    BindStatement statement,
    Set<String> keys,
    boolean isForAnyKey,
    String name,
    Range range,
    List<String> types) {
  enum Range {
    NAME,
    NAME_AND_SUBDOMAINS,
    SUBDOMAINS
  }

  /// Parses a rule. The result is empty if SwarmDNS has no equivalent for the rule's type.
  ///
  /// @param defined the names of the TSIG keys in the configuration
  static Optional<BindUpdateRule> parse(BindStatement rule, String origin, Set<String> defined) {
    var kind = rule.word(2).toLowerCase(Locale.ROOT);
    var types = types(rule, kind.equals("zonesub") ? 3 : 4); // only zonesub has no name field
    Optional<Range> range =
        switch (kind) {
          case "name", "self" -> Optional.of(Range.NAME);
          case "subdomain", "selfsub", "zonesub" -> Optional.of(Range.NAME_AND_SUBDOMAINS);
          case "selfwild" -> Optional.of(Range.SUBDOMAINS);
          default -> Optional.empty();
        };
    if (range.isEmpty() || types.stream().anyMatch(type -> type.contains("("))) {
      return Optional.empty(); // grants have no record limits such as TXT(3)
    }
    // Name the zone explicitly. A grant without names or types would be unrestricted, whereas a
    // zonesub rule covers NS records only if the rule lists that type.
    var name =
        kind.startsWith("self")
            ? ""
            : kind.equals("zonesub") ? origin : ZoneOrigins.canonical(rule.word(3));
    var identity = ZoneOrigins.canonical(rule.word(1));
    boolean isForAnyKey =
        identity.equals("*.") && name.isEmpty(); // unsigned requests have no "self"
    return Optional.of(
        new BindUpdateRule(rule, keys(identity, defined), isForAnyKey, name, range.get(), types));
  }

  private static List<String> types(BindStatement rule, int first) {
    for (int i = first; i < rule.words().size(); i++) {
      if (rule.words().get(i).is("grant") || rule.words().get(i).is("deny")) {
        throw rule.missingSemicolon(i);
      }
    }
    return rule.words().stream()
        .skip(first)
        .map(type -> type.text().toUpperCase(Locale.ROOT))
        .toList();
  }

  private static Set<String> keys(String identity, Set<String> defined) {
    if (!identity.startsWith("*.")) {
      return Set.of(identity);
    }
    var suffix = identity.substring(1);
    return defined.stream().filter(key -> key.endsWith(suffix)).collect(Collectors.toSet());
  }

  boolean isDenial() {
    return statement.is("deny");
  }

  /// Returns a rule for only the name that this rule's range refers to.
  BindUpdateRule apex() {
    return new BindUpdateRule(statement, keys, isForAnyKey, name, Range.NAME, types);
  }

  /// Returns whether an update might match both rules.
  boolean overlaps(BindUpdateRule other) {
    return (hasAllTypes() || other.hasAllTypes() || types.stream().anyMatch(other.types::contains))
        && ((isForAnyKey && other.isForAnyKey)
            || Stream.concat(keys.stream(), other.keys.stream())
                .filter(key -> matches(key) && other.matches(key))
                .anyMatch(key -> covers(other.base(key), key) || other.covers(base(key), key)));
  }

  private boolean hasAllTypes() {
    return types.isEmpty() || types.contains("ANY");
  }

  private boolean matches(String key) {
    return isForAnyKey || keys.contains(key);
  }

  private String base(String key) {
    return name.isEmpty() ? key : name;
  }

  private boolean covers(String owner, String key) {
    return owner.equals(base(key))
        || (range != Range.NAME && (base(key).equals(".") || owner.endsWith("." + base(key))));
  }

  /// Returns a grant for the rule's records. For [Range#SUBDOMAINS], it also covers the [#apex].
  UpdateAcl.RestrictedRule grant() {
    return toRule(Grant.newBuilder());
  }

  UpdateAcl.RestrictedRule exception() {
    return toRule(Grant.newBuilder().setException(true));
  }

  private UpdateAcl.RestrictedRule toRule(Grant.Builder records) {
    if (name.isEmpty()) {
      records.setKeyName(range == Range.NAME).setKeyTree(range != Range.NAME);
    } else if (range == Range.NAME) {
      records.addNames(name);
    } else {
      records.addTrees(name);
    }
    var who = keys.stream().map(Requesters::withKey).reduce(Requesters.NOBODY, Requesters::or);
    return new UpdateAcl.RestrictedRule(
        isForAnyKey ? Requesters.ANYBODY : who, records.addAllTypes(types).build());
  }
}

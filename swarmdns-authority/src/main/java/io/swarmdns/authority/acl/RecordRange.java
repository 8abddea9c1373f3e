package io.swarmdns.authority.acl;

import io.swarmdns.proto.Grant;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// The records that an UPDATE rule applies to.
///
/// @param names the name ranges; empty for all names
/// @param types the record types. An empty set means all types, except that a grant for specific
///   names then excludes the types in [#MUST_BE_NAMED].
record RecordRange(Set<NameRange> names, Set<Integer> types) {
  static final RecordRange ALL = new RecordRange(Set.of(), Set.of());

  /// A pseudo record type that stands for all types that are not in [#MUST_BE_NAMED].
  static final int DEFAULT_TYPES = -1;

  /// The record types that a grant for specific owner names allows only if the grant lists them
  /// explicitly. BIND's `update-policy` has this rule for NS, SOA, RRSIG, NSEC and NSEC3, because
  /// these records either belong to the zone rather than to one name, or delegate a subtree. The
  /// same reason applies to DNAME, and to NSEC3PARAM, which controls denial of existence for the
  /// whole zone.
  ///
  /// A grant for all names of a zone allows these types, like BIND's `allow-update`. The zone's own
  /// validation may still reject the change.
  private static final Set<Integer> MUST_BE_NAMED =
      Set.of(
          RrType.NS,
          RrType.SOA,
          RrType.DNAME,
          RrType.RRSIG,
          RrType.NSEC,
          RrType.NSEC3,
          RrType.NSEC3PARAM,
          RrType.ANY);

  /// @throws IllegalArgumentException if a name or type in the grant cannot be parsed
  static RecordRange of(Grant grant) {
    var names = new HashSet<NameRange>();
    grant.getNamesList().forEach(name -> names.add(new NameRange.Exactly(DomainName.parse(name))));
    grant
        .getTreesList()
        .forEach(name -> names.add(new NameRange.AtOrBelow(DomainName.parse(name))));
    if (grant.getKeyName()) {
      names.add(NameRange.KeyRelative.SELF);
    }
    if (grant.getKeyTree()) {
      names.add(NameRange.KeyRelative.AT_OR_BELOW);
    }
    return new RecordRange(
        Set.copyOf(names), AclRule.parseAll(grant.getTypesList(), RecordRange::type));
  }

  private static int type(String text) {
    return RecordTypes.parse(text).orElseThrow(() -> new IllegalArgumentException(text));
  }

  boolean isAll() {
    return names.isEmpty() && types.isEmpty();
  }

  /// Whether any name range is relative to the request's TSIG key.
  boolean dependsOnKey() {
    return names.stream().anyMatch(NameRange.KeyRelative.class::isInstance);
  }

  /// Whether this range includes all records that the request would change. A grant matches only in
  /// that case.
  boolean coversAll(AclRequest request) {
    return matchesName(request) && request.types().stream().allMatch(this::matchesType);
  }

  /// Whether this range includes at least one name of the request's zone.
  boolean overlapsZone(AclRequest request) {
    var key = request.keys().stream().findFirst();
    return names.isEmpty()
        || names.stream()
            .anyMatch(range -> range.overlaps(request.zones().getFirst().origin(), key));
  }

  private boolean matchesName(AclRequest request) {
    return names.isEmpty() || request.names().stream().anyMatch(names::contains);
  }

  private boolean matchesType(int type) {
    return types.contains(RrType.ANY)
        || types.contains(type)
        || types.isEmpty() && (names.isEmpty() || !MUST_BE_NAMED.contains(type));
  }

  /// Whether this range includes at least one record that the request would change. An exception (a
  /// deny rule) matches in that case.
  boolean coversAny(AclRequest request) {
    return (request.isForWholeZone() || matchesName(request))
        && (types.isEmpty()
            || types.contains(RrType.ANY)
            || request.types().contains(RrType.ANY)
            || request.types().contains(DEFAULT_TYPES)
            || request.types().stream().anyMatch(types::contains));
  }

  /// Explains why this range does not cover the request. The text follows "grant N" in a message.
  String describeMismatch(AclRequest request) {
    boolean lacksType = types.isEmpty() && matchesName(request);
    return lacksType
        ? "does not explicitly list type " + list(request.types())
        : "applies only to " + describeTypes(types) + describeNames();
  }

  private String describeNames() {
    return names.isEmpty() ? "any name" : AclRule.list(names);
  }

  /// Returns the text that precedes a name in messages, such as `TXT records of `. Empty for the
  /// default types.
  static String describeTypes(Set<Integer> types) {
    return types.isEmpty() || types.contains(DEFAULT_TYPES) ? "" : list(types) + " records of ";
  }

  private static String list(Set<Integer> types) {
    return types.stream().sorted().map(RecordTypes::name).collect(Collectors.joining(" or "));
  }
}

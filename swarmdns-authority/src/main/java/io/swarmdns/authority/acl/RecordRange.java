package io.swarmdns.authority.acl;

import io.swarmdns.proto.Grant;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// The records that a rule for updates is about.
///
/// @param names empty: every name
/// @param types empty: all that need not be named
record RecordRange(Set<NameRange> names, Set<Integer> types) {
  static final RecordRange ALL = new RecordRange(Set.of(), Set.of());

  /// Stands for all types that need not be named.
  static final int DEFAULT_TYPES = -1;

  /// Who may change some names, of whatever type, may not change these. BIND's `update-policy` has
  /// it so for NS, SOA, RRSIG, NSEC and NSEC3: they belong to the zone rather than to the name, or
  /// give others the names below. The same is true of DNAME, and of NSEC3PARAM, which decides how a
  /// whole zone denies names.
  ///
  /// Grants that name the type allow it, and so do those for a zone's every name, as BIND's
  /// `allow-update` does. Whether such a change is possible at all is for the zone to say.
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

  /// @throws IllegalArgumentException when any of it cannot be read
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

  /// Whether it depends on who signs.
  boolean dependsOnKey() {
    return names.stream().anyMatch(NameRange.KeyRelative.class::isInstance);
  }

  /// Whether it has everything that a request would change: what a grant needs.
  boolean coversAll(AclRequest request) {
    return matchesName(request) && request.types().stream().allMatch(this::matchesType);
  }

  private boolean matchesName(AclRequest request) {
    return names.isEmpty() || request.names().stream().anyMatch(names::contains);
  }

  private boolean matchesType(int type) {
    return types.contains(RrType.ANY)
        || types.contains(type)
        || types.isEmpty() && (names.isEmpty() || !MUST_BE_NAMED.contains(type));
  }

  /// Whether it has any of what a request would change: enough for an exception.
  boolean coversAny(AclRequest request) {
    return (request.isForWholeZone() || matchesName(request))
        && (types.isEmpty()
            || types.contains(RrType.ANY)
            || request.types().contains(RrType.ANY)
            || request.types().contains(DEFAULT_TYPES)
            || request.types().stream().anyMatch(types::contains));
  }

  /// For people: what it has, when a request would change more.
  String describeMismatch(AclRequest request) {
    boolean lacksType = types.isEmpty() && matchesName(request);
    return lacksType
        ? "does not name the type " + list(request.types())
        : "is for " + describeTypes(types) + describeNames();
  }

  private String describeNames() {
    return names.isEmpty() ? "every name" : AclRule.list(names);
  }

  /// As sentences have it before a name: `TXT of `; nothing for the usual types.
  static String describeTypes(Set<Integer> types) {
    return types.isEmpty() || types.contains(DEFAULT_TYPES) ? "" : list(types) + " of ";
  }

  private static String list(Set<Integer> types) {
    return types.stream().sorted().map(RecordTypes::name).collect(Collectors.joining(" or "));
  }
}

package io.swarmdns.authority.acl;

import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// An ACL rule, parsed for matching against requests. A rule is either a grant, which allows
/// requests, or an exception, which forbids them. An empty set of keys, networks or zones matches
/// every request.
///
/// @param number the number by which operators refer to the rule
record AclRule(
    int number,
    boolean isException,
    Set<Verb> verbs,
    Set<DomainName> keys,
    Set<Prefix> networks,
    Set<ZoneId> zones,
    boolean includesPrivate,
    RecordRange records) {
  private static final int LISTED_MAX = 3;

  /// Parses an ACL rule, failing closed: an invalid grant is ignored, and an invalid exception (a
  /// deny rule) denies every request.
  static Optional<AclRule> of(Setting setting) {
    int number = Integer.parseInt(setting.getKey().getName());
    var grant = setting.getGrant();
    try {
      return Optional.of(of(number, grant));
    } catch (IllegalArgumentException e) {
      return grant.getException() ? Optional.of(denyAll(number, grant)) : Optional.empty();
    }
  }

  private static AclRule denyAll(int number, Grant exception) {
    var verbs = EnumSet.allOf(Verb.class);
    if (!exception.getVerbsList().contains(Verb.QUERY)) {
      verbs.remove(Verb.QUERY); // as in the query engine, which reads only the rules for queries
    }
    return new AclRule(number, true, verbs, Set.of(), Set.of(), Set.of(), true, RecordRange.ALL);
  }

  private static AclRule of(int number, Grant grant) {
    var records = RecordRange.of(grant);
    if (!records.isAll() && !grant.getVerbsList().equals(List.of(Verb.UPDATE))) {
      throw new IllegalArgumentException(
          "only a grant for UPDATE can be restricted to names or record types");
    }
    if (!grant.getUnknownFields().asMap().isEmpty()) {
      throw new IllegalArgumentException(
          "the rule has conditions that require a newer version of SwarmDNS");
    }
    return new AclRule(
        number,
        grant.getException(),
        Set.copyOf(grant.getVerbsList()),
        parseAll(grant.getKeysList(), DomainName::parse),
        parseAll(grant.getNetworksList(), Prefix::parse),
        parseZones(grant.getZonesList()),
        grant.getIncludePrivate(),
        records);
  }

  /// Parses the zones of a stored rule. A rule that lists no zones names no view either, so it
  /// covers all zones of the default view and no others.
  static Set<ZoneId> parseZones(List<String> texts) {
    return texts.isEmpty() ? Set.of(ZoneId.of(DomainName.ROOT)) : parseAll(texts, ZoneId::parse);
  }

  static <T> Set<T> parseAll(List<String> texts, Function<String, T> parse) {
    return texts.stream().map(parse).collect(Collectors.toUnmodifiableSet());
  }

  /// Whether this is a grant that would match the request regardless of its TSIG key.
  boolean isGrantWithoutKey(AclRequest request) {
    return !isException && !usesKey(request);
  }

  private boolean usesKey(AclRequest request) {
    return !keys.isEmpty() || records.dependsOnKey() && !request.keys().isEmpty();
  }

  boolean matches(AclRequest request) {
    return matchesRequesterAndZone(request) && matchesRecords(request);
  }

  /// Whether this grant names the requested owner inside a private child zone on purpose. A subtree
  /// counts only if the grant is clearly meant for the parent zone.
  boolean namesInside(ZoneId child, AclRequest request) {
    boolean isForParent =
        zones.contains(request.zones().getFirst())
            && !new ZoneSelection(zones, includesPrivate).coversPrivate(child);
    return request.names().stream()
        .filter(records.names()::contains)
        .anyMatch(range ->
            switch (range) {
              case NameRange.Exactly _ -> true;
              case NameRange.AtOrBelow(var top) -> isForParent && top.isAtOrBelow(child.origin());
              case NameRange.KeyRelative _ -> false;
            });
  }

  /// Whether this rule allows changing at least one record of the zone, or forbids changing all.
  boolean matchesPrerequisites(AclRequest request) {
    return matchesRequesterAndZone(request)
        && (isException ? records.isAll() : records.overlapsZone(request));
  }

  private boolean matchesRequesterAndZone(AclRequest request) {
    return matchesAny(keys, request.keys())
        && matchesAny(zones, request.zones())
        && matchesAny(networks, request.networks())
        && !excludesPrivateZone(request);
  }

  /// An exception always covers private zones, so that making a zone private lifts no ban.
  private boolean excludesPrivateZone(AclRequest request) {
    return request.isPrivate()
        && !isException
        && !new ZoneSelection(zones, includesPrivate).coversPrivate(request.zones().getFirst());
  }

  private boolean matchesRecords(AclRequest request) {
    return isException ? records.coversAny(request) : records.coversAll(request);
  }

  private static <T> boolean matchesAny(Set<T> wanted, List<T> asked) {
    return wanted.isEmpty() || asked.stream().anyMatch(wanted::contains);
  }

  /// Describes the single condition of this rule that the request fails. Empty if the request fails
  /// no condition, or more than one.
  Optional<String> singleMismatch(AclRequest request) {
    var mismatches = new ArrayList<String>();
    if (!matchesAny(keys, request.keys())) {
      mismatches.add("applies only to requests signed with TSIG key " + list(keys));
    }
    if (!matchesAny(networks, request.networks())) {
      mismatches.add("applies only to requests from " + list(networks));
    }
    if (!matchesAny(zones, request.zones())) {
      mismatches.add("applies only to zone " + list(zones));
    } else if (excludesPrivateZone(request)) {
      mismatches.add("does not cover private zones; name the zone, or use --include-private");
    }
    if (!matchesRecords(request)) {
      mismatches.add(records.describeMismatch(request));
    }
    return Optional.of(mismatches)
        .filter(found -> found.size() == 1)
        .map(found -> "grant " + number + " " + found.getFirst());
  }

  static String list(Set<?> conditions) {
    return conditions.stream()
            .map(Object::toString)
            .sorted()
            .limit(LISTED_MAX)
            .collect(Collectors.joining(" or "))
        + (conditions.size() > LISTED_MAX ? " or others" : "");
  }

  /// Returns a message stating that this rule allows or forbids the request.
  String describe(Verb verb, AclRequest request) {
    var network = request.networks().stream().filter(networks::contains).findFirst();

    String who =
        network.map(Prefix::toString).orElse("any address")
            + (usesKey(request) ? " with key " + request.keys().getFirst() : "");
    var what = Acl.verbText(verb) + " " + request.describeTarget();
    return isException
        ? "exception " + number + " forbids " + who + " to " + what
        : "grant " + number + " allows " + who + " to " + what;
  }
}

package io.swarmdns.authority.acl;

import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.settings.SettingsLookup;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The access control list for zone transfers, NOTIFY, UPDATE and queries of private zones, built
/// from the cluster's settings. A request is denied unless a grant or the zone's metadata
/// ([MetadataAcl]) allows it. Exceptions override both.
public final class Acl {
  /// A pseudo record type that stands for the default types. A grant for specific owner names
  /// allows the default types if the grant lists no types.
  public static final int DEFAULT_TYPES = RecordRange.DEFAULT_TYPES;

  private static final int NEAR_MISSES_MAX = 5;

  private static final SettingsLookup<Map<Verb, AclRuleTable>> RULES =
      new SettingsLookup<>(Kind.GRANT, Acl::tables);

  private final Map<Verb, AclRuleTable> tables;

  /// The settings from which the metadata of zones and catalogs is read.
  private final Settings settings;

  private final Predicate<ZoneId> isPrivate;
  private final Function<ZoneId, List<InetAddress>> nameServers;

  /// The result of an ACL check.
  ///
  /// @param reason a message that names the deciding grant or exception, or states that no rule
  ///   matches
  public record Decision(boolean allowed, String reason) {}

  /// Creates an ACL for NOTIFY and UPDATE, which do not depend on a zone's name servers.
  public Acl(Settings settings) {
    this(settings, settings::isPrivate, _ -> List.of());
  }

  /// @param nameServers returns the addresses of a zone's name servers, for AUTO-NS; may block
  public Acl(
      Settings settings,
      Predicate<ZoneId> isPrivate,
      Function<ZoneId, List<InetAddress>> nameServers) {
    this(settings.lookup(RULES), settings, isPrivate, nameServers);
  }

  private Acl(
      Map<Verb, AclRuleTable> tables,
      Settings settings,
      Predicate<ZoneId> isPrivate,
      Function<ZoneId, List<InetAddress>> nameServers) {
    this.tables = tables;
    this.settings = settings;
    this.isPrivate = isPrivate;
    this.nameServers = nameServers;
  }

  /// Returns an ACL that has the same grants but ignores all properties of zones, so its decisions
  /// cannot reveal whether a zone exists.
  public Acl forMissingZones() {
    return new Acl(tables, Settings.EMPTY, _ -> false, _ -> List.of());
  }

  private static Map<Verb, AclRuleTable> tables(List<Setting> grants) {
    var tables = new EnumMap<Verb, AclRuleTable>(Verb.class);
    for (var verb : Verb.values()) {
      tables.put(verb, AclRuleTable.of(verb, grants));
    }
    return tables;
  }

  private AclRuleTable rules(Verb verb) {
    // The map has a table for every verb.
    return Objects.requireNonNull(tables.get(verb));
  }

  private AclRequest request(Verb verb, ZoneId zone, Requester requester) {
    var request = rules(verb).request(zone, requester);
    return isPrivate.test(zone) || ZoneSelection.listsPrivateZones(settings, zone)
        ? request.forPrivateZone()
        : request;
  }

  /// Decides whether the requester may perform an operation on a whole zone. For UPDATE, this means
  /// permission to change every record. Takes a few microseconds, regardless of the number of
  /// grants.
  public Decision decide(Verb verb, ZoneId zone, Requester requester) {
    if (verb == Verb.QUERY && !isPrivate.test(zone)) {
      return new Decision(true, zone + " is not private, so it needs no query grant");
    }
    var request = request(verb, zone, requester);
    return decide(verb, request, requester, rule -> rule.matches(request));
  }

  private Decision decide(
      Verb verb, AclRequest request, Requester requester, Predicate<AclRule> matches) {
    var metadata = MetadataAcl.of(settings, request.zones().getFirst());
    // TSIG-ALLOW-DNSUPDATE makes a key mandatory, so an address alone is no longer sufficient.
    boolean needsKey = verb == Verb.UPDATE && metadata.lacksUpdateKey(requester);
    var rule =
        rules(verb)
            .decidingRule(request, matches.and(it -> !needsKey || !it.isGrantWithoutKey(request)));
    if (rule.isPresent()) {
      return new Decision(!rule.get().isException(), rule.get().describe(verb, request));
    }
    var allows = " allows " + requester + " to " + verbText(verb) + " " + request.describeTarget();
    var hint =
        needsKey
            ? ", and the zone's metadata requires a key from " + MetadataEntries.UPDATE_KEYS
            : "";
    return metadata
        .allowingKinds(verb, requester, nameServers)
        .map(kinds -> new Decision(true, "the zone's metadata " + kinds + allows))
        .orElseGet(() -> new Decision(false, "no grant" + allows + hint));
  }

  /// Decides whether an UPDATE may change the records of one name and type. As fast as [#decide].
  ///
  /// @param zone the zone that the UPDATE names
  /// @param type the record type. ANY (255) requires permission to change all types; a caller that
  ///   knows the existing types should use [#decideDeletion] instead.
  public Decision decideUpdate(ZoneId zone, Requester requester, DomainName owner, int type) {
    return decideUpdate(zone, requester, owner, Set.of(type));
  }

  private Decision decideUpdate(
      ZoneId zone, Requester requester, DomainName owner, Set<Integer> types) {
    if (!owner.isAtOrBelow(zone.origin())) {
      return new Decision(false, owner + " is not in zone " + zone);
    }
    var request = request(Verb.UPDATE, zone, requester).forRecords(owner, types);
    return decide(Verb.UPDATE, request, requester, rule -> rule.matches(request));
  }

  /// Returns whether a grant explicitly allows a record of a private child zone in its parent.
  public boolean grantsInParent(
      ZoneId parent, ZoneId child, Requester requester, DomainName owner, int type) {
    var request = request(Verb.UPDATE, parent, requester).forRecords(owner, Set.of(type));
    return rules(Verb.UPDATE)
        .decidingRule(
            request,
            rule ->
                !rule.isException() && rule.matches(request) && rule.namesInside(child, request))
        .isPresent();
  }

  /// Decides whether an UPDATE may delete all RRsets of a name. As in BIND, the requester needs
  /// permission for each existing type. RRSIG and NSEC need no permission, because they are deleted
  /// with the records that they cover.
  ///
  /// @param existingTypes the record types at the name. If there are none, permission to change any
  ///   one type at the name is sufficient.
  public Decision decideDeletion(
      ZoneId zone, Requester requester, DomainName owner, Collection<Integer> existingTypes) {
    return existingTypes.stream()
        .filter(type -> type != RrType.RRSIG && type != RrType.NSEC)
        .map(type -> decideUpdate(zone, requester, owner, type))
        .reduce((one, other) -> one.allowed() ? other : one)
        .orElseGet(() -> decideUpdate(zone, requester, owner, Set.of()));
  }

  /// Decides whether an UPDATE that has only prerequisites is evaluated. A grant for any record of
  /// the zone is sufficient, because an UPDATE of that record could have the same prerequisites.
  public Decision decidePrerequisites(ZoneId zone, Requester requester) {
    var request = request(Verb.UPDATE, zone, requester);
    return decide(Verb.UPDATE, request, requester, rule -> rule.matchesPrerequisites(request));
  }

  /// Explains a denied request by describing the grants that match it in all but one condition.
  public List<String> nearMisses(Verb verb, ZoneId zone, Requester requester) {
    return nearMisses(verb, request(verb, zone, requester), requester);
  }

  /// Like [#nearMisses], for a request that [#decideUpdate] has denied.
  public List<String> updateNearMisses(
      ZoneId zone, Requester requester, DomainName owner, int type) {
    var request = request(Verb.UPDATE, zone, requester).forRecords(owner, Set.of(type));
    return nearMisses(Verb.UPDATE, request, requester);
  }

  private List<String> nearMisses(Verb verb, AclRequest request, Requester requester) {
    var rules = rules(verb);
    if (rules.decidingRule(request).isPresent()) {
      return List.of();
    }
    var ofMetadata =
        MetadataAcl.of(settings, request.zones().getFirst()).nearMisses(verb, requester);
    return Stream.concat(ofMetadata, rules.nearMisses(request)).limit(NEAR_MISSES_MAX).toList();
  }

  /// The phrase for an operation in messages of the form "allows REQUESTER to PHRASE ZONE".
  static String verbText(Verb verb) {
    return switch (verb) {
      case TRANSFER -> "transfer";
      case UPDATE -> "update";
      case QUERY -> "query";
      case NOTIFY -> "send NOTIFY for";
      case VERB_UNSPECIFIED, UNRECOGNIZED -> "perform an unknown operation on";
    };
  }
}

package io.swarmdns.authority.acl;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.SettingsView;
import io.swarmdns.authority.state.ZoneMetadataView;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.Prefix;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// What the swarm's settings let others do by DNS itself. Nothing, unless somebody has granted it.
public record Acl(Settings settings) {
  /// In place of a type: all types that a grant for some names allows without naming them.
  public static final int DEFAULT_TYPES = RecordRange.DEFAULT_TYPES;

  private static final int NEAR_MISSES_MAX = 5;

  private static final SettingsView<Map<Verb, AclRuleTable>> RULES =
      new SettingsView<>(Kind.GRANT, Acl::tables);

  /// @param reason for people: which grant or exception decided, or that there is none
  public record Decision(boolean allowed, String reason) {}

  private static Map<Verb, AclRuleTable> tables(List<Setting> grants) {
    var tables = new EnumMap<Verb, AclRuleTable>(Verb.class);
    for (var verb : Verb.values()) {
      tables.put(verb, AclRuleTable.of(verb, grants));
    }
    return tables;
  }

  private AclRuleTable rules(Verb verb) {
    return Objects.requireNonNull(settings.view(RULES).get(verb)); // each verb has one
  }

  /// Whether somebody may do this to a zone: with updates, change every record of it. Takes some
  /// microseconds, however many grants there are.
  public Decision decide(Verb verb, DomainName zone, Requester requester) {
    var rules = rules(verb);
    var request = rules.request(zone, requester);
    if (verb == Verb.TRANSFER
        && isAllowedByMetadata(zone, requester)
        && rules.decidingRule(request).isEmpty()) {
      return new Decision(true, "the metadata of " + zone + " let " + requester + " transfer it");
    }
    return decide(verb, rules, request, requester);
  }

  private boolean isAllowedByMetadata(DomainName zone, Requester requester) {
    var metadata = ZoneMetadataView.of(settings, zone.toString());
    return requester
            .key()
            .map(DomainName::toString)
            .filter(metadata.values(ZoneMetadataView.TRANSFER_KEYS)::contains)
            .isPresent()
        || metadata.values(ZoneMetadataView.TRANSFER_NETWORKS).stream()
            .anyMatch(network -> Prefix.parse(network).contains(requester.address()));
  }

  private static Decision decide(
      Verb verb, AclRuleTable rules, AclRequest request, Requester requester) {
    return rules
        .decidingRule(request)
        .map(rule -> new Decision(!rule.isException(), rule.describe(verb, request)))
        .orElseGet(() ->
            new Decision(
                false,
                "no grant lets "
                    + requester
                    + " "
                    + verbText(verb)
                    + " "
                    + request.describeTarget()));
  }

  /// Whether an update may change records of one name and type; as quick as the above.
  ///
  /// @param zone that the update is for
  /// @param type 255 (ANY): whatever is there, so only who may change all types may. Who knows what
  ///   is there asks [#decideDeletion].
  public Decision decideUpdate(DomainName zone, Requester requester, DomainName owner, int type) {
    return decideUpdate(zone, requester, owner, Set.of(type));
  }

  private Decision decideUpdate(
      DomainName zone, Requester requester, DomainName owner, Set<Integer> types) {
    if (!owner.isAtOrBelow(zone)) {
      return new Decision(false, owner + " is not in " + zone);
    }
    var rules = rules(Verb.UPDATE);
    return decide(
        Verb.UPDATE, rules, rules.request(zone, requester).forRecords(owner, types), requester);
  }

  /// Whether an update may delete a whole name: then it may delete each type that is there, as with
  /// BIND. Signatures and NSEC go with what they are about.
  ///
  /// @param existingTypes the types of the name's records; with none, somebody who may change any
  ///   of the name's records may delete what is not there
  public Decision decideDeletion(
      DomainName zone, Requester requester, DomainName owner, Collection<Integer> existingTypes) {
    return existingTypes.stream()
        .filter(type -> type != RrType.RRSIG && type != RrType.NSEC)
        .map(type -> decideUpdate(zone, requester, owner, type))
        .reduce((one, other) -> one.allowed() ? other : one)
        .orElseGet(() -> decideUpdate(zone, requester, owner, Set.of()));
  }

  /// For people who wonder why a request is refused: grants that it misses by one condition.
  public List<String> nearMisses(Verb verb, DomainName zone, Requester requester) {
    var rules = rules(verb);
    return nearMisses(rules, rules.request(zone, requester));
  }

  /// The same for [#decideUpdate].
  public List<String> updateNearMisses(
      DomainName zone, Requester requester, DomainName owner, int type) {
    var rules = rules(Verb.UPDATE);
    return nearMisses(rules, rules.request(zone, requester).forRecords(owner, Set.of(type)));
  }

  private static List<String> nearMisses(AclRuleTable rules, AclRequest request) {
    boolean isForbidden = rules.decidingRule(request).isPresent();
    return isForbidden ? List.of() : rules.nearMisses(request).limit(NEAR_MISSES_MAX).toList();
  }

  /// As sentences have it: they may …
  static String verbText(Verb verb) {
    return switch (verb) {
      case TRANSFER -> "transfer";
      case UPDATE -> "update";
      case NOTIFY -> "tell of changes to";
      case VERB_UNSPECIFIED, UNRECOGNIZED -> "do nobody knows what to";
    };
  }
}

package io.swarmdns.authority.acl;

import io.swarmdns.authority.state.MetadataOfZone;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.SettingsView;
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
public record Rights(Settings settings) {
  /// In place of a type: all types that a grant for some names allows without naming them.
  public static final int USUAL_TYPES = RecordRange.USUAL;

  private static final int ALMOST_MAX = 5;

  private static final SettingsView<Map<Verb, RuleTable>> RULES =
      new SettingsView<>(Kind.GRANT, Rights::tables);

  /// @param why for people: which grant or exception decided, or that there is none
  public record Decision(boolean allowed, String why) {}

  private static Map<Verb, RuleTable> tables(List<Setting> grants) {
    var tables = new EnumMap<Verb, RuleTable>(Verb.class);
    for (var verb : Verb.values()) {
      tables.put(verb, RuleTable.of(verb, grants));
    }
    return tables;
  }

  private RuleTable rules(Verb verb) {
    return Objects.requireNonNull(settings.view(RULES).get(verb)); // each verb has one
  }

  /// Whether somebody may do this to a zone: with updates, change every record of it. Takes some
  /// microseconds, however many grants there are.
  public Decision decide(Verb verb, DomainName zone, Asker asker) {
    var rules = rules(verb);
    var request = rules.request(zone, asker);
    if (verb == Verb.TRANSFER && isInMetadata(zone, asker) && rules.first(request).isEmpty()) {
      return new Decision(true, "the metadata of " + zone + " let " + asker + " transfer it");
    }
    return decide(verb, rules, request, asker);
  }

  private boolean isInMetadata(DomainName zone, Asker asker) {
    var metadata = MetadataOfZone.of(settings, zone.toString());
    return asker
            .key()
            .map(DomainName::toString)
            .filter(metadata.values(MetadataOfZone.TRANSFER_KEYS)::contains)
            .isPresent()
        || metadata.values(MetadataOfZone.TRANSFER_NETWORKS).stream()
            .anyMatch(network -> Prefix.parse(network).contains(asker.address()));
  }

  private static Decision decide(Verb verb, RuleTable rules, Request request, Asker asker) {
    return rules
        .first(request)
        .map(rule -> new Decision(!rule.isException(), rule.sentence(verb, request)))
        .orElseGet(() ->
            new Decision(
                false, "no grant lets " + asker + " " + words(verb) + " " + request.object()));
  }

  /// Whether an update may change records of one name and type; as quick as the above.
  ///
  /// @param zone that the update is for
  /// @param type 255 (ANY): whatever is there, so only who may change all types may. Who knows what
  ///   is there asks [#decideDeletion].
  public Decision decideUpdate(DomainName zone, Asker asker, DomainName owner, int type) {
    return decideUpdate(zone, asker, owner, Set.of(type));
  }

  private Decision decideUpdate(
      DomainName zone, Asker asker, DomainName owner, Set<Integer> types) {
    if (!owner.isAtOrBelow(zone)) {
      return new Decision(false, owner + " is not in " + zone);
    }
    var rules = rules(Verb.UPDATE);
    return decide(Verb.UPDATE, rules, rules.request(zone, asker).about(owner, types), asker);
  }

  /// Whether an update may delete a whole name: then it may delete each type that is there, as with
  /// BIND. Signatures and NSEC go with what they are about.
  ///
  /// @param there the types of the name's records; with none, somebody who may change any of the
  ///   name's records may delete what is not there
  public Decision decideDeletion(
      DomainName zone, Asker asker, DomainName owner, Collection<Integer> there) {
    return there.stream()
        .filter(type -> type != RrType.RRSIG && type != RrType.NSEC)
        .map(type -> decideUpdate(zone, asker, owner, type))
        .reduce((one, other) -> one.allowed() ? other : one)
        .orElseGet(() -> decideUpdate(zone, asker, owner, Set.of()));
  }

  /// For people who wonder why a request is refused: grants that it misses by one condition.
  public List<String> almost(Verb verb, DomainName zone, Asker asker) {
    var rules = rules(verb);
    return almost(rules, rules.request(zone, asker));
  }

  /// The same for [#decideUpdate].
  public List<String> almostUpdate(DomainName zone, Asker asker, DomainName owner, int type) {
    var rules = rules(Verb.UPDATE);
    return almost(rules, rules.request(zone, asker).about(owner, Set.of(type)));
  }

  private static List<String> almost(RuleTable rules, Request request) {
    boolean isForbidden = rules.first(request).isPresent();
    return isForbidden ? List.of() : rules.almost(request).limit(ALMOST_MAX).toList();
  }

  /// As sentences have it: they may …
  static String words(Verb verb) {
    return switch (verb) {
      case TRANSFER -> "transfer";
      case UPDATE -> "update";
      case NOTIFY -> "tell of changes to";
      case VERB_UNSPECIFIED, UNRECOGNIZED -> "do nobody knows what to";
    };
  }
}

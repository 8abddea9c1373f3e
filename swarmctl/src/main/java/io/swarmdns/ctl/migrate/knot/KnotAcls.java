package io.swarmdns.ctl.migrate.knot;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.AddressRangeCheck;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Evaluates the rules in Knot's `acl:` section. A zone lists the rules that apply to it, and the
/// first matching rule decides.
///
/// @param isAutomatic whether `automatic-acl` is on, which allows a zone's NOTIFY targets to
///   transfer the zone without a rule
record KnotAcls(
    List<LegacyConfigSection> items,
    KnotRemotes remotes,
    boolean isAutomatic,
    ImportNotes remarks) {
  /// Stands for unsigned requests while the rules are evaluated. No TSIG key has an empty name.
  private static final String NO_KEY = "";

  /// An ACL rule that allows updates of certain records only, together with the clients that match
  /// the rule.
  record RestrictedRule(LegacyConfigSection rule, Requesters requesters) {}

  /// Returns the clients that are allowed to perform an action on the whole zone.
  ///
  /// @param action Knot's name for the action: transfer, notify or update
  Requesters allowed(LegacyConfigSection zone, String action) {
    return allowed(zone, action, new ArrayList<>());
  }

  /// Returns the clients that are allowed to perform an action on the whole zone.
  ///
  /// @param restricted receives the rules that apply to certain records only
  Requesters allowed(LegacyConfigSection zone, String action, List<RestrictedRule> restricted) {
    var allowed = action.equals("transfer") ? automaticAcl(zone) : Requesters.NOBODY;
    var undecided = Requesters.ANYBODY.minus(allowed);
    for (var rule : rules(zone)) {
      var actions = rule.values("action");
      if (!actions.isEmpty() && !actions.contains(action)) {
        continue;
      }
      checkRanges(zone, rule, action);
      var matching = requesters(rule).and(undecided);
      boolean isRestricted = action.equals("update") && isRestricted(rule);
      if (!allows(rule)) {
        noteWiderDenial(rule, action);
      } else if (isRestricted) {
        restricted.add(new RestrictedRule(rule, grantable(rule, matching)));
        continue; // later rules still decide for other records
      } else {
        allowed = allowed.or(matching);
      }
      undecided = undecided.minus(matching);
    }
    return grantable(zone, allowed);
  }

  /// Converts the result of an evaluation to the clients that a grant can express. See
  /// [AccessNotes#UNSIGNED_ONLY].
  private Requesters grantable(LegacyConfigSection source, Requesters exact) {
    var unsigned = exact.addressesFor(NO_KEY);
    if (!unsigned.isEmpty() && items.stream().anyMatch(item -> item.keyword().equals("key"))) {
      remarks.add(source.place(), AccessNotes.UNSIGNED_ONLY);
    }
    var byKey = new TreeMap<>(exact.byKey());
    byKey.remove(NO_KEY);
    return new Requesters(byKey, AddressSet.NONE).or(Requesters.from(unsigned));
  }

  /// Reports a rule's IPv4 ranges. Knot DNS matches IPv6 ranges as documented.
  private void checkRanges(LegacyConfigSection zone, LegacyConfigSection rule, String action) {
    var effect =
        switch (action) {
          case "transfer" -> Effect.TRANSFER_GRANTS;
          case "update" -> Effect.UPDATE_GRANTS;
          default -> Effect.NOTIFY_GRANTS;
        };
    var check = new AddressRangeCheck(remarks, ZoneOrigins.canonical(zone.value("domain")), effect);
    for (var line : rule.all("address").toList()) {
      for (var text : line.values().stream().filter(KnotAcls::isIpv4Range).toList()) {
        if (allows(rule)) {
          check.allowed(line, addresses(line, text));
        } else {
          check.unsupported(line);
        }
      }
    }
  }

  private void noteWiderDenial(LegacyConfigSection rule, String action) {
    if (conditions(rule).anyMatch(KnotAcls::dependsOnProtocol)
        || (action.equals("update") && isRestricted(rule))) {
      remarks.add(
          rule.place(),
          "a denial cannot be limited to certain protocols or records in SwarmDNS:"
              + " later rules give this rule's clients no access");
    }
  }

  private List<LegacyConfigSection> rules(LegacyConfigSection zone) {
    return zone.all("acl")
        .flatMap(line -> line.values().stream().map(id -> find(line, id)))
        .toList();
  }

  private static boolean isDenial(LegacyConfigSection rule) {
    return rule.value("deny").equals("on");
  }

  /// A rule without actions ends the search with a denial, even without `deny: on`.
  private static boolean allows(LegacyConfigSection rule) {
    return !isDenial(rule) && rule.find("action").isPresent();
  }

  private static boolean isRestricted(LegacyConfigSection rule) {
    return rule.find("update-type").isPresent() || rule.find("update-owner").isPresent();
  }

  private static boolean dependsOnProtocol(LegacyConfigSection condition) {
    return condition.find("protocol").isPresent() || KnotRemotes.requiresTls(condition);
  }

  private Requesters automaticAcl(LegacyConfigSection zone) {
    return zone.all("notify")
        .flatMap(remotes::named)
        .filter(remote -> isAutomatic && !remote.value("automatic-acl").equals("off"))
        .filter(this::isGrantable)
        .map(remote -> matching(remote, Requesters.withKey(NO_KEY)))
        .reduce(Requesters.NOBODY, Requesters::or);
  }

  private LegacyConfigSection find(LegacyConfigLine line, String id) {
    return items.stream()
        .filter(item -> item.keyword().equals("acl") && item.value("id").equals(id))
        .findFirst()
        .orElseThrow(() -> line.place().failure("no acl with id " + id + " is defined"));
  }

  /// Returns the sections that hold a rule's addresses and keys: its remotes, or the rule itself.
  private Stream<LegacyConfigSection> conditions(LegacyConfigSection rule) {
    return rule.find("remote").isPresent()
        ? rule.all("remote").flatMap(remotes::named)
        : Stream.of(rule);
  }

  /// Returns the clients that match a rule. Without a key, a rule with `deny: on` matches all
  /// requests, but any other rule matches only unsigned requests.
  private Requesters requesters(LegacyConfigSection rule) {
    var withoutKey = isDenial(rule) ? Requesters.ANYBODY : Requesters.withKey(NO_KEY);
    return conditions(rule)
        .filter(condition -> !allows(rule) || isGrantable(condition))
        .map(condition -> matching(condition, withoutKey))
        .reduce(Requesters.NOBODY, Requesters::or);
  }

  private boolean isGrantable(LegacyConfigSection condition) {
    if (dependsOnProtocol(condition)) {
      remarks.add(
          condition.place(),
          "ACL rules with a protocol or certificate condition have no"
              + " equivalent in SwarmDNS: their clients get no access");
      return false;
    }
    return true;
  }

  private static Requesters matching(LegacyConfigSection condition, Requesters withoutKey) {
    var from =
        condition.keyword().equals("remote")
            ? KnotRemotes.hosts(condition)
            : condition
                .all("address")
                .flatMap(line -> line.values().stream().map(text -> addresses(line, text)))
                .collect(AddressSet.UNION)
                .orElse(AddressSet.ALL);
    // A remote has one key, so a repeated setting replaces the earlier key.
    var keys =
        condition.keyword().equals("remote")
            ? condition.find("key").map(LegacyConfigLine::values).orElse(List.of())
            : condition.values("key");
    return keys.stream()
        .map(key -> Requesters.withKey(ZoneOrigins.canonical(key)))
        .reduce(Requesters::or)
        .orElse(withoutKey)
        .and(Requesters.from(from));
  }

  static boolean isIpv4Range(String text) {
    return text.matches("[0-9.]+-.*");
  }

  static AddressSet addresses(LegacyConfigLine line, String text) {
    try {
      int dash = text.indexOf('-');
      return dash < 0
          ? AddressSet.network(text)
          : AddressSet.between(text.substring(0, dash), text.substring(dash + 1));
    } catch (IllegalArgumentException e) {
      throw line.place().failure("'" + text + "' is not a network such as 192.0.2.0/24");
    }
  }
}

package io.swarmdns.ctl.migrate.knot;

import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Converts Knot's ACL rules for dynamic updates, which can be limited to certain names or types,
/// to an [UpdateAcl].
record KnotUpdateAcls(KnotAcls acls, ImportNotes remarks) {
  UpdateAcl of(LegacyConfigSection zone) {
    var parts = new ArrayList<UpdateAcl.RestrictedRule>();
    var rulesForSome = new ArrayList<KnotAcls.RestrictedRule>();
    var whole = acls.allowed(zone, "update", rulesForSome);
    for (var narrow : rulesForSome) {
      var obstacle = obstacle(narrow);
      if (obstacle.isPresent()) {
        remarks.add(narrow.rule().place(), "this update rule is skipped: " + obstacle.get());
      } else {
        parts.add(new UpdateAcl.RestrictedRule(narrow.requesters(), records(zone, narrow.rule())));
      }
    }
    return new UpdateAcl(whole, parts);
  }

  /// Returns the reason why a grant cannot express a rule's restrictions.
  private static Optional<String> obstacle(KnotAcls.RestrictedRule narrow) {
    var rule = narrow.rule();
    var owner = rule.value("update-owner");
    var match = owner.isEmpty() ? "" : rule.value("update-owner-match");
    if (match.equals("sub")) {
      return Optional.of(
          "grants cannot cover the subdomains of a name without the name itself"
              + " (update-owner-match: sub)");
    }
    if (match.equals("pattern")
        && rule.values("update-owner-name").stream().anyMatch(name -> name.contains("*"))) {
      return Optional.of("grants cannot match exactly one label (update-owner-match: pattern)");
    }
    if (types(rule).contains("ANY") || types(rule).contains("TYPE255")) {
      return Optional.of(
          "update-type ANY allows only the deletion of whole names, which a grant cannot express");
    }
    return owner.equals("key") && !narrow.requesters().others().isEmpty()
        ? Optional.of("update-owner: key without a key lets unsigned updates change every name")
        : Optional.empty();
  }

  private static List<String> types(LegacyConfigSection rule) {
    return rule.values("update-type").stream().map(type -> type.toUpperCase(Locale.ROOT)).toList();
  }

  /// Returns a rule's name and type restrictions as a grant.
  private static Grant records(LegacyConfigSection zone, LegacyConfigSection rule) {
    var grant = Grant.newBuilder().addAllTypes(types(rule));
    if (grant.getTypesCount() == 0) {
      grant.addTypes("ANY");
    }
    // A pattern without a wildcard matches only the name itself.
    boolean isExact = List.of("equal", "pattern").contains(rule.value("update-owner-match"));
    var origin = ZoneOrigins.canonical(zone.value("domain"));
    switch (rule.value("update-owner")) {
      case "key" -> {
        grant.setKeyName(isExact).setKeyTree(!isExact);
      }
      case "zone" -> add(grant, isExact, origin);
      case "name" ->
          rule.values("update-owner-name")
              .forEach(name -> add(grant, isExact, absolute(name, origin)));
      default -> {}
    }
    return grant.build();
  }

  private static void add(Grant.Builder grant, boolean isExact, String name) {
    if (isExact) {
      grant.addNames(name);
    } else {
      grant.addTrees(name);
    }
  }

  private static String absolute(String name, String origin) {
    return ZoneOrigins.canonical(name.endsWith(".") ? name : name + "." + origin);
  }
}

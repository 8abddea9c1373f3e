package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.AccessNotes;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.List;
import java.util.function.Consumer;

/// Reports the BIND options that the import does not translate.
record BindUntranslatedOptions(BindAddressMatchLists matchLists, ImportNotes remarks) {
  /// Reports the statements that apply to all zones of a view.
  void reportView(List<BindStatement> statements, Consumer<UnsupportedSetting> unsupported) {
    classify(statements, unsupported);
    var scope = new BindOptionScope(List.of(statements));
    scope
        .find("blackhole")
        .filter(option -> !matchLists.possibleMatches(option).others().isEmpty())
        .map(option -> skipsZone(option, "blocks queries that SwarmDNS would answer"))
        .ifPresent(unsupported);
    scope
        .find("allow-proxy")
        .filter(option -> !matchLists.silent().possibleMatches(option).isNobody())
        .ifPresent(option ->
            AccessNotes.proxyProtocol(option.place(), option.keyword()).forEach(unsupported));
    scope
        .find("allow-new-zones")
        .filter(BindStatement::isEnabled)
        .map(option ->
            skipsZone(
                option,
                "permits zones that are not in this file: copy the statements of the zones added"
                    + " with rndc addzone from the .nzf file, or from named-nzd2nzf"))
        .ifPresent(unsupported);
  }

  /// Reports a zone's own options, and the restrictions on queries that the zone inherits.
  void reportZone(String origin, BindOptionScope scope) {
    classify(scope.levels().getFirst(), setting -> remarks.addUnsupported(origin, setting));
    reportRestriction(origin, scope, "allow-query-on", AccessNotes.RESTRICTS_LOCAL_ADDRESSES);
  }

  /// Reports an address match list that cannot be translated, unless it matches every client.
  void reportRestriction(String origin, BindOptionScope scope, String name, String reason) {
    scope
        .find(name)
        .filter(option -> !matchLists.matchesEveryone(option))
        .ifPresent(option -> remarks.addUnsupported(origin, skipsZone(option, reason)));
  }

  private void classify(List<BindStatement> statements, Consumer<UnsupportedSetting> unsupported) {
    for (var statement : statements) {
      if (statement.is("rrset-order")
          && statement.block().stream()
              .anyMatch(rule -> rule.wordAfter("order").matches("(?i)cyclic|random"))) {
        remarks.addRotation(statement.place(), statement.keyword());
      }
      if (statement.is("notify-cfg") && !statement.word(1).equalsIgnoreCase("CDS")) {
        // For SOA, the block overrides the option `notify`, from which the NOTIFY targets follow.
        remarks.add(
            statement.place(), "notify-cfg is not imported: check the NOTIFY targets in the plan");
      }
      if (BindKeywords.HARMLESS.contains(statement.keyword())) {
        remarks.addIgnoredSetting(statement.place(), statement.keyword());
      } else if (!BindKeywords.TRANSLATED.contains(statement.keyword())) {
        unsupported.accept(UnsupportedSetting.unknown(statement.place(), statement.keyword()));
      }
    }
  }

  static UnsupportedSetting skipsZone(BindStatement option, String reason) {
    return new UnsupportedSetting(option.place(), option.keyword(), Effect.ZONE, reason);
  }
}

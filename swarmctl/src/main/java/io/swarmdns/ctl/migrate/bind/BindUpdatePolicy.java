package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.migrate.bind.BindUpdateRule.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Converts BIND's `update-policy` to an [UpdateAcl].
///
/// In BIND, the first matching rule decides, whereas an exception in SwarmDNS overrides all grants.
/// A `deny` rule therefore becomes an exception only if no earlier grant covers the same records.
/// Otherwise the later grants that it would restrict are skipped.
///
/// @param origin the zone's name
/// @param keys the names of the TSIG keys in the configuration
record BindUpdatePolicy(String origin, Set<String> keys, ImportNotes remarks) {
  UpdateAcl read(BindStatement policy) {
    if (!policy.hasBlock()) {
      remarks.add(
          policy.place(),
          "update-policy local is skipped: it applies only to"
              + " programs on the old server's machine");
      return UpdateAcl.NONE;
    }
    var rules = rules(policy);
    var parts = new ArrayList<UpdateAcl.RestrictedRule>();
    for (int i = 0; i < rules.size(); i++) {
      if (!rules.get(i).isDenial()) {
        parts.addAll(translateGrant(rules, i));
      }
    }
    return new UpdateAcl(Requesters.NOBODY, parts.stream().distinct().toList());
  }

  private List<BindUpdateRule> rules(BindStatement policy) {
    var rules = new ArrayList<BindUpdateRule>();
    for (var statement : policy.block()) {
      var rule = BindUpdateRule.parse(statement, origin, keys);
      if (rule.isPresent()) {
        rules.add(rule.get());
      } else if (statement.is("deny")) {
        skip(statement, "it has no equivalent in SwarmDNS, so all rules after it are skipped too");
        break;
      } else {
        skip(statement, "it has no equivalent in SwarmDNS");
      }
    }
    return rules;
  }

  /// Returns the exceptions that a grant rule needs, followed by its grant.
  private List<UpdateAcl.RestrictedRule> translateGrant(List<BindUpdateRule> rules, int index) {
    var grant = rules.get(index);
    var parts = new ArrayList<UpdateAcl.RestrictedRule>();
    for (int i = 0; i < index; i++) {
      var denial = rules.get(i);
      if (denial.isDenial() && denial.overlaps(grant)) {
        if (denial.range() == Range.SUBDOMAINS || isGranted(denial, rules.subList(0, i).stream())) {
          skip(
              grant.statement(),
              "an exception for the deny rule before it would deny more than that rule does");
          return List.of();
        }
        noteTypes(denial, grant);
        parts.add(denial.exception());
      }
    }
    if (grant.range() == Range.SUBDOMAINS) {
      if (isGranted(
          grant.apex(), rules.stream().filter(rule -> rule.range() != Range.SUBDOMAINS))) {
        skip(grant.statement(), "an exception for the key's own name would override another rule");
        return List.of();
      }
      parts.add(grant.apex().exception());
    }
    parts.add(grant.grant());
    return parts;
  }

  private static boolean isGranted(BindUpdateRule records, Stream<BindUpdateRule> rules) {
    return rules.anyMatch(rule -> !rule.isDenial() && rule.overlaps(records));
  }

  private void noteTypes(BindUpdateRule denial, BindUpdateRule grant) {
    if (denial.types().isEmpty()
        && Stream.of("NS", "SOA", "ANY").anyMatch(grant.types()::contains)) {
      remarks.add(
          denial.statement().place(),
          "an update-policy deny rule without types also denies NS and SOA records in SwarmDNS");
    }
  }

  private void skip(BindStatement rule, String reason) {
    remarks.add(
        rule.place(), "this update-policy rule (" + rule.word(2) + ") is skipped: " + reason);
  }
}

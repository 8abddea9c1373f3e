package io.swarmdns.ctl.migrate;

import io.swarmdns.proto.Grant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The ACL for dynamic updates (RFC 2136) of one zone.
///
/// @param unrestricted the clients that are allowed to update any record
/// @param restricted the rules for certain names or types, in order
public record UpdateAcl(Requesters unrestricted, List<RestrictedRule> restricted) {
  public static final UpdateAcl NONE = new UpdateAcl(Requesters.NOBODY, List.of());

  /// A rule that allows or denies updates of certain records only.
  ///
  /// @param records a grant in which only the name and type restrictions are set, and `exception`
  ///   for a denial
  public record RestrictedRule(Requesters requesters, Grant records) {}

  public static UpdateAcl unrestricted(Requesters who) {
    return new UpdateAcl(who, List.of());
  }

  /// Returns the clients that are allowed to update certain names or types.
  public Requesters restrictedClients() {
    return restricted.stream()
        .filter(rule -> !rule.records.getException())
        .map(RestrictedRule::requesters)
        .reduce(Requesters.NOBODY, Requesters::or);
  }

  Stream<String> keys() {
    return Stream.concat(
            Stream.of(unrestricted), restricted.stream().map(RestrictedRule::requesters))
        .flatMap(who -> who.byKey().keySet().stream());
  }

  /// Returns this ACL, limited to the given clients. Denials are not limited.
  public UpdateAcl and(Requesters clients) {
    return new UpdateAcl(
        clients.and(unrestricted),
        restricted.stream()
            .map(rule ->
                rule.records.getException()
                    ? rule
                    : new RestrictedRule(clients.and(rule.requesters), rule.records))
            .toList());
  }

  UpdateAcl retainKeys(Set<String> keys) {
    return new UpdateAcl(
        unrestricted.retainKeys(keys),
        restricted.stream()
            .map(rule -> new RestrictedRule(rule.requesters.retainKeys(keys), rule.records))
            .toList());
  }
}

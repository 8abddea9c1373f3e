package io.swarmdns.ctl.config;

import io.swarmdns.proto.Grant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Who may change records of a zone by DNS (RFC 2136).
///
/// @param unrestricted who may change all of them
/// @param restricted who may change some
public record UpdateAcl(Requesters unrestricted, List<RestrictedRule> restricted) {
  public static final UpdateAcl NONE = new UpdateAcl(Requesters.NOBODY, List.of());

  /// @param records names and types as a grant has them, and nothing else
  public record RestrictedRule(Requesters requesters, Grant records) {}

  public static UpdateAcl unrestricted(Requesters who) {
    return new UpdateAcl(who, List.of());
  }

  Stream<String> keys() {
    return Stream.concat(
            Stream.of(unrestricted), restricted.stream().map(RestrictedRule::requesters))
        .flatMap(who -> who.byKey().keySet().stream());
  }

  UpdateAcl retainKeys(Set<String> keys) {
    return new UpdateAcl(
        unrestricted.retainKeys(keys),
        restricted.stream()
            .map(part -> new RestrictedRule(part.requesters.retainKeys(keys), part.records))
            .toList());
  }
}

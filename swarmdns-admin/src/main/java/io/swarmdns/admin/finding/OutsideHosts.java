package io.swarmdns.admin.finding;

import io.swarmdns.proto.NameLookupReply.Kind;
import io.swarmdns.zone.name.DomainName;
import java.util.Map;
import java.util.Set;

/// Resolves the targets outside the cluster, for `zone check --external`.
@FunctionalInterface
public interface OutsideHosts {
  /// Leaves these targets unchecked.
  OutsideHosts NONE = _ -> Map.of();

  /// @param kind ADDRESS, NO_ADDRESS, NXDOMAIN or UNKNOWN
  /// @param failure the reason for UNKNOWN
  record Resolution(Kind kind, String failure) {}

  /// Blocks.
  Map<DomainName, Resolution> resolve(Set<DomainName> names);
}

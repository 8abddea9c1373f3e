package io.swarmdns.authority.notify;

import io.swarmdns.proto.Secondary;
import io.swarmdns.zone.name.DomainName;
import java.util.List;
import java.util.Optional;

/// Of which zones secondaries are told, and how.
///
/// @param key name of the key that signs what they are told; empty: none does
/// @param zones these and all below; none: every zone
public record NotifyOptions(Optional<DomainName> key, List<DomainName> zones) {
  public NotifyOptions {
    zones = List.copyOf(zones);
  }

  static NotifyOptions of(Secondary setting) {
    return new NotifyOptions(
        Optional.of(setting.getKey()).filter(name -> !name.isEmpty()).map(DomainName::parse),
        setting.getZonesList().stream().map(DomainName::parse).toList());
  }

  boolean covers(DomainName zone) {
    return zones.isEmpty() || zones.stream().anyMatch(zone::isAtOrBelow);
  }
}

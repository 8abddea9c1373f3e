package io.swarmdns.authority.acl;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.AddressText;
import java.net.InetAddress;
import java.util.Optional;

/// Who asks, as far as rights go.
///
/// @param key that the request was signed with; empty: it was not signed
public record Requester(InetAddress address, Optional<DomainName> key) {
  /// As logs name it: `192.0.2.53 with key transfer.example.org.`.
  @Override
  public String toString() {
    return AddressText.of(address) + key.map(name -> " with key " + name).orElse("");
  }
}

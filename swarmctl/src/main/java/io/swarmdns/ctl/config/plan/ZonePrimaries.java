package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.RemoteServer;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PrimarySource.Trust;
import java.util.List;
import java.util.Optional;

/// The servers that a zone comes from: here they all have one key, and prove the same by TLS.
record ZonePrimaries(List<String> addresses, String key, Optional<Trust> trust) {
  private static final int ADDRESSES_MAX = 8;

  /// Those that have the first one's key.
  static ZonePrimaries of(List<RemoteServer> peers) {
    var first = peers.getFirst();
    return new ZonePrimaries(
        peers.stream()
            .filter(peer -> hasSameCredentials(first, peer))
            .limit(ADDRESSES_MAX)
            .map(RemoteServer::address)
            .toList(),
        first.key(),
        first.trust());
  }

  static boolean hasSameCredentials(RemoteServer first, RemoteServer other) {
    return other.key().equals(first.key()) && other.trust().equals(first.trust());
  }

  FollowPrimariesRequest request(String origin) {
    var request =
        FollowPrimariesRequest.newBuilder()
            .setOrigin(origin)
            .addAllAddresses(addresses)
            .setKey(key)
            .setMustBeNew(true);
    trust.ifPresent(request::setTrust);
    return request.build();
  }

  /// For people.
  String text() {
    return ZoneHierarchy.abbreviate(
            addresses.stream().map(address -> address.replaceFirst(":53$", "")).toList())
        + (key.isEmpty() ? "" : " with key " + key)
        + (trust.isPresent() ? " by TLS" : "");
  }
}

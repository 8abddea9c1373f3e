package io.swarmdns.gossip.membership;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.NodeName;
import java.util.Optional;

/// A gossip address: `name@host:port`, or `@host:port` for a seed with an unknown name. The name
/// determines the certificate to expect, so a node gains nothing by claiming another node's
/// address.
///
/// The `@` is present even without a name, to keep scalecube from parsing the address. Scalecube
/// discards a seed with a loopback address and this node's port number, although a different node
/// can be listening on that address.
record MemberAddress(Optional<String> name, HostPort at) {
  static Optional<MemberAddress> parse(String text) {
    int sign = text.indexOf('@');
    if (sign <= 0) {
      return HostPort.parse(text.substring(sign + 1))
          .map(at -> new MemberAddress(Optional.empty(), at));
    }
    String name = text.substring(0, sign);
    if (!NodeName.isValid(name)) {
      return Optional.empty();
    }
    return HostPort.parse(text.substring(sign + 1))
        .map(at -> new MemberAddress(Optional.of(name), at));
  }

  boolean isOf(String node) {
    return name.isPresent() && name.get().equals(node);
  }

  @Override
  public String toString() {
    return name.orElse("") + "@" + at;
  }
}

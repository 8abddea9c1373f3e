package io.swarmdns.peer.enrolment;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.proto.Role;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// An entry of `swarm.bootstrap.peers`: a node that may join the cluster with the bootstrap secret.
///
/// @param name the node's name; empty if the entry is only an IP address, in which case the node
///   chooses its own name
/// @param address the address of the node's control port
/// @param role the only role in which the node is admitted
public record BootstrapPeer(Optional<String> name, HostPort address, Role role) {
  private static final Pattern ENTRY =
      Pattern.compile("(?:([^=]*)=)?(\\[[^]]*]|[^:/]*)(:[0-9]+)?(?:/(.*))?");
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

  /// Parses `[NAME=]HOST[:PORT][/ROLE]`. The default name is the first label of the host name.
  ///
  /// @throws IllegalArgumentException if the entry is invalid; the message is a sentence fragment
  ///   to append to the entry, such as "has an invalid host or port"
  public static BootstrapPeer parse(String text, int defaultPort) {
    var entry = ENTRY.matcher(text);
    if (!entry.matches()) {
      throw new IllegalArgumentException("is malformed; write an IPv6 address in brackets");
    }
    var port = Optional.ofNullable(entry.group(3)).orElse(":" + defaultPort);
    var address =
        HostPort.parse(entry.group(2) + port)
            .orElseThrow(() -> new IllegalArgumentException("has an invalid host or port"));
    var name = Optional.ofNullable(entry.group(1)).or(() -> firstLabel(address.host()));
    if (!name.map(NodeName::isValid).orElse(true)) {
      throw new IllegalArgumentException(
          "has an invalid node name; use 1 to 63 characters from a-z, 0-9 and -");
    }
    var role =
        switch (Optional.ofNullable(entry.group(4)).orElse("primary")) {
          case "primary" -> Role.PRIMARY;
          case "backup" -> Role.BACKUP;
          case "witness" -> Role.WITNESS;
          default ->
              throw new IllegalArgumentException(
                  "has an invalid role; use primary, backup or witness");
        };
    return new BootstrapPeer(name, address, role);
  }

  private static Optional<String> firstLabel(String host) {
    return IP_ADDRESS.matcher(host).matches()
        ? Optional.empty()
        : Optional.of(host.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT));
  }

  /// Returns the ID of this entry in the protocol and in messages: the node's name, or its address
  /// if the entry has no name.
  public String id() {
    return name.orElseGet(address::toString);
  }

  /// Returns whether the host is a name that currently has an address. Blocks.
  public boolean hasResolvableName() {
    return !IP_ADDRESS.matcher(address.host()).matches()
        && !new InetSocketAddress(address.host(), address.port()).isUnresolved();
  }
}

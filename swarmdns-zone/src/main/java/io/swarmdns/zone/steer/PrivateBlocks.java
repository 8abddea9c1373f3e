package io.swarmdns.zone.steer;

import io.swarmdns.zone.text.Prefix;
import java.util.List;
import java.util.stream.Stream;

/// The address blocks whose client subnets reveal nothing about a client's location (RFC 7871
/// §11.3).
final class PrivateBlocks {
  private static final List<Prefix> BLOCKS =
      Stream.of(
              "10.0.0.0/8",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "172.16.0.0/12",
              "192.168.0.0/16",
              "fc00::/7",
              "fe80::/10")
          .map(Prefix::parse)
          .toList();

  /// The value 1 marks the addresses in the blocks.
  static final AddressMap ALL = without(List.of());

  private PrivateBlocks() {}

  /// Like [#ALL], without the addresses that rules name. A network that is larger than a block,
  /// such as 0.0.0.0/0, does not name that block.
  static AddressMap without(List<Prefix> networks) {
    var named =
        networks.stream()
            .filter(network ->
                BLOCKS.stream()
                    .anyMatch(block ->
                        network.length() >= block.length() && block.contains(network.address())));
    // The address 0.0.0.0 is in no block, so false is the first value and gets the number 0.
    return NetworkMap.of(
            Stream.concat(BLOCKS.stream(), named).toList(), List::of, around -> around.size() == 1)
        .numbers();
  }
}

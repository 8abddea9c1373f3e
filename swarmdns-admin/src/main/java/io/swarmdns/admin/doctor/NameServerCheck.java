package io.swarmdns.admin.doctor;

import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds public zones whose NS records depend on a single machine. Names outside the cluster's
/// zones are not resolved. Not thread-safe.
final class NameServerCheck {
  private final ClusterRecords records;
  private final Map<String, Set<String>> nodesByAddress = new HashMap<>();
  private final Map<String, List<String>> addressesByName = new HashMap<>();
  private final int servingNodes;

  NameServerCheck(ClusterRecords records, SwarmStatus status) {
    this.records = records;
    var nodes =
        status.getNodesList().stream()
            .map(NodeStatus::getMetadata)
            .filter(node -> node.getDnsAddressesCount() > 0 && node.getRole() != Role.WITNESS)
            .toList();
    servingNodes = nodes.size();
    for (var node : nodes) {
      Stream.concat(
              Stream.of(node.getSwarmHost()),
              node.getDnsAddressesList().stream().map(socket -> socket.replaceFirst(":\\d+$", "")))
          .forEach(address ->
              nodesByAddress
                  .computeIfAbsent(canonical(address), _ -> new HashSet<>())
                  .add(node.getName()));
    }
  }

  private static String canonical(String host) {
    try {
      return InetAddress.ofLiteral(host).getHostAddress();
    } catch (IllegalArgumentException _) {
      return host;
    }
  }

  Optional<String> problem(ZoneId zone) {
    var names = records.at(zone, zone.origin()).getOrDefault("NS", List.of());
    var addresses =
        names.stream()
            .map(name -> addressesByName.computeIfAbsent(name, this::addresses))
            .collect(Collectors.toSet());
    var nodes =
        addresses.stream()
            .flatMap(List::stream)
            .flatMap(address -> nodesByAddress.getOrDefault(address, Set.of()).stream())
            .distinct()
            .toList();
    if (nodes.size() == 1 && servingNodes > 1) {
      return Optional.of(
          "the NS records of %s lead to no node except %s".formatted(zone, nodes.getFirst()));
    }
    return addresses.size() < 2 && nodes.size() < 2
        ? Optional.of("the NS records of " + zone + " lead to only one server")
        : Optional.empty();
  }

  /// Returns the verdict if no name server has a known address.
  Optional<String> unchecked() {
    if (addressesByName.isEmpty()) {
      return Optional.of(Checklist.NOT_APPLICABLE);
    }
    boolean isAnyKnown =
        addressesByName.entrySet().stream()
            .anyMatch(host -> !host.getValue().contains(host.getKey()));
    return isAnyKnown ? Optional.empty() : Optional.of(Checklist.UNKNOWN);
  }

  /// Returns the host names that lead to a node, from the NS records that were checked so far.
  List<String> namesOf(String node) {
    return addressesByName.entrySet().stream()
        .filter(host ->
            host.getValue().stream()
                .anyMatch(address -> nodesByAddress.getOrDefault(address, Set.of()).contains(node)))
        .map(host -> host.getKey().replaceFirst("\\.$", ""))
        .filter(name -> name.matches("[a-z0-9][a-z0-9.-]*"))
        .sorted()
        .toList();
  }

  /// Returns the name itself if its addresses are unknown.
  private List<String> addresses(String text) {
    var name = DomainName.parse(text);
    var own = records.publicZone(name).map(zone -> records.at(zone, name)).orElse(Map.of());
    var addresses =
        Stream.of("A", "AAAA")
            .flatMap(type -> own.getOrDefault(type, List.of()).stream())
            .map(NameServerCheck::canonical)
            .toList();
    return addresses.isEmpty() ? List.of(text) : addresses;
  }
}

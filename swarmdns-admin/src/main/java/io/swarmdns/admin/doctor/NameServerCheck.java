package io.swarmdns.admin.doctor;

import io.swarmdns.admin.check.ClusterRecords;
import io.swarmdns.admin.doctor.Checklist.Item;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.proto.DoctorCheck.State;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds public zones whose NS records depend on a single machine, or lead to no server that has
/// the zone. Names outside the cluster's zones are not resolved. Not thread-safe.
final class NameServerCheck {
  private final ClusterRecords records;
  private final Map<String, Set<String>> nodesByAddress = new HashMap<>();
  private final Map<String, List<String>> addressesByName = new HashMap<>();
  private final Set<String> secondaries;
  private final List<String> defaultNames;
  private final int servingNodes;
  private boolean reliesOnDefaults;

  NameServerCheck(ClusterRecords records, SwarmStatus status, List<String> secondaries) {
    this.records = records;
    this.secondaries = hosts(secondaries);
    defaultNames = records.context().clusterSettings().zoneDefaults().getNameServersList();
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

  private static Set<String> hosts(List<String> servers) {
    return servers.stream()
        .map(server -> ServerAddress.parse(server).ip().getHostAddress())
        .collect(Collectors.toSet());
  }

  private static String canonical(String host) {
    try {
      return InetAddress.ofLiteral(host).getHostAddress();
    } catch (IllegalArgumentException _) {
      return host;
    }
  }

  void check(ZoneInfo info, Checklist list) {
    var zone = ZoneId.parse(info.getOrigin());
    var names = records.at(zone, zone.origin()).getOrDefault("NS", List.of());
    // A secondary zone may be a hidden copy, and its NS records belong to the primary server.
    if (info.getPrimariesCount() == 0 && areForeign(names)) {
      list.add(
          Item.NAME_SERVERS,
          State.WARNING,
          "the NS records of %s (%s) lead to no node and to no known secondary server; correct the names or their addresses, or declare these servers with swarmctl secondary add ADDRESS or swarmctl zone defaults --ns NAME"
              .formatted(zone, String.join(", ", names)),
          ShellCommand.of("swarmctl record set", zone, "@", "NS", "NAME..."));
      return;
    }
    singleMachine(zone, names)
        .ifPresent(text ->
            list.add(
                Item.NAME_SERVERS,
                State.WARNING,
                text + "; add another node to the zone and at the registrar",
                ShellCommand.of("swarmctl record add", zone, "@", "NS", "NAME")));
  }

  /// Behind NAT or anycast, a node does not know its public address, so the default name servers
  /// count as the cluster's. A name without known addresses can only be compared with them.
  private boolean areForeign(List<String> names) {
    var addresses = names.stream().flatMap(name -> addresses(name).stream()).toList();
    if (addresses.stream().anyMatch(this::isKnownServer)) {
      return false;
    }
    if (defaultNames.stream()
        .flatMap(name -> addresses(name).stream())
        .anyMatch(addresses::contains)) {
      reliesOnDefaults = true;
      return false;
    }
    return !names.isEmpty() && (!defaultNames.isEmpty() || Collections.disjoint(names, addresses));
  }

  private boolean isKnownServer(String address) {
    return nodesByAddress.containsKey(address)
        || secondaries.contains(address)
        || (!address.endsWith(".")
            && records
                .context()
                .secondaries()
                .isClusterAddress(
                    new ServerAddress(InetAddress.ofLiteral(address), ServerAddress.DNS_PORT)));
  }

  private Optional<String> singleMachine(ZoneId zone, List<String> names) {
    var addresses = names.stream().map(this::addresses).collect(Collectors.toSet());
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

  /// Returns the verdict if the name servers could not be compared with the nodes.
  Optional<String> unchecked() {
    if (addressesByName.isEmpty()) {
      return Optional.of(Checklist.NOT_APPLICABLE);
    }
    boolean isAnyKnown =
        addressesByName.entrySet().stream()
            .anyMatch(host -> !host.getValue().contains(host.getKey()));
    return isAnyKnown && !reliesOnDefaults ? Optional.empty() : Optional.of(Checklist.UNKNOWN);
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
  private List<String> addresses(String name) {
    return addressesByName.computeIfAbsent(name, this::lookUp);
  }

  private List<String> lookUp(String text) {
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

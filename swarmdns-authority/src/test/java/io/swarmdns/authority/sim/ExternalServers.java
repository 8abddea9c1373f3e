package io.swarmdns.authority.sim;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Secondary;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/// The simulated DNS servers outside the cluster: primary servers from which the cluster transfers
/// zones, and secondary servers that transfer the cluster's zones.
final class ExternalServers {
  private final ClusterSimulation cluster;
  private final EventQueue queue;
  private final List<SimPrimary> primaries = new ArrayList<>();
  private final List<SimSecondary> secondaries = new ArrayList<>();
  private final Map<ServerAddress, ExternalServer> servers = new HashMap<>();

  ExternalServers(
      ClusterSimulation cluster, EventQueue queue, RandomGenerator random, Trace trace) {
    this.cluster = cluster;
    this.queue = queue;
    for (int i = random.nextInt(1, 3); i > 0; i--) {
      var address = ServerAddress.parse("192.0.2." + i);
      var secondary = new SimSecondary("s" + i, address, cluster, queue, random, trace);
      secondaries.add(secondary);
      servers.put(address, secondary);
    }
    for (int i = random.nextInt(1, 3); i > 0; i--) {
      var address = ServerAddress.parse("198.51.100." + i);
      var primary = new SimPrimary("p" + i, address, cluster, queue, random, trace);
      primaries.add(primary);
      servers.put(address, primary);
    }
  }

  EventQueue queue() {
    return queue;
  }

  ExternalServer at(ServerAddress address) {
    return Optional.ofNullable(servers.get(address)).orElseThrow();
  }

  /// Returns the settings change that configures all external servers in the cluster.
  SettingsChange.Builder settings() {
    var change = SettingsChange.newBuilder();
    for (var secondary : secondaries) {
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.SECONDARY, secondary.address().toString()))
              .setSecondary(Secondary.getDefaultInstance()));
    }
    for (var primary : primaries) {
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.PRIMARY_SOURCE, primary.origin().toString()))
              .setPrimarySource(
                  PrimarySource.newBuilder()
                      .addAddresses(primary.address().toString())
                      .setAsked(1)
                      .setGiven(1)));
    }
    return change;
  }

  void start() {
    primaries.forEach(SimPrimary::start);
    secondaries.forEach(SimSecondary::start);
  }

  /// Stops injecting faults. The primary servers also stop changing their zones.
  void stopFaults() {
    primaries.forEach(SimPrimary::stopFaults);
    secondaries.forEach(SimSecondary::stopFaults);
  }

  /// Takes all primary servers down until [#stopFaults] is called.
  void stopPrimaries() {
    primaries.forEach(SimPrimary::stop);
  }

  /// Checks that, after a long outage of the primary servers, exactly the zones with a short SOA
  /// EXPIRE time have expired on every node.
  ///
  /// @return a description of the first mismatch; empty if there is none
  String expiryMismatch() {
    return first(SimPrimary::expiryMismatch);
  }

  private String first(BiFunction<SimPrimary, SimNode, String> question) {
    for (var machine : cluster.machines()) {
      var node = machine.node();
      if (node != null && cluster.isMember(machine)) {
        for (var primary : primaries) {
          String answer = question.apply(primary, node);
          if (!answer.isEmpty()) {
            return answer;
          }
        }
      }
    }
    return "";
  }

  /// Makes the secondary servers discard their copies of an earlier zone with the same name.
  void onZoneCreated(DomainName origin) {
    secondaries.forEach(secondary -> secondary.forget(origin));
  }

  boolean isFetched(DomainName origin) {
    return primaries.stream().anyMatch(primary -> primary.origin().equals(origin));
  }

  /// Checks the invariants of the node's secondary zones that must hold at all times.
  void check(SimNode node) {
    primaries.forEach(primary -> primary.check(node));
  }

  /// Describes a node or secondary server that lacks the current version of a zone; empty if there
  /// is none.
  String missing() {
    String missing = first(SimPrimary::missing);
    if (!missing.isEmpty()) {
      return missing;
    }
    return secondaries.stream()
        .map(SimSecondary::missing)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  List<SimPrimary> primaries() {
    return primaries;
  }
}

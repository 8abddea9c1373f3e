package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.proto.Grant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/// The clients that a grant applies to. A request matches if it is signed with one of the TSIG keys
/// and comes from one of the networks.
///
/// @param keys the TSIG keys; if empty, any request matches, signed or not
/// @param networks the source networks; if empty, any address matches
record GrantCondition(List<String> keys, List<String> networks)
    implements Comparable<GrantCondition> {
  static final GrantCondition EVERYBODY = new GrantCondition(List.of(), List.of());

  /// Converts a set of clients to grant conditions. The conditions never match a client outside the
  /// set, but they can miss clients in the set: an ACL can reject one TSIG key while accepting
  /// unsigned requests, and a grant cannot express that.
  ///
  /// @param nodes the addresses of the cluster's nodes, which need no grants
  static List<GrantCondition> of(Requesters requesters, AddressSet nodes) {
    var unsigned = requesters.regardlessOfKey();
    var conditions = new ArrayList<GrantCondition>();
    add(conditions, List.of(), unsigned, nodes);
    SortedMap<String, List<String>> keys = new TreeMap<>();
    requesters
        .byKey()
        .forEach((key, from) -> {
          if (!from.isWithin(unsigned)) {
            keys.computeIfAbsent(from.toString(), _ -> new ArrayList<>()).add(key);
          }
        });
    keys.values()
        .forEach(same -> add(conditions, same, requesters.addressesFor(same.getFirst()), nodes));
    return conditions;
  }

  /// Adds a note if the conditions for a set of clients miss some of these clients.
  static void noteInexact(Requesters requesters, String zone, GrantPlan.Notes notes) {
    if (!requesters.regardlessOfKey().equals(requesters.others())) {
      notes.add(
          zone,
          "a grant cannot reject one TSIG key while it accepts"
              + " other requests from the same address");
    }
  }

  private static void add(
      List<GrantCondition> conditions, List<String> keys, AddressSet from, AddressSet nodes) {
    if (from.equals(AddressSet.ALL)) {
      conditions.add(new GrantCondition(keys, List.of()));
      return;
    }
    var networks =
        from.networks().stream()
            .filter(network -> !AddressSet.network(network).isWithin(nodes))
            .toList();
    networks.stream()
        .gather(Gatherers.windowFixed(GrantPlan.CONDITIONS_MAX))
        .forEach(some -> conditions.add(new GrantCondition(keys, some)));
  }

  /// Returns whether every client that matches this condition also matches the given grant or
  /// exception.
  boolean isWithin(Grant grant) {
    return isWithin(keys, grant.getKeysList())
        && (grant.getNetworksCount() == 0
            || (!networks.isEmpty() && set(networks).isWithin(set(grant.getNetworksList()))));
  }

  private static boolean isWithin(Collection<String> ours, Collection<String> theirs) {
    return theirs.isEmpty() || (!ours.isEmpty() && theirs.containsAll(ours));
  }

  private static AddressSet set(List<String> networks) {
    return AddressSet.union(networks.stream().map(AddressSet::network).toList());
  }

  Requesters toRequesters() {
    return Requesters.of(keys, networks);
  }

  @Override
  public int compareTo(GrantCondition other) {
    return toString().compareTo(other.toString());
  }

  /// Describes the matching clients for display.
  String text() {
    var who =
        networks.isEmpty()
            ? ""
            : ZoneHierarchy.abbreviate(networks.stream().map(GrantCondition::displayText).toList());
    if (keys.isEmpty()) {
      return who.isEmpty() ? "any client" : who;
    }
    return (who.isEmpty() ? "any client" : who) + " with key " + String.join(" or ", keys);
  }

  /// Formats a network for display. A single address is shown without a prefix length.
  private static String displayText(String network) {
    return network.replaceFirst(network.contains(":") ? "/128$" : "/32$", "");
  }
}

package io.swarmdns.admin.http.pdns;

import io.swarmdns.admin.http.ApiException;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Translates between match lists, in which the first match wins, and the network table of
/// PowerDNS, in which the longest prefix wins. Views that match only TSIG keys are not part of the
/// table and never change. Not thread-safe.
final class NetworkTable {

  private static final Comparator<Prefix> BY_ADDRESS =
      Comparator.<Prefix>comparingInt(network -> network.address().getAddress().length)
          .thenComparing(network -> network.address().getAddress(), Arrays::compareUnsigned)
          .thenComparingInt(Prefix::length);

  private static final List<Prefix> ANY = List.of(Prefix.parse("0.0.0.0/0"), Prefix.parse("::/0"));

  /// One network of a view's match list.
  ///
  /// @param rank the position among the elements of all views
  private record Element(int rank, String view, boolean isNegated) {}

  private final Map<Prefix, List<Element>> elements = new HashMap<>();

  /// The prefix lengths in use, which are few even in a large table.
  private final NavigableSet<Integer> lengths = new TreeSet<>();

  /// The view of each network. The default view occurs only inside a network of another view.
  private final NavigableMap<Prefix, String> table = new TreeMap<>(BY_ADDRESS);

  /// @param views in the order in which they are matched
  /// @throws ApiException if the table cannot express the views
  NetworkTable(List<View> views) {
    int rank = 0;
    for (var view : views.stream().filter(NetworkTable::matchesNetworks).toList()) {
      requireOnlyNetworks(view);
      for (var match : view.getClientsList()) {
        var element = new Element(rank++, view.getName(), match.getNegated());
        var networks =
            match.getNetwork().isEmpty() ? ANY : List.of(Prefix.parse(match.getNetwork()));
        networks.forEach(
            network -> elements.computeIfAbsent(network, _ -> new ArrayList<>()).add(element));
      }
    }
    elements.keySet().forEach(network -> lengths.add(network.length()));
    elements.keySet().forEach(network -> table.put(network, firstMatch(network)));
    table
        .entrySet()
        .removeIf(entry -> entry.getValue().isEmpty() && enclosingView(entry.getKey()).isEmpty());
  }

  /// Returns whether the view can match a request that is not signed.
  private static boolean matchesNetworks(View view) {
    return view.getClientsList().stream()
        .anyMatch(match -> match.getKey().isEmpty() && !match.getNegated());
  }

  private static void requireOnlyNetworks(View view) {
    if (view.getLocalAddressesCount() > 0
        || view.getClientsList().stream().anyMatch(match -> !match.getKey().isEmpty())) {
      throw ApiException.invalid(
          "view "
              + view.getName()
              + " depends on TSIG keys or local addresses, which a list of networks cannot express; use swarmctl view instead");
    }
  }

  /// Returns the view of the addresses that are in this network and in no smaller one.
  private String firstMatch(Prefix network) {
    var decided = new HashSet<String>();
    var matching =
        upwards(network)
            .flatMap(each -> elements.getOrDefault(each, List.of()).stream())
            .sorted(Comparator.comparingInt(Element::rank));
    for (var element : matching.toList()) {
      if (decided.add(element.view()) && !element.isNegated()) {
        return element.view();
      }
    }
    return ZoneId.DEFAULT_VIEW;
  }

  /// Returns a listed network, followed by the networks that contain it and may be listed.
  private Stream<Prefix> upwards(Prefix network) {
    return lengths.headSet(network.length(), /* inclusive= */ true).descendingSet().stream()
        .map(length -> Prefix.around(network.address(), length));
  }

  private String enclosingView(Prefix network) {
    return upwards(network)
        .skip(1)
        .flatMap(each -> Stream.ofNullable(table.get(each)))
        .findFirst()
        .orElse(ZoneId.DEFAULT_VIEW);
  }

  /// Returns the view of each network, sorted by address.
  Map<Prefix, String> entries() {
    return Collections.unmodifiableMap(table);
  }

  /// Assigns a network to a view, or removes the network if the name is empty.
  ///
  /// @param views the views of this table, and the named view if it is new
  /// @return the same views, with match lists whose effect does not depend on the order of the
  ///   views
  List<View> assign(Prefix network, String name, List<View> views) {
    requireNothingShadowed();
    if (name.isEmpty()) {
      table.remove(network);
    } else {
      table.put(network, name);
      lengths.add(network.length());
    }
    var lists = matchLists();
    var result = new ArrayList<View>();
    for (var view : views) {
      if (matchesNetworks(view) || view.getName().equals(name)) {
        requireOnlyNetworks(view);
        result.add(
            view.toBuilder()
                .clearClients()
                .addAllClients(lists.getOrDefault(view.getName(), List.of()))
                .build());
      } else {
        result.add(view);
      }
    }
    return result;
  }

  /// A shadowed network is not in the table, so new match lists would silently lose it.
  private void requireNothingShadowed() {
    elements.forEach((network, listed) -> {
      for (var element : listed) {
        if (!element.isNegated() && !element.view().equals(table.get(network))) {
          throw ApiException.invalid(
              "view %s lists %s, but an earlier match takes precedence; first correct this with swarmctl view set"
                  .formatted(element.view(), network));
        }
      }
    });
  }

  /// Lists the networks of each view, longest prefix first, and negates those of other views
  /// inside.
  private Map<String, List<ViewMatch>> matchLists() {
    var lists = new HashMap<String, List<ViewMatch>>();
    var longestFirst =
        table.keySet().stream().sorted(Comparator.comparingInt(Prefix::length).reversed());
    for (var network : longestFirst.toList()) {
      var match = ViewMatch.newBuilder().setNetwork(network.toString());
      var view = Objects.requireNonNull(table.get(network));
      lists.computeIfAbsent(view, _ -> new ArrayList<>()).add(match.build());
      var outer = enclosingView(network);
      if (!outer.equals(view)) {
        lists.computeIfAbsent(outer, _ -> new ArrayList<>()).add(match.setNegated(true).build());
      }
    }
    return lists;
  }
}

package io.swarmdns.cluster.backup.restore;

import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.zone.text.Prefix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the requests that have lost their view after the restored point in time, and builds views
/// without zones that intercept exactly these requests. The selected view depends on all views and
/// on their order, so the definitions cannot be compared one by one.
final class RevokedClients {
  private static final View DEFAULT_VIEW = View.getDefaultInstance();

  private final List<Rules> restored;
  private final List<Rules> newest;
  private final Set<String> affected = new TreeSet<>();
  private final List<View> interceptors = new ArrayList<>();

  /// The zones that remain for a request.
  private enum Access {
    RESTORED_VIEW,
    DEFAULT_ZONES,
    NOTHING
  }

  /// Requests that no match list tells apart.
  ///
  /// @param networks the listed networks that contain the address, from "" (any) to the narrowest
  /// @param key the TSIG key; empty for an unlisted key or none
  private record Requests(List<String> networks, String key) {}

  /// A match list that is built from its end, with an index by condition.
  private static final class MatchList {
    private final List<ViewMatch> reversed = new ArrayList<>();
    private final Map<List<String>, Integer> index = new HashMap<>();

    MatchList(List<ViewMatch> matches) {
      matches.reversed().forEach(this::prepend);
    }

    /// @param all each element precedes the narrower ones
    static List<ViewMatch> accepting(List<Requests> all, Predicate<Requests> wanted) {
      var list = new MatchList(List.of());
      for (var requests : all) {
        boolean isAccepted = list.accepts(requests);
        if (isAccepted != wanted.test(requests)) {
          list.prepend(
              ViewMatch.newBuilder()
                  .setNetwork(requests.networks.getLast())
                  .setKey(requests.key)
                  .setNegated(isAccepted)
                  .build());
        }
      }
      return list.reversed.reversed();
    }

    private void prepend(ViewMatch match) {
      index.put(List.of(match.getNetwork(), match.getKey()), reversed.size());
      reversed.add(match);
    }

    boolean accepts(Requests requests) {
      int first = -1;
      for (var network : requests.networks) {
        first = Math.max(first, index.getOrDefault(List.of(network, ""), -1));
        first = Math.max(first, index.getOrDefault(List.of(network, requests.key), -1));
      }
      return first >= 0 && !reversed.get(first).getNegated();
    }
  }

  private record Rules(View view, MatchList clients, MatchList locals) {
    Rules(View view) {
      this(view, new MatchList(view.getClientsList()), new MatchList(view.getLocalAddressesList()));
    }

    boolean matches(Requests client, Requests local) {
      return clients.accepts(client)
          && (view.getLocalAddressesCount() == 0 || locals.accepts(local));
    }
  }

  /// Both lists are in the order of matching.
  RevokedClients(List<View> restoredViews, List<View> newestViews) {
    restored = restoredViews.stream().map(Rules::new).toList();
    newest = newestViews.stream().map(Rules::new).toList();
    var clients = requests(View::getClientsList);
    var locals = requests(View::getLocalAddressesList);
    for (var access : List.of(Access.DEFAULT_ZONES, Access.NOTHING)) {
      var byClients = new LinkedHashMap<List<ViewMatch>, Set<Requests>>();
      for (var local : locals) {
        var list = MatchList.accepting(clients, client -> access(client, local) == access);
        byClients.computeIfAbsent(list, _ -> new HashSet<>()).add(local);
      }
      byClients.remove(List.<ViewMatch>of());
      byClients.forEach((list, at) ->
          interceptors.add(
              View.newBuilder()
                  .setNoInherit(access == Access.NOTHING)
                  .addAllClients(list)
                  .addAllLocalAddresses(
                      at.size() == locals.size()
                          ? List.of()
                          : MatchList.accepting(locals, at::contains))
                  .build()));
    }
  }

  /// Returns the views that have lost clients. The default view has an empty name.
  Set<String> affected() {
    return affected;
  }

  /// Returns the unnamed views that must precede the restored views.
  List<View> interceptors() {
    return interceptors;
  }

  private List<Requests> requests(Function<View, List<ViewMatch>> list) {
    var matches =
        Stream.concat(restored.stream(), newest.stream())
            .flatMap(rules -> list.apply(rules.view).stream())
            .toList();
    var networks = new HashMap<Prefix, String>();
    var keys = new TreeSet<>(Set.of(""));
    for (var match : matches) {
      keys.add(match.getKey());
      if (!match.getNetwork().isEmpty()) {
        networks.put(Prefix.parse(match.getNetwork()), match.getNetwork());
      }
    }
    var chains = new ArrayList<>(List.of(List.of("")));
    for (var prefix : networks.keySet()) {
      var enclosing =
          IntStream.rangeClosed(0, prefix.length())
              .mapToObj(length -> networks.get(Prefix.around(prefix.address(), length)))
              .filter(Objects::nonNull);
      chains.add(Stream.concat(Stream.of(""), enclosing).toList());
    }
    chains.sort(Comparator.comparingInt(List::size));
    return keys.stream()
        .flatMap(key -> chains.stream().map(chain -> new Requests(chain, key)))
        .toList();
  }

  private Access access(Requests client, Requests local) {
    var before = select(restored, client, local);
    var after = select(newest, client, local);
    if (before.getName().equals(after.getName())
        || before.getName().isEmpty() && !after.getNoInherit()) {
      return Access.RESTORED_VIEW;
    }
    affected.add(before.getName());
    return before.getNoInherit() || after.getNoInherit() ? Access.NOTHING : Access.DEFAULT_ZONES;
  }

  private static View select(List<Rules> views, Requests client, Requests local) {
    return views.stream()
        .filter(rules -> rules.matches(client, local))
        .map(Rules::view)
        .findFirst()
        .orElse(DEFAULT_VIEW);
  }
}

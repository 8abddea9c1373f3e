package io.swarmdns.zone.view;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.text.AddressBits;
import java.net.InetAddress;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The views of a cluster, compiled for lookups. The first view that matches a request is selected,
/// and the default view serves all other requests. Thread-safe.
public final class Views {
  /// Stands for a source or destination address that is not known.
  public static final InetAddress UNKNOWN_ADDRESS = InetAddress.ofLiteral("::");

  public static final Views NONE = new Views(List.of());

  private final List<ViewDefinition> definitions;
  private final Map<String, ViewZones> byName = new HashMap<>();
  private final Set<DomainName> keys;
  private final ViewSelector unsigned;

  /// Compiled on first use. Event loops do not get here, because they answer no signed queries.
  private final Map<DomainName, ViewSelector> signed = new ConcurrentHashMap<>();

  /// @param definitions the views in the order in which they are matched
  public Views(List<ViewDefinition> definitions) {
    this.definitions = List.copyOf(definitions);
    byName.put(ZoneId.DEFAULT_VIEW, ViewZones.DEFAULT);
    definitions.forEach(view -> byName.put(view.name(), new ViewZones(view)));
    keys =
        definitions.stream()
            .flatMap(view -> Stream.concat(view.clients().stream(), view.localAddresses().stream()))
            .flatMap(match -> match.key().stream())
            .collect(Collectors.toUnmodifiableSet());
    unsigned = new ViewSelector(definitions, Optional.empty());
  }

  /// Returns whether only the default view exists.
  public boolean isEmpty() {
    return definitions.isEmpty();
  }

  /// Returns the names of all views, including the default view.
  public Set<String> names() {
    return Collections.unmodifiableSet(byName.keySet());
  }

  /// Returns the view with this name, or null if there is none.
  public @Nullable ViewZones named(String view) {
    return byName.get(view);
  }

  /// @param key the verified TSIG key of the requests, or null if they are unsigned
  public ViewSelector selector(@Nullable DomainName key) {
    return key == null || !keys.contains(key)
        ? unsigned
        : signed.computeIfAbsent(key, name -> new ViewSelector(definitions, Optional.of(name)));
  }

  /// Returns the name of a request's view, which is empty for the default view.
  ///
  /// @param local the address that received the request
  /// @param key the request's verified TSIG key
  public String match(InetAddress client, InetAddress local, Optional<DomainName> key) {
    var from = AddressBits.of(client);
    var to = AddressBits.of(local);
    return selector(key.orElse(null)).select(from.high(), from.low(), to.high(), to.low()).name();
  }

  /// Returns the zone with exactly this origin that a view serves: the view's own zone, a zone that
  /// the view refers to, or an inherited zone. Privacy is not considered.
  public Optional<ZoneId> resolve(String view, DomainName origin, Predicate<ZoneId> exists) {
    var zones = named(view);
    if (zones == null) {
      return Optional.empty();
    }
    for (var source : zones.sources()) {
      var zone = new ZoneId(origin, source);
      if (zones.serves(zone) && exists.test(zone)) {
        return Optional.of(zone);
      }
    }
    return Optional.empty();
  }

  /// Returns the IDs that a zone would have in the other views that serve it.
  public List<ZoneId> servedAs(ZoneId zone, Predicate<ZoneId> exists) {
    return definitions.stream()
        .map(view -> new ZoneId(zone.origin(), view.name()))
        .filter(id ->
            !id.equals(zone) && resolve(id.view(), id.origin(), exists).equals(Optional.of(zone)))
        .toList();
  }

  /// Returns the closest enclosing zone of a name, among the view's zones that pass the test.
  public Optional<ZoneId> closest(String view, DomainName name, Predicate<ZoneId> isEligible) {
    return name.upwards().flatMap(origin -> resolve(view, origin, isEligible).stream()).findFirst();
  }

  /// Returns the names of the views that are never selected, because earlier views match all their
  /// requests. A view that matches no request at all is not listed.
  public List<String> shadowed() {
    var matching = new BitSet();
    var selected = new BitSet();
    unsigned.collect(matching, selected);
    keys.forEach(key -> selector(key).collect(matching, selected));
    matching.andNot(selected);
    return matching.stream().mapToObj(view -> definitions.get(view).name()).toList();
  }
}

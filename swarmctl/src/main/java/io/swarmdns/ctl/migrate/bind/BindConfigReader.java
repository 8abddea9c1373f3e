package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyTsigKey;
import io.swarmdns.ctl.migrate.LegacyView;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.ListenCheck;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads BIND's `named.conf` and its included files into a [LegacyServer].
public final class BindConfigReader {
  private final ImportNotes remarks = new ImportNotes();
  private final List<BindStatement> all;
  private final List<BindStatement> options;
  private final BindAddressMatchLists matchLists;
  private final BindViews views;
  private final Set<String> definedKeys;

  /// Whether the views are imported as views, rather than one of them as the default view.
  private final boolean hasViews;

  private BindConfigReader(LegacyConfigFile file, String viewName) {
    all = BindTemplates.expand(BindParser.of(file));
    options = blocks("options").toList();
    matchLists = new BindAddressMatchLists(all, remarks);
    views = BindViews.of(all, matchLists, viewName, remarks);
    definedKeys = keyNames(views.all());
    hasViews =
        viewName.isEmpty() && views.all().stream().anyMatch(view -> !view.target().isEmpty());
  }

  /// Reads a BIND configuration.
  ///
  /// @param view the only view to import, which becomes the default view; empty for all views
  public static LegacyServer read(LegacyConfigFile file, String view) {
    return new BindConfigReader(file, view).server();
  }

  private Stream<BindStatement> blocks(String word) {
    return all.stream()
        .filter(statement -> statement.is(word))
        .flatMap(statement -> statement.block().stream());
  }

  private LegacyServer server() {
    views.imported().forEach(this::reportOptions);
    noteOtherClasses();
    var zones = zones();
    if (options.stream().anyMatch(option -> option.is("listen-on"))) {
      ListenCheck.check(
          "listen-on",
          listening("listen-on", "0.0.0.0/0").or(listening("listen-on-v6", "::/0")),
          zones,
          remarks);
    }
    return new LegacyServer(
        LegacyServer.Software.BIND,
        keys(zones),
        zones,
        ListenAddresses.of(options),
        remarks,
        hasViews
            ? views.imported().stream().map(view -> translate(view, zones)).toList()
            : List.of(),
        views.all().stream().anyMatch(this::isResolver));
  }

  private AddressSet listening(String keyword, String family) {
    return AddressSet.union(
            options.stream()
                .filter(option -> option.is(keyword))
                .map(option -> matchLists.silent().possibleMatches(option).others())
                .toList())
        .and(AddressSet.network(family));
  }

  /// Returns the options of a view, followed by the top-level statements.
  private List<BindStatement> statements(BindViews.View view) {
    return Stream.concat(view.options().stream(), all.stream()).toList();
  }

  private void reportOptions(BindViews.View view) {
    Consumer<UnsupportedSetting> forView =
        setting -> views.zoneIds(view).forEach(id -> remarks.addUnsupported(id, setting));
    new BindUntranslatedOptions(matchLists, remarks)
        .reportView(
            Stream.concat(statements(view).stream(), options.stream()).toList(),
            hasViews ? forView : remarks::addUnsupported);
  }

  private LegacyView translate(BindViews.View view, List<LegacyZone> zones) {
    var served = views.zoneIds(view).collect(Collectors.toSet());
    served.retainAll(zones.stream().map(LegacyZone::origin).collect(Collectors.toSet()));
    return new BindViewTranslator(matchLists).translate(view, served, keyNames(List.of(view)));
  }

  /// By default, BIND resolves names for the networks to which its machine is attached.
  private boolean isResolver(BindViews.View view) {
    var scope = new BindOptionScope(List.of(view.options(), options));
    var acl = scope.find("allow-recursion").or(() -> scope.find("allow-query-cache"));
    return scope.find("recursion").map(BindStatement::isEnabled).orElse(true)
        && acl.filter(option -> matchLists.silent().possibleMatches(option).isNobody()).isEmpty();
  }

  private void noteOtherClasses() {
    Stream.concat(all.stream(), blocks("view"))
        .filter(each -> (each.is("zone") || each.is("view")) && !each.isForInternetClass())
        .forEach(each ->
            remarks.add(each.place(), "zones and views of classes other than IN are skipped"));
  }

  private List<LegacyZone> zones() {
    var readers = new HashMap<String, BindZoneReader>();
    views.all().forEach(view -> readers.put(view.name(), reader(view)));
    var zones = new LinkedHashMap<String, LegacyZone>();
    for (var view : hasViews ? views.all() : views.imported()) {
      for (var origin : view.zones().keySet()) {
        var found = views.find(view, origin);
        var reader = Objects.requireNonNull(readers.get(found.view().name()));
        reader
            .zone(found)
            .flatMap(zone -> withoutForeignKeys(zone, reader.keys()))
            .ifPresent(zone -> zones.put(zone.origin(), zone));
      }
    }
    var served = views.imported().stream().flatMap(views::zoneIds).collect(Collectors.toSet());
    var reason =
        "the zone's view matches only recursive queries, or comes after a view that matches all requests";
    zones.values().stream()
        .filter(zone -> !served.contains(zone.origin()))
        .forEach(zone -> remarks.skipZone(zone.place(), zone.origin(), reason));
    return List.copyOf(zones.values());
  }

  private BindZoneReader reader(BindViews.View view) {
    var servers =
        new BindServerLists(statements(view), new BindOptionScope(List.of(options)), remarks);
    return new BindZoneReader(
        matchLists, servers, catalogs(view), keyNames(List.of(view)), options, hasViews, remarks);
  }

  /// Removes the keys that only other views define. BIND rejects them, but in SwarmDNS every key is
  /// valid in all views.
  private Optional<LegacyZone> withoutForeignKeys(LegacyZone zone, Set<String> own) {
    return zone.retainKeys(
        zone.keys()
            .filter(key -> own.contains(key) || !definedKeys.contains(key))
            .collect(Collectors.toSet()));
  }

  private Stream<BindStatement> keyStatements(List<BindViews.View> of) {
    return Stream.concat(of.stream().flatMap(view -> view.options().stream()), all.stream())
        .filter(statement -> statement.is("key"));
  }

  private Set<String> keyNames(List<BindViews.View> of) {
    return keyStatements(of)
        .map(key -> ZoneOrigins.canonical(key.word(1)))
        .collect(Collectors.toSet());
  }

  private Set<String> catalogs(BindViews.View view) {
    return new BindOptionScope(List.of(view.options(), options))
        .find("catalog-zones").stream()
            .flatMap(option -> option.block().stream())
            .filter(each -> each.is("zone"))
            .map(BindConfigReader::catalogName)
            .collect(Collectors.toSet());
  }

  private static String catalogName(BindStatement entry) {
    for (int i = 2; i < entry.words().size(); i++) {
      if (entry.words().get(i).is("zone")) {
        throw entry.missingSemicolon(i);
      }
    }
    return ZoneOrigins.canonical(entry.word(1));
  }

  /// Returns all TSIG keys except those that only `rndc` uses.
  private List<LegacyTsigKey> keys(List<LegacyZone> zones) {
    var ofControls = rndcKeys();
    var used = zones.stream().flatMap(LegacyZone::keys).collect(Collectors.toSet());
    var keys = new ArrayList<LegacyTsigKey>();
    for (var key : keyStatements(views.imported()).toList()) {
      var name = ZoneOrigins.canonical(key.word(1));
      if (ofControls.contains(name) && !used.contains(name)) {
        remarks.add(key.place(), "key " + name + " is skipped because only rndc uses it");
        continue;
      }
      var inside = new BindOptionScope(List.of(key.block()));
      LegacyTsigKey.add(
          keys, remarks, key.place(), name, inside.word("algorithm"), inside.word("secret"));
    }
    return distinct(keys);
  }

  /// Views can define different keys with the same name, but a name identifies one key in SwarmDNS.
  private List<LegacyTsigKey> distinct(List<LegacyTsigKey> keys) {
    var byName = new LinkedHashMap<String, LegacyTsigKey>();
    for (var key : keys) {
      var earlier = byName.putIfAbsent(key.name(), key);
      if (earlier != null && !earlier.key().equals(key.key())) {
        throw key.place()
            .failure(
                "TSIG key "
                    + key.name()
                    + " is defined differently at "
                    + earlier.place()
                    + ": rename one of the keys");
      }
    }
    return List.copyOf(byName.values());
  }

  private Set<String> rndcKeys() {
    return blocks("controls")
        .map(inet -> inet.blockAfter("keys"))
        .flatMap(Optional::stream)
        .flatMap(List::stream)
        .map(key -> ZoneOrigins.canonical(key.word(0)))
        .collect(Collectors.toSet());
  }

  /// Extracts BIND's listen addresses from the `listen-on` and `listen-on-v6` options.
  private static final class ListenAddresses {
    private static final String ADDRESS = "[0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:.]*";

    /// The prefix length that `named-checkconf -p` appends to a single address.
    private static final String HOST_PREFIX = "/(32|128)$";

    private ListenAddresses() {}

    static List<RemoteServer> of(List<BindStatement> options) {
      int defaultPort = new BindOptionScope(List.of(options)).number("port");
      return options.stream()
          .filter(option -> option.is("listen-on") || option.is("listen-on-v6"))
          .filter(option -> option.wordAfter("tls").isEmpty() && option.wordAfter("http").isEmpty())
          .flatMap(option -> of(option, defaultPort))
          .toList();
    }

    private static Stream<RemoteServer> of(BindStatement option, int defaultPort) {
      int own = option.numberAfter("port");
      return option.block().stream()
          .filter(element -> address(element).matches(ADDRESS))
          .map(element ->
              RemoteServer.of(element.place(), address(element), own == 0 ? defaultPort : own));
    }

    private static String address(BindStatement element) {
      return element.word(0).replaceFirst(HOST_PREFIX, "");
    }
  }
}
